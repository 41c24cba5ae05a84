import { createPinnable } from '../../../base/kit/pinnable.ts';

interface DiagramState {
  /** The key of the small card that is shown at full size, or ''. */
  readonly opened: string;
  /** The Namespaces whose shelf is shown below their small cards. */
  readonly shelves: readonly string[];
  /** The name or label that the user looks for. */
  readonly query: string;
  /** The key of the thing that should take the focus once it is drawn, or ''. */
  readonly sought: string;
}

export const useDiagram = createPinnable<DiagramState>(() => ({
  opened: '',
  shelves: [],
  query: '',
  sought: '',
}));

/** Shows a small card at full size, and gives it the focus. */
export function enlargeCard(key: string): void {
  useDiagram.setState({ opened: key, sought: key });
}

/** Makes the enlarged card small again. The thing `sought` takes the focus. */
export function shrinkCard(sought = useDiagram.getState().sought): void {
  useDiagram.setState({ opened: '', sought });
}

/** Records that the sought thing has the focus. */
export function endSeeking(): void {
  useDiagram.setState({ sought: '' });
}

/** Shows or hides the shelf of a Namespace. */
export function toggleShelf(name: string): void {
  useDiagram.setState(({ shelves }) => ({
    shelves: shelves.includes(name) ? shelves.filter((n) => n !== name) : [...shelves, name],
  }));
}

/** Sets the name or label that the user looks for. */
export function findInDiagram(query: string): void {
  useDiagram.setState({ query });
}
