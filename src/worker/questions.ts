import { outsideIP } from '../engine/operations/outsideHosts.ts';
import type { LatencyModel } from '../engine/network/latency/LatencyModel.ts';
import { whyOf } from '../engine/scheduler/why/SchedulerWhy.ts';
import { modeSyncs } from '../engine/lab/modeSyncs.ts';
import type { Decision } from '../engine/scheduler/Decision.ts';
import type { QueuedPodView } from '../engine/scheduler/why/queueView.ts';
import type { WhySubject } from '../protocol/answers.ts';
import type { TraceMark } from '../protocol/journey.ts';
import type { PartiesQuestion } from '../protocol/parties.ts';
import type { ReachPair } from '../protocol/reach.ts';
import type { PathQuestion } from '../protocol/requestPath.ts';
import { clusterProblems, problemsIfCheap } from './answers/components/clusterProblems.ts';
import { controlPlaneView } from './answers/controlplane/controlPlaneView.ts';
import { startRisks } from './answers/machine/startRisks.ts';
import type { PodTemplate } from '../engine/api/helpers/podTemplate.ts';
import { containerView, imageNotes } from './answers/machine/imageAnswers.ts';
import { puzzleOf } from './answers/tasks/puzzle.ts';
import type { Skipped } from './answers/diagnosis/awaitedOperator.ts';
import { blamingCreator, explainedBy } from './answers/diagnosis/awaitedOperator.ts';
import { plainProblem } from './answers/diagnosis/wording.ts';
import { effects } from './answers/effects/effects.ts';
import { presentRefusals } from './answers/effects/presentRefusals.ts';
import { rulesInForce } from './answers/effects/rulesInForce.ts';
import { election } from './answers/failover/election.ts';
import { losses } from './answers/failover/losses.ts';
import { memberStates } from './answers/failover/memberStates.ts';
import { takeovers } from './answers/failover/takeovers.ts';
import { journeyOf } from './answers/journey/journeyOf.ts';
import { outsideAddresses } from './answers/journey/outside.ts';
import { typedRequest } from './answers/journey/typedRequest.ts';
import { containerLog, etcdView, journal, machineView } from './answers/machine/machineAnswers.ts';
import { nodeNamespace } from './answers/machine/nodeNamespace.ts';
import { loadAnswer } from './answers/load/loadAnswer.ts';
import { streams } from './answers/load/streams.ts';
import { usersAnswer } from './answers/users/usersAnswer.ts';
import { partiesAnswer } from './answers/traffic/partiesAnswer.ts';
import { nodeField } from './answers/overview/nodeField.ts';
import { overview } from './answers/overview/overview.ts';
import { restingPath } from './answers/path/pathSetting.ts';
import { wholeRequests } from './answers/path/wholeRequests.ts';
import { requestPaths } from './answers/path/requestPaths.ts';
import {
  beginFork,
  endFork,
  forkReach,
  forkRequest,
  forkResult,
  forkRun,
} from './answers/fork/forks.ts';
import { reachCases, reachMatrix } from './answers/reach/reachAnswers.ts';
import { podInside } from './answers/pod/podInside.ts';
import {
  connectionsAnswer,
  explainedRules,
  kernelTables,
  rulesAnswer,
} from './answers/traffic/rulesAnswer.ts';
import type { Run } from './run/Run.ts';
import { inventoryAnswer } from './answers/tasks/inventoryAnswer.ts';
import { schedulingAnswer } from './answers/scheduling/scheduling.ts';
import { serviceAccess } from './answers/service/serviceAccess.ts';
import { serviceAt } from './answers/service/serviceAt.ts';
import type { AccessQuestion } from '../protocol/serviceAccess.ts';
import { passage } from './answers/scenes/passage.ts';
import { overTime } from './answers/time/overTime.ts';
import { recordTrial, trialRecording } from './answers/time/trialRecording.ts';
import { probing } from './answers/scenes/probing.ts';
import { reconciliation } from './answers/scenes/reconciliation.ts';
import { replication } from './answers/scenes/replication.ts';
import { RUN_QUESTIONS } from './runQuestions.ts';
import type { Source } from './read/Internals.ts';
import type { OfObject } from './sourceQuestions.ts';
import { SOURCE_QUESTIONS } from './sourceQuestions.ts';
import { schedulerOf } from './simulated/schedulerOf.ts';
import { traceRows } from './answers/trace/traceRows.ts';
import type { TraceQuestion } from './answers/trace/traceRows.ts';
import { trafficAnswer } from './answers/traffic/trafficAnswer.ts';
import { roleBindings, whoCan } from './answers/access/whoCan.ts';
import type { CellQuestion } from './answers/scheduling/why.ts';
import {
  movesUnder,
  schedulerConfiguration,
  whatWouldHelp,
  whyAnswer,
  whyCell,
} from './answers/scheduling/why.ts';
import {
  currentUsage,
  nodeUsage,
  podUsage,
  scalingDecisions,
} from './answers/load/usageAnswers.ts';
import type { ExperimentId } from './answers/overview/experiments.ts';
import { experiments } from './answers/overview/experiments.ts';
import { sourceOf } from './simulated/sourceOf.ts';
import { nodeEditing } from './answers/machine/nodeEditing.ts';
import { newWorker, takenNames } from '../engine/operations/newWorker.ts';
import { descriptionEffect, imageEntries } from './answers/machine/descriptionAnswers.ts';
import { Observer } from './Observer.ts';
import { hidingCauses, WITHOUT_CAUSES } from './withoutCauses.ts';

/** A question about one node. */
interface OfNode {
  readonly node: string;
}

type OverSimulation<Table> = {
  [K in keyof Table]: Table[K] extends (source: Source, q: infer Q) => infer Answer
    ? (run: Run, q: Q) => Answer
    : never;
};

/** Returns questions to a source as questions to a run. */
function overSimulation<Table extends Record<string, (source: Source, q: never) => unknown>>(
  table: Table,
) {
  const entries = Object.entries(table).map(([name, answer]) => [
    name,
    ({ cluster }: Run, q: never) => answer(sourceOf(cluster), q),
  ]);
  return Object.fromEntries(entries) as OverSimulation<Table>;
}

/**
 * Every question that the page can send about a cluster: its parameters, its result, and the
 * function that computes it. None of them changes the cluster. The page's types follow from this
 * table (`protocol/questions.ts`). A worker loads this file and its readers late (`fetchQuestions.ts`).
 */
const READERS = {
  ...overSimulation(SOURCE_QUESTIONS),
  /** All rows, for a picture of a cluster whose frames the page does not follow. */
  rows: ({ cluster }: Run) => new Observer(cluster).base(),
  /** The totals of a large cluster, and the rows for some keys. */
  overview: ({ cluster }: Run, q: { readonly keys: readonly string[] }) =>
    overview(cluster, q.keys),
  /** All workers in a few bytes each, with the Pods or the placement of an object highlighted. */
  nodeField: ({ cluster }: Run, q: OfObject) => nodeField(cluster, q.key),
  /** Which of these image names are stand-ins or cannot be pulled. */
  imageNotes: (run: Run, q: { readonly images: readonly string[] }) =>
    imageNotes(run.cluster, q.images),
  /** The descriptions of images. */
  imageEntries: ({ cluster }: Run, q: { readonly images?: readonly string[] }) =>
    imageEntries(cluster, q.images),
  descriptionEffect: (
    { cluster }: Run,
    q: { readonly image: string; readonly description: string },
  ) => descriptionEffect(cluster, q),
  /** The ports of a container, by its ID. */
  container: ({ cluster }: Run, q: { readonly id: string }) => containerView(cluster, q.id),
  /** The containers that a probe may kill during their real start. */
  startRisks: ({ cluster }: Run, q: { readonly pods: readonly PodTemplate[] }) =>
    startRisks(cluster, q.pods),
  /** The containers, probes, volumes and files of a Pod. */
  podInside,
  trace: ({ cluster }: Run, q: TraceQuestion) => traceRows(cluster, q),
  /** Returns a trace row's payload, or undefined if the row was dropped or has none. */
  body: ({ cluster }: Run, q: { readonly n: number; readonly background?: boolean }): unknown =>
    cluster.sim.trace.body(q.n, q.background === true),
  /** The scheduler's last attempt for a Pod (`default/web`). */
  decision: ({ cluster }: Run, q: OfObject): Decision | undefined =>
    schedulerOf(cluster)?.decision(q.key),
  /** Explains a Pod's placement, at its last attempt and for the current state. */
  why: ({ cluster }: Run, q: { readonly of: WhySubject }) => whyAnswer(cluster, q.of),
  /** Returns one cell of that table for the current state. */
  whyCell: ({ cluster }: Run, q: CellQuestion) => whyCell(cluster, q),
  /** A machine's size, and the edits after which a Pending Pod would fit on it. */
  nodeEditing: ({ cluster }: Run, q: { readonly name: string }) => nodeEditing(cluster, q.name),
  /** The default name of a new worker, and the names that it cannot have. */
  newNodeNames: ({ cluster }: Run) => ({
    next: newWorker(cluster, {}).name,
    taken: takenNames(cluster),
  }),
  /** Small changes after which a Pod that fits nowhere would fit, each tried on a fork. */
  whatWouldHelp: ({ cluster }: Run, q: { readonly of: WhySubject }) => whatWouldHelp(cluster, q.of),
  /** A decision with the facts of its moment, and the decisions that follow it. */
  scheduling: schedulingAnswer,
  /** All Pods that wait for the scheduler. */
  schedulerQueue: ({ cluster }: Run): readonly QueuedPodView[] => {
    const scheduler = schedulerOf(cluster);
    return scheduler ? whyOf(scheduler).waiting() : [];
  },
  /** The KubeSchedulerConfiguration in use. */
  schedulerConfiguration: ({ cluster }: Run) => schedulerConfiguration(cluster),
  /** Which Pods another KubeSchedulerConfiguration would place elsewhere. */
  whoWouldMove: ({ cluster }: Run, q: { readonly configuration: unknown }) =>
    movesUnder(cluster, q.configuration),
  /** What kube-proxy has written into a node's kernel, as the kernel's tools print it. */
  rules: ({ cluster }: Run, q: OfNode) => rulesAnswer(cluster, q.node),
  /** Its rules and connections as data. */
  kernelTables: ({ cluster }: Run, q: OfNode) => kernelTables(cluster, q.node),
  /** The same rules line by line, each with its explanation. */
  rulesExplained: ({ cluster }: Run, q: OfNode) => explainedRules(cluster, q.node),
  /** The processes, files and containers of a node. */
  machine: machineView,
  nodeNamespace,
  journal,
  containerLog,
  /** Members and keys of etcd. */
  etcd: etcdView,
  /** The connections that a node's kernel tracks. */
  connections: ({ cluster }: Run, q: OfNode) => connectionsAnswer(cluster, q.node),
  /** What syncs write and how long they take, in all modes. */
  labSyncs: (
    { cluster }: Run,
    q: { readonly model: LatencyModel['id']; readonly services: number },
  ) => modeSyncs(q.model, q.services, cluster.proxies.at(-1)!.proxier.config),
  /** What the clients of a load got, second by second. */
  users: usersAnswer,
  /** The calls of the last seconds along their way, and the results of the endless load. */
  load: ({ cluster }: Run) => loadAnswer(cluster),
  /** Where the requests of that load went, by workload and node. */
  streams: ({ cluster }: Run) => streams(cluster),
  /** The latest CPU and memory of all nodes and Pods. */
  usage: ({ cluster }: Run) => currentUsage(cluster),
  nodeUsage: ({ cluster }: Run, q: OfObject) => nodeUsage(cluster, q.key),
  podUsage: ({ cluster }: Run, q: OfObject) => podUsage(cluster, q.key),
  /** The decisions of a HorizontalPodAutoscaler, newest first. */
  scaling: ({ cluster }: Run, q: OfObject) => scalingDecisions(cluster, q.key),
  /** Members of etcd with logs and roles, and the control plane's Leases. */
  controlPlane: ({ cluster }: Run) => controlPlaneView(cluster),
  /** The roles of etcd's members, and which of them can reach each other. */
  memberStates: ({ cluster }: Run) => memberStates(cluster),
  /** The timers and votes of an election of etcd's leader. */
  election,
  /** The renewals and reads of the Leases that have moved to another process. */
  takeovers,
  /** Whether clusters with an odd and an even number of members commit writes after losses. */
  losses,
  /** How a write reached the members of etcd. */
  replication,
  /** What each stage of the API server did with a request. */
  passage,
  /** How a controller closed the gap between wanted and actual Pods. */
  reconciliation,
  /** The failures of a probe, and what the kubelet did. */
  probing,
  /** Unlike a source, a run also has its past, its processes and its requests to record. */
  overTime,
  /** The same for an experiment's cluster, which is recorded while it runs. */
  recordTrial,
  trialRecording,
  /** The Services and clients of the view Traffic. */
  parties: ({ cluster }: Run, q: PartiesQuestion) => partiesAnswer(cluster, q),
  /** The result of a `traffic` command, by its root; undefined while it runs. */
  traffic: ({ cluster }: Run, q: { readonly root: number }) => trafficAnswer(cluster, q.root),
  /** The requests to Services that a command caused, each with its path. */
  requestPaths: ({ cluster }: Run, q: { readonly root: number; readonly sender?: string }) =>
    requestPaths(cluster, q.root, q.sender),
  /** All requests of a command's client, each with its lookup, its path and its interfaces. */
  wholeRequests: ({ cluster }: Run, q: { readonly root: number; readonly sender?: string }) =>
    wholeRequests(cluster, q.root, q.sender),
  /** The stops of a command's request through the application. */
  journey: ({ cluster }: Run, q: { readonly root: number }) => journeyOf(cluster, q.root),
  /** The newest command of the terminal that has sent packets. */
  typedRequest: (run: Run, q: TraceMark) => typedRequest(run.cluster, q, run.restoredAt),
  /** Who can reach a Service, from requests on a copy of the cluster. */
  serviceAccess: ({ cluster }: Run, q: AccessQuestion) => serviceAccess(cluster, q),
  /** The Service that has an IP address or a host name. */
  serviceAt,
  /** What a browser outside of the cluster can open. */
  outsideAddresses: ({ cluster }: Run) => outsideAddresses(cluster),
  /** The IP that such a browser has for a host name, or ''. */
  outsideIP: ({ cluster }: Run, q: { readonly host: string }) => outsideIP(cluster, q.host),
  /** The rules and backends that a client's request to a Service would meet. */
  restingPath: ({ cluster }: Run, q: { readonly of: PathQuestion }) => restingPath(cluster, q.of),
  /** Objects of some kinds, processes and commands: the input of a lesson's checks. */
  inventory: inventoryAnswer,
  /** Connectivity in a Namespace, from the kernels' policy tables. */
  reach: ({ cluster }: Run, q: { readonly namespace: string }) => reachMatrix(cluster, q.namespace),
  /** The rules that decide one cell of that matrix. */
  reachCases: ({ cluster }: Run, q: ReachPair) => reachCases(cluster, q),
  /** The subjects that RBAC allows an action, each with binding, role and rule. */
  whoCan,
  roleBindings,
  /** Copies the cluster; the last copy for the same purpose is dropped. Returns its number. */
  fork: beginFork,
  /** Sends a request to the copy and runs it for a slice. */
  forkRequest,
  /** Runs the copy for a slice towards a response or a virtual time. */
  forkRun,
  /** The application and the problems of a draft's copy. */
  forkResult,
  /** The cells of "Who may talk" that differ in the copy. */
  forkReach,
  endFork,
  /** The figures of a preset's experiments. */
  experiments: ({ cluster }: Run, q: { readonly only?: ExperimentId }) =>
    experiments(cluster, q.only),
  /** What is broken in the applications, in the order in which a request meets it. */
  problems: ({ cluster }: Run, q: Skipped = {}) => clusterProblems(cluster).map(explainedBy(q)),
  /** The same, but a large cluster is not examined before it was first asked for its problems. */
  followedProblems: ({ cluster }: Run, q: Skipped = {}) =>
    problemsIfCheap(cluster)?.map(explainedBy(q)) ?? ('unexamined' as const),
  /** The same for programs. */
  plainProblems: ({ cluster }: Run, q: Skipped = {}) =>
    clusterProblems(cluster).map((one) => plainProblem(blamingCreator(one, q.skipped ?? []))),
  /** What an action has created, changed and deleted, and the rules that decided it. */
  effects,
  /** The quotas, budgets and other rules that exist, and the refusals that still block something. */
  rulesInForce,
  /** The first rule by which each node refuses a waiting Pod (`Pod/default/web`) now. */
  presentRefusals,
  /** The newest fault that was set as a puzzle, and whether it is mended. */
  puzzle: puzzleOf,
  ...RUN_QUESTIONS,
};

/** The same table, which can also answer without causes. */
export const QUESTIONS = hidingCauses(READERS, WITHOUT_CAUSES);
