import { create } from 'zustand';
import type { DiagramForm } from './formFor.ts';

interface DiagramState {
  /** The name or label that the user looks for. */
  readonly query: string;
  /** Find has the keyboard's focus, or is about to get it. */
  readonly isFinding: boolean;
  /** The key of the thing that should take the keyboard's focus once it is drawn, or ''. */
  readonly sought: string;
  /** How the whole application is drawn. Unless it is `whole`, a part of it can get a focus. */
  readonly form: DiagramForm;
  /** How often the user has pressed Fit, which forgets the layout. */
  readonly refits: number;
}

export const useDiagram = create<DiagramState>(() => ({
  query: '',
  isFinding: false,
  sought: '',
  form: 'whole',
  refits: 0,
}));

/** Names the thing that takes the keyboard's focus once it is drawn; '' when it has. */
export function seek(sought: string): void {
  useDiagram.setState({ sought });
}

/** Records how the application is drawn. */
export function setForm(form: DiagramForm): void {
  useDiagram.setState({ form });
}

/** Discards the diagram's layout, so that it is computed again. */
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
