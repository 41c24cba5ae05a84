import type { End, Flight } from '../engine/network/path/Flight.ts';
import type { RelatedGroup } from '../protocol/answers.ts';
import type { Effects } from '../protocol/effects.ts';
import type { ImageEntry } from '../protocol/imageAnswers.ts';
import type { LoadAnswer } from '../protocol/load.ts';
import type { InsideContainer, PodInside } from '../protocol/podInside.ts';
import type { UsersAnswer } from '../protocol/users.ts';
import { withMarks } from '../protocol/users.ts';
import type { nodeEditing } from './answers/machine/nodeEditing.ts';

const whole = <Answer>(read: () => Answer): Answer => read();
const nothing = (): undefined => undefined;
const none = (): never[] => [];

/** The ends of a lost packet, whose path would show where and why it was lost. */
const LOSSES = new Set<End['end'] | undefined>(['dropped', 'lost', 'noRoute', 'unreachable']);

const NO_FILES = { first: [], count: 0 };

function containerState(container: InsideContainer): InsideContainer {
  const { name, image, role, status, restarts, running, hasRun, ranUs } = container;
  const state = { name, image, role, status, restarts, running, hasRun, ranUs };
  return {
    ...state,
    class: container.class,
    exitCode: undefined,
    endedBy: undefined,
    wasOomKilled: false,
    memory: undefined,
    sockets: [],
    probes: [],
    lastLine: '',
    files: NO_FILES,
    lost: NO_FILES,
  };
}

/** What each question returns while causes are hidden. `read` computes its whole answer. */
export const WITHOUT_CAUSES = {
  // Explanations.
  problems: none,
  followedProblems: none,
  plainProblems: none,
  rulesInForce: () => ({ standing: [], blocking: [] }),
  presentRefusals: none,
  obstacles: none,
  decision: nothing,
  why: nothing,
  whyCell: nothing,
  whatWouldHelp: none,
  scheduling: nothing,
  schedulerQueue: none,
  scaling: none,
  kindSummary: nothing,
  container: nothing,
  startRisks: none,
  imageOrigin: nothing,
  storage: nothing,
  serviceAccess: nothing,
  serviceAt: () => '',
  reach: () => ({ rows: [], columns: [], cells: [], omitted: 0 }),
  reachCases: none,
  rules: nothing,
  rulesExplained: none,
  forkResult: nothing,
  forkReach: none,
  rollout: nothing,
  overTime: () => ({ version: -1, progress: 1 }),
  rows: () => ({
    components: [],
    nodes: [],
    pods: [],
    objects: [],
    events: [],
    gone: {},
    trace: [],
  }),

  // Answers of which a part remains. The last action may have set the fault, so only its time does.
  effects(read: () => Effects | undefined) {
    const action = read();
    const lists = { targets: [], created: [], deleted: [], written: [], rulings: [], subject: [] };
    return action && { at: action.at, ...lists };
  },
  podInside(read: () => PodInside | undefined) {
    const pod = read();
    return pod && { ...pod, containers: pod.containers.map(containerState), volumes: [] };
  },
  nodeEditing(read: () => ReturnType<typeof nodeEditing>) {
    const machine = read();
    return machine && { cpu: machine.cpu, memory: machine.memory };
  },
  body(read: () => unknown) {
    const body = read() as Partial<Flight> | undefined;
    return LOSSES.has(body?.end?.end) ? undefined : body;
  },
  load: (read: () => LoadAnswer) => ({ ...read(), legs: [] }),
  streams: () => undefined,
  users(read: () => UsersAnswer | undefined) {
    const users = read();
    return users && withMarks(users, ({ isOwn }) => isOwn);
  },
  related: (read: () => readonly RelatedGroup[]) =>
    read().filter(({ relation }) => relation !== 'selects' && relation !== 'selectedBy'),
  imageEntries: (read: () => readonly ImageEntry[]) =>
    read().map((entry) => ({ ...entry, description: '', isDescribable: false })),

  // These keep their causes, so the page needs the permission `seeCauses` to draw those.
  application: whole, // Once causes are revealed, the diagram compares with the facts before the fix.
  journey: whole, // It is asked once, and the list of requests tells its ending after the reveal.
  trace: whole, // Frames carry the same rows, and their story is kept for after the reveal.
  overview: whole, // Its rows join those of frames, which are whole.
  rollouts: whole, // The diagram shows their progress, and the page collects their past.
  puzzle: whole, // It says whether causes are hidden. Its task and its buttons need the fault.

  // What the learner could also find with a command.
  object: whole,
  currentObjects: whole,
  objectsOfKinds: whole,
  objectFields: whole,
  workloadKey: whole,
  list: whole,
  inventory: whole,
  nodeField: whole,
  usage: whole,
  nodeUsage: whole,
  podUsage: whole,
  whoCan: whole,
  roleBindings: whole,
  outsideAddresses: whole,
  outsideIP: whole,
  traffic: whole,
  schedulerConfiguration: whole,
  machine: whole,
  nodeNamespace: whole,
  kernelTables: whole,
  connections: whole,
  journal: whole,
  containerLog: whole,
  etcd: whole,

  // The scenes, views and dialogs that a task may use.
  controlPlane: whole,
  memberStates: whole,
  election: whole,
  takeovers: whole,
  losses: whole,
  replication: whole,
  passage: whole,
  reconciliation: whole,
  probing: whole,
  parties: whole,
  requestPaths: whole,
  wholeRequests: whole,
  restingPath: whole,
  typedRequest: whole,
  labSyncs: whole,
  experiments: whole,
  whoWouldMove: whole,
  newNodeNames: whole,
  imageNotes: whole,
  descriptionEffect: whole,
  lostFiles: whole,

  // The run, and its copies and recordings.
  hash: whole,
  now: whole,
  lastChange: whole,
  lastAction: whole,
  lastActions: whole,
  dnsFault: whole,
  actionBefore: whole,
  snapshot: whole,
  input: whole,
  exchanges: whole,
  podOutline: whole,
  counterparts: whole,
  missedCommands: whole,
  sharedMoment: whole,
  fork: whole,
  forkRequest: whole,
  forkRun: whole,
  endFork: whole,
  recordTrial: whole,
  trialRecording: whole,
  endOverTime: whole,
};

type Reader = (run: never, question: never) => unknown;

type Reducers<Table extends Record<string, Reader>> = {
  readonly [Name in keyof Table]: (read: () => ReturnType<Table[Name]>) => ReturnType<Table[Name]>;
};

/** Returns readers that reduce their answer if the question has `hidesCauses`. Each needs a reducer. */
export function hidingCauses<Table extends Record<string, Reader>>(
  readers: Table,
  reducers: NoInfer<Reducers<Table>>,
): Table {
  const entries = Object.entries(readers).map(([name, reader]) => [
    name,
    (run: never, question?: { readonly hidesCauses?: boolean }) => {
      const read = () => reader(run, question as never) as never;
      return question?.hidesCauses ? reducers[name as keyof Table](read) : read();
    },
  ]);
  return Object.fromEntries(entries) as Table;
}
