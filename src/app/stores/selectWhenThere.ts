import { useCluster } from './clusterStore.ts';
import { selectionOfKey } from './selectedKey.ts';
import { useView } from './viewStore.ts';
import { want } from './wanted.ts';

let unsubscribe = (): void => undefined;

function cancel(): void {
  unsubscribe();
  want('next selection', '');
}

/** Selects a thing as soon as the page has its row, unless something else is selected first. */
export function selectWhenThere(key: string): void {
  cancel();
  const before = useView.getState().selected;
  const take = (): boolean => {
    const id = selectionOfKey(key);
    if (id !== '') useView.getState().select(id);
    return id !== '';
  };
  if (take()) return;
  want('next selection', key);
  unsubscribe = useCluster.subscribe(() => {
    if (useView.getState().selected !== before || take()) cancel();
  });
}
