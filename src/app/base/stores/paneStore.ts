import { create } from 'zustand';
import { NARROW } from '../kit/useMedia.ts';
import { setDockOpen, useView } from './viewStore.ts';

/** What a lesson has beside its task: the tools that it needs next to the picture, a `wide` picture above them, or only the `picture`. */
export type Arrangement = 'editor' | 'terminal' | 'both' | 'wide' | 'picture';

/** The tabs that share one pane. */
export type Tool = 'editor' | 'terminal' | 'browser' | 'history' | 'inspector';

export type Pane = 'task' | 'picture' | Tool;

interface Panes {
  readonly arrangement: Arrangement;
  /** The tool in front. A lesson that needs none shows only their tabs. */
  readonly tool: Tool | undefined;
  /** The one pane that a phone shows. */
  readonly front: Pane;
  /** The panes that can be seen. An embed and a presentation have none. */
  readonly visible: readonly (Pane | undefined)[];
  /** The key of what the task selects by itself, which does not bring the inspector to the front. */
  readonly subject: string;
  /** The learner has given the tools more room. */
  readonly isEnlarged: boolean;
  /** The learner has asked for the controls that lessons do not use. */
  readonly hasAllControls: boolean;
}

/** The panes of the lesson screen. */
export const usePanes = create<Panes>(() => ({
  arrangement: 'editor',
  tool: undefined,
  front: 'task',
  visible: [],
  subject: '',
  isEnlarged: false,
  hasAllControls: false,
}));

/** Chooses the arrangement of a lesson that opens. */
export function arrangePanes(arrangement: Arrangement, tool: Tool | undefined): void {
  usePanes.setState(({ visible }) => ({
    ...usePanes.getInitialState(),
    visible,
    arrangement,
    tool,
  }));
}

/** Records the panes that can be seen. */
export function setVisiblePanes(visible: Panes['visible']): void {
  usePanes.setState({ visible });
}

/** Records what the task is about to select; '' once it has. */
export function expectSelection(subject: string): void {
  usePanes.setState({ subject });
}

/** Brings a pane to the front. */
export function showPane(front: Pane): void {
  const isTool = front !== 'task' && front !== 'picture';
  usePanes.setState({ front, ...(isTool && { tool: front }) });
  const coversDock = isTool
    ? front !== 'terminal' && front !== 'history'
    : window.matchMedia(NARROW).matches;
  // The next request for the terminal must be a change of the screen.
  if (coversDock && useView.getState().dockOpen && !useView.getState().inPlace) setDockOpen(false);
}

/** Shows a task that begins, with its tool if it needs one. */
export function beginWith(tool: Tool | undefined): void {
  if (tool) showPane(tool);
  showPane('task');
}

/** Leaves only the tabs of the tools. */
export function foldTools(): void {
  usePanes.setState({ tool: undefined, front: 'picture', isEnlarged: false });
  setDockOpen(false);
}

/** Turns one of the learner's choices on or off. */
export function toggleChoice(choice: 'isEnlarged' | 'hasAllControls'): void {
  usePanes.setState((panes) => ({ [choice]: !panes[choice] }));
}
