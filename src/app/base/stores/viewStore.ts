import { create } from 'zustand';
import type { Pace } from '../../../protocol/Pace.ts';
import type { TraceRowView } from '../../../protocol/rows.ts';
import type { PanelId } from './panels.ts';
import type { ViewId } from './views.ts';

/** Kinds of messages that the picture can leave out. */
export type MessageKind = 'writes' | 'reads' | 'watches' | 'heartbeats' | 'raft' | 'packets';

/** What the user works in. */
export type Job = 'build' | 'type' | 'compare';

/** What the visitor has chosen to see. */
interface View {
  /** Key of the selected thing: a Pod's uid, `Node/worker-1`, `cp-1/etcd`, an object's uid; or ''. */
  readonly selected: string;
  /** Counts the selections, because a thing may be selected again. */
  readonly selections: number;
  readonly pace: Pace;
  /** Counters, addresses, system Pods and the clock are shown. */
  readonly details: boolean;
  readonly view: ViewId;
  /** Counts the clicks on the tabs of the views, which tell a choice from a view that opened by itself. */
  readonly viewClicks: number;
  /** The open section of the Lessons page: `index`, `teach`, a course's id …; '' for a chapter. */
  readonly section: string;
  /** The ID of the chosen chapter; '' for the one in which the learner continues. */
  readonly chapter: string;
  readonly hidden: Readonly<Partial<Record<MessageKind, boolean>>>;
  readonly tab: PanelId;
  readonly dockOpen: boolean;
  /** The panel that is shown in place of the map, or for Lessons in place of the job's whole layout. */
  readonly inPlace: 'lessons' | 'controlplane' | undefined;
  /** What a wide window has room for: the editor and the map, the open dock beside a small map, or two files. */
  readonly job: Job;
  /** A message is opened beside the timeline: this one, or the lit hop's. */
  readonly messageOpen: boolean;
  readonly message: TraceRowView | undefined;
  /** The page is shown to a class. */
  readonly presenting: boolean;
  /** Only this namespace is drawn; '' for all but the cluster's own. */
  readonly namespace: string;
  /** The cluster's own namespaces are unfolded. */
  readonly system: boolean;
  /** The hovered thing, whose relations are shown. */
  readonly hovered: string;
}

export const useView = create<View>(() => ({
  selected: '',
  selections: 0,
  pace: 'story',
  details: false,
  view: 'cluster',
  viewClicks: 0,
  section: '',
  chapter: '',
  hidden: {},
  tab: 'timeline',
  dockOpen: false,
  inPlace: undefined,
  job: 'build',
  messageOpen: false,
  message: undefined,
  presenting: false,
  namespace: '',
  system: false,
  hovered: '',
}));

/** Shows a view of the map. */
export function showView(view: ViewId): void {
  useView.setState({ view, inPlace: undefined });
}

/** Shows the view whose tab was clicked. */
export function chooseView(view: ViewId): void {
  useView.setState((v) => ({ view, inPlace: undefined, viewClicks: v.viewClicks + 1 }));
}

/** Chooses a section of the Lessons page, without opening that page. */
export function chooseSection(section: string): void {
  useView.setState({ section });
}

/** Chooses a chapter of the course, without opening the Lessons page. */
export function chooseChapter(chapter: string): void {
  useView.setState({ chapter });
}

/** Turns Details on or off. */
export function setDetails(details: boolean): void {
  useView.setState({ details });
}

/** Selects a thing for the inspector; '' for none. */
export function select(selected: string): void {
  useView.setState((v) => ({ selected, selections: v.selections + 1 }));
}

/** Records the thing under the pointer; '' for none. */
export function hover(hovered: string): void {
  useView.setState({ hovered });
}

/** Draws only this namespace; '' for all but the cluster's own. */
export function drawNamespace(namespace: string): void {
  useView.setState({ namespace });
}

/** Unfolds or folds the cluster's own namespaces. */
export function unfoldSystem(system: boolean): void {
  useView.setState({ system });
}

/** Lets the controls show a pace. `choosePace` also changes the clock. */
export function showPace(pace: Pace): void {
  useView.setState({ pace });
}

/** Hides or shows a kind of messages. */
export function toggleKind(kind: MessageKind): void {
  useView.setState((v) => ({ hidden: { ...v.hidden, [kind]: !v.hidden[kind] } }));
}

/** Opens a panel in the dock, or in place of the map. The control plane needs the dock's room too. */
export function openTab(tab: PanelId): void {
  if (tab === 'lessons') useView.setState({ inPlace: tab });
  else if (tab === 'controlplane')
    useView.setState({ inPlace: tab, dockOpen: false, job: 'build' });
  else useView.setState({ tab, dockOpen: true, inPlace: undefined });
}

/** Closes the panel that is in place of the map. */
export function returnToMap(): void {
  useView.setState({ inPlace: undefined });
}

/** Returns the panel in front, for layouts that show one at a time. */
export function frontPanel({ inPlace, dockOpen, tab }: View): PanelId | undefined {
  return inPlace ?? (dockOpen ? tab : undefined);
}

/** Opens or folds the dock, below the map. Folding ends the job Type. */
export function setDockOpen(dockOpen: boolean): void {
  useView.setState((v) => ({ dockOpen, inPlace: undefined, job: dockOpen ? v.job : 'build' }));
}

/** Changes the job. Type opens the terminal. */
export function setJob(job: Job): void {
  useView.setState(
    job === 'type' ? { job, tab: 'terminal', dockOpen: true, inPlace: undefined } : { job },
  );
}

/** Opens the lit hop's message beside the timeline, or closes the message. */
export function setMessageOpen(messageOpen: boolean): void {
  useView.setState({ messageOpen, message: undefined });
}

/** Opens a message of the map; undefined: the lit hop's. */
export function openMessage(message: TraceRowView | undefined): void {
  useView.setState({ message, messageOpen: true, tab: 'timeline', dockOpen: true });
}

/** Begins or ends the presentation. */
export function setPresenting(presenting: boolean): void {
  useView.setState({ presenting });
}
