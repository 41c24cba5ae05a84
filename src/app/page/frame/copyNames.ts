import { translate } from '../../base/kit/translate.ts';
import { copyText } from '../../base/kit/copyText.ts';
import { pageClock } from '../../base/kit/pageClock.ts';
import './copyNames.css';

const SHOWN_MS = 2_000;

async function copy(name: string): Promise<void> {
  if (!(await copyText(name))) return;
  document.querySelector('.name-copied')?.remove();
  const note = document.body.appendChild(document.createElement('output'));
  note.className = 'name-copied';
  note.textContent = translate('frame:nameCopied', { name });
  pageClock.after(SHOWN_MS, () => note.remove());
}

/** Lets a click on a shortened name (`data-copies`) also copy the whole one. Called once. */
export function copyNames(): void {
  const onClick = ({ target }: MouseEvent): void => {
    const name = (target as Element).closest?.<HTMLElement>('[data-copies]')?.dataset['copies'];
    if (name) void copy(name);
  };
  document.addEventListener('click', onClick, { capture: true });
}
