import { create } from 'zustand';
import type { Pace } from '../../../protocol/Pace.ts';
import type { TraceRowView } from '../../../protocol/rows.ts';
import type { PanelId } from './panels.ts';
import type { ViewId } from './views.ts';

/** Kinds of messages that the picture can leave out. */
export type MessageKind = 'writes' | 'reads' | 'watches' | 'heartbeats' | 'raft' | 'packets';

/** What the visitor has chosen to see. */
interface View {
  /** Key of the selected thing: a Pod's uid, `Node/worker-1`, `cp-1/etcd`, an object's uid; or ''. */
  readonly selected: string;
  readonly pace: Pace;
  /** Counters, addresses, system Pods and the finer controls are shown. */
  readonly details: boolean;
  readonly view: ViewId;
  /** What links open in the view Application in place of its diagram: `matrix`, a Pod's key, or ''. */
  readonly show: string;
  readonly hidden: Readonly<Partial<Record<MessageKind, boolean>>>;
  readonly tab: PanelId;
  readonly dockOpen: boolean;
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
  readonly select: (key: string) => void;
  readonly setNamespace: (namespace: string) => void;
  readonly setSystem: (system: boolean) => void;
  readonly hover: (uid: string) => void;
  readonly setPace: (pace: Pace) => void;
  readonly toggleKind: (kind: MessageKind) => void;
  readonly openTab: (tab: PanelId) => void;
  readonly setDockOpen: (open: boolean) => void;
  readonly setMessageOpen: (open: boolean) => void;
  /** Opens a message of the map; undefined: the lit hop's. */
  readonly openMessage: (message: TraceRowView | undefined) => void;
  readonly setPresenting: (presenting: boolean) => void;
}

export const useView = create<View>((set) => ({
  selected: '',
  pace: 'story',
  details: false,
  view: 'cluster',
  show: '',
  hidden: {},
  tab: 'timeline',
  dockOpen: false,
  messageOpen: false,
  message: undefined,
  presenting: false,
  namespace: '',
  system: false,
  hovered: '',
  select: (selected) => set({ selected }),
  setNamespace: (namespace) => set({ namespace }),
  setSystem: (system) => set({ system }),
  hover: (hovered) => set({ hovered }),
  setPace: (pace) => set({ pace }),
  toggleKind: (kind) => set((v) => ({ hidden: { ...v.hidden, [kind]: !v.hidden[kind] } })),
  openTab: (tab) => set({ tab, dockOpen: true }),
  setDockOpen: (dockOpen) => set({ dockOpen }),
  setMessageOpen: (messageOpen) => set({ messageOpen, message: undefined }),
  openMessage: (message) => set({ message, messageOpen: true, tab: 'timeline', dockOpen: true }),
  setPresenting: (presenting) => set({ presenting }),
}));
