import { create } from 'zustand';

/** What the node editor shows: a node, or the form for a new one. */
export interface NodeEditing {
  readonly is: 'editing' | 'adding';
  readonly name: string;
  /** It asks whether to drain the node, although Pods would be lost. */
  readonly isConfirmingDrain?: boolean;
}

/** The state of the node editor; `open` is undefined while it is closed. */
export const useNodeEditor = create<{ readonly open?: NodeEditing }>(() => ({}));

/** Opens the editor for a node. */
export function editNode(name: string): void {
  useNodeEditor.setState({ open: { is: 'editing', name } });
}

/** Opens the editor for a node, with the warning about a drain. */
export function confirmDrain(name: string): void {
  useNodeEditor.setState({ open: { is: 'editing', name, isConfirmingDrain: true } });
}

/** Opens the form for a new node. */
export function startAddingNode(): void {
  proposeNode('');
}

/** Opens that form with a name filled in. */
export function proposeNode(name: string): void {
  useNodeEditor.setState({ open: { is: 'adding', name } });
}

export function closeNodeEditor(): void {
  useNodeEditor.setState({ open: undefined });
}
