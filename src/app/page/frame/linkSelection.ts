import { readSelection, writeSelection } from '../../base/link/selection.ts';
import { keyOfSelection } from '../../base/stores/selectedKey.ts';
import { selectWhenThere } from '../../base/stores/selectWhenThere.ts';
import { useView } from '../../base/stores/viewStore.ts';
import { keepLookInAddress } from './startLook.ts';

/** Selects what the address names. */
function follow(): void {
  const address = readSelection(window.location.hash);
  if (address !== '') selectWhenThere(address);
}

/** Keeps the selection in the address, and follows the address. Called once. */
export function linkSelection(): void {
  follow();
  window.addEventListener('hashchange', follow);
  useView.subscribe((v, old) => {
    if (v.selected === old.selected) return;
    writeSelection(keyOfSelection(v.selected));
    keepLookInAddress();
  });
}
