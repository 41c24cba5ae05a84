import { createPinnable } from '../../../base/kit/pinnable.ts';

interface DiagramState {
  /** The name or label that the user looks for. */
  readonly query: string;
  /** Find has the keyboard's focus, or is about to get it. */
  readonly isFinding: boolean;
  /** The key of the thing that should take the keyboard's focus once it is drawn, or ''. */
  readonly sought: string;
  /** The application is too large to be drawn in detail as a whole. */
  readonly canFocus: boolean;
  /** How often the user has pressed Fit, which forgets the layout. */
  readonly refits: number;
}

export const useDiagram = createPinnable<DiagramState>(() => ({
  query: '',
  isFinding: false,
  sought: '',
  canFocus: false,
  refits: 0,
}));

/** Names the thing that takes the keyboard's focus once it is drawn; '' when it has. */
export function seek(sought: string): void {
  useDiagram.setState({ sought });
}

/** Records whether a part of the drawn application can get a focus. */
export function allowFocus(canFocus: boolean): void {
  useDiagram.setState({ canFocus });
}

/** Lays the diagram out afresh. */
export function refit(): void {
  useDiagram.setState(({ refits }) => ({ refits: refits + 1 }));
}

/** Sets the name or label that the user looks for. */
export function findInDiagram(query: string): void {
  useDiagram.setState({ query });
}

/** Keeps Find in view, or lets it give way again. */
export function setFinding(isFinding: boolean): void {
  useDiagram.setState({ isFinding });
}
