import { create } from 'zustand';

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

export const useDiagram = create<DiagramState>(() => ({
  opened: '',
  shelves: [],
  query: '',
  sought: '',
}));
