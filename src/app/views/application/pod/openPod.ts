import { useView } from '../../../base/stores/viewStore.ts';
import { useApplication } from '../applicationStore.ts';

/** Shows the inside of a Pod, from any view. The inspector closes to make room. */
export function openPod(key: string): void {
  useApplication.setState({ pod: key });
  useView.setState({ view: 'application', selected: '', show: key });
}

/** Returns from an opened Pod to the diagram. */
export function closePod(): void {
  useApplication.setState({ pod: '' });
  useView.setState({ show: '' });
}
