import { storage } from '../../base/kit/storage.ts';

const KEY = 'kubarium.panels';

type Sizes = Partial<Record<'editor' | 'inspector' | 'dock', number>>;

function read(): Sizes {
  const kept = Object.entries(storage.readJson(KEY) ?? {});
  return Object.fromEntries(kept.filter(([, v]) => typeof v === 'number'));
}

let timer = 0;
let pending: Sizes = {};

/** Sizes that the visitor gave the panels, in pixels, kept in the browser. */
export const rememberedSizes = {
  read,
  /** Written with a delay: dragging calls it with every move. */
  write(change: Sizes): void {
    pending = { ...pending, ...change };
    window.clearTimeout(timer);
    timer = window.setTimeout(() => {
      storage.write(KEY, JSON.stringify({ ...read(), ...pending }));
      pending = {};
    }, 300);
  },
};
