import { readCluster, useCluster } from './clusterStore.ts';
import { selectionOfKey } from './findSelection.ts';
import { select, useView } from './viewStore.ts';
import { want } from './wanted.ts';

let unsubscribe = (): void => undefined;

function cancel(): void {
  unsubscribe();
  want('next selection', '');
}

/**
 * Selects a thing as soon as the page has its row, unless something else is selected first. With
 * `uid`, the row of an earlier object of that name does not count.
 */
export function selectWhenThere(key: string, uid?: string): void {
  cancel();
  if (key === '') return;
  const before = useView.getState().selected;
  const take = (): boolean => {
    const id = selectionOfKey(key, readCluster());
    const isThere = id !== '' && (uid === undefined || id === uid || id === key);
    if (isThere) select(id);
    return isThere;
  };
  if (take()) return;
  want('next selection', key);
  unsubscribe = useCluster.subscribe(() => {
    if (useView.getState().selected !== before || take()) cancel();
  });
}
