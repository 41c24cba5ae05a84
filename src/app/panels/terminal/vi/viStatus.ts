import { create } from 'zustand';

/** What the lines below the text show. */
interface ViStatus {
  readonly hasVimKeys: boolean;
  readonly isModified: boolean;
  /** `9,45` */
  readonly caret: string;
  /** `Top`, `Bot`, `All` or a percentage. */
  readonly scrolled: string;
  /** `INSERT`, `VISUAL LINE`; '' in normal mode. */
  readonly mode: string;
  readonly message: string;
  readonly isError: boolean;
}

/** Returns the store of one editor's status, with the function that changes it. */
export function createViStatus() {
  const store = create<ViStatus>(() => ({
    hasVimKeys: false,
    isModified: false,
    caret: '',
    scrolled: 'All',
    mode: '',
    message: '',
    isError: false,
  }));
  return Object.assign(store, { show: (change: Partial<ViStatus>) => store.setState(change) });
}
