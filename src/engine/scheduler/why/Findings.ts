import { taintSpec } from '../../api/helpers/taintSpec.ts';
import { selectorText } from '../../api/helpers/labelSelector.ts';
import { meets, requirementOf } from '../../api/helpers/Requirement.ts';
import { untoleratedTaint } from '../../api/helpers/tolerates.ts';
import { claimOf } from '../../api/helpers/podClaims.ts';
import type { NodeInfo } from '../framework/NodeInfo.ts';
import type { PluginStatus } from '../framework/PluginStatus.ts';
import type { PodInfo } from '../framework/PodInfo.ts';
import type { WhenUnsatisfiable } from '../plugins/podTopologySpread/constraints.ts';
import { constraintsOf } from '../plugins/podTopologySpread/constraints.ts';
import { HardState } from '../plugins/podTopologySpread/hardState.ts';
import { argsFor } from './cell/explainCell.ts';
import { defaultsOf } from './cell/spread.ts';
import type { Finding, Room, ScoreFacts } from './Finding.ts';
import { Neighbors } from './Neighbors.ts';
import { amountOf, podRef, requestFields, roomOf } from './rooms.ts';
import { scoreFacts } from './scoreFacts.ts';
import type { ForkSource } from './SchedulerFork.ts';
import { SchedulerFork } from './SchedulerFork.ts';

const REQUIRED = 'requiredDuringSchedulingIgnoredDuringExecution';
const INSUFFICIENT = 'Insufficient ';
/** In a larger cluster a domain's other nodes are not searched for Pods. */
const SEARCHED_NODES_MAX = 200;
const AVOIDED_MAX = 3;
const OTHER: Finding = { kind: 'other', subject: '', fields: [] };

/** Returns the resource that a reason of NodeResourcesFit is about. */
export function shortResource(reason: string): string {
  return reason.startsWith(INSUFFICIENT) ? reason.slice(INSUFFICIENT.length) : 'pods';
}

/** Finds the facts behind the refusals and scores of one Pod, with that Pod taken off its node. Read-only. */
export class Findings {
  readonly pod: PodInfo;
  readonly neighbors: Neighbors;
  readonly #source: ForkSource;
  readonly #cache: SchedulerFork['cache'];
  #spread: HardState | undefined;

  constructor(source: ForkSource, pod: PodInfo) {
    this.#source = source;
    this.pod = pod;
    this.#cache = new SchedulerFork(source, { without: pod }).cache;
    this.neighbors = new Neighbors(this.#cache, source.listers, pod);
  }

  /** The counts of the Pod's hard spread constraints. */
  get spread(): HardState {
    if (this.#spread) return this.#spread;
    const hard = this.#constraints('DoNotSchedule');
    return (this.#spread = HardState.of(this.pod, hard, this.#cache));
  }

  /** The names of all nodes. */
  get nodes(): readonly string[] {
    return this.#cache.nodes.map((n) => n.name);
  }

  /** The paths of the Pod's fields that are scored: its requests for CPU and memory, and its preferences. */
  get scoredFields(): readonly string[] {
    const { affinity } = this.pod.pod.spec ?? {};
    return [
      ...['cpu', 'memory'].flatMap((resource) => requestFields(this.pod, resource)),
      ...(['nodeAffinity', 'podAffinity', 'podAntiAffinity'] as const)
        .filter((field) => affinity?.[field]?.preferredDuringSchedulingIgnoredDuringExecution)
        .map((field) => `spec.affinity.${field}`),
    ];
  }

  /** Whether the Pod's profile scores resources by another strategy than "the emptiest node wins". */
  get packs(): boolean {
    const args = argsFor(this.#source.configuration, this.pod);
    return args.NodeResourcesFit.scoringStrategy.type !== 'LeastAllocated';
  }

  /** Returns the facts behind a node's scores. Unlike filters, scores ignore nominated Pods. */
  scoreFacts(name: string): ScoreFacts {
    const [pod, node] = [this.pod, this.#cache.node(name)!];
    return scoreFacts({
      pod,
      node,
      allNodes: this.#cache.nodes.length,
      softConstraints: this.#constraints('ScheduleAnyway'),
      podsNear: (key) => this.#podsNear(node, key),
      means: (term, other) => this.neighbors.means(term, other),
    });
  }

  /** Returns a node's CPU, or its memory if the Pod requests a larger share of that. */
  room(name: string): Room {
    const node = this.node(name);
    const [cpu, memory] = [roomOf(this.pod, node, 'cpu'), roomOf(this.pod, node, 'memory')];
    return memory.asks / memory.has > cpu.asks / cpu.has ? memory : cpu;
  }

  /** Returns what is left of a resource on a node; nothing on one that the scheduler has not seen yet. */
  free(name: string, resource: string): number {
    if (!this.#cache.node(name)) return 0;
    const { allocatable, requested } = this.node(name);
    return amountOf(allocatable, resource) - amountOf(requested, resource);
  }

  /** Returns the facts behind a plugin's refusal of a node. */
  of(name: string, { plugin, reasons: [reason = ''] }: PluginStatus): Finding {
    const node = this.node(name);
    switch (plugin) {
      case 'NodeResourcesFit':
        return this.#resources(node, reason);
      case 'TaintToleration': {
        const taint = untoleratedTaint(node.taints, this.pod.pod.spec?.tolerations);
        return { kind: 'taint', subject: taint ? taintSpec(taint) : '', fields: [] };
      }
      case 'NodeUnschedulable':
        return { kind: 'cordon', subject: '', fields: [] };
      case 'NodeAffinity':
        return reason.includes("Pod's") ? this.#labels(node) : OTHER;
      case 'InterPodAffinity':
        return this.#neighbours(node, reason);
      case 'PodTopologySpread':
        return this.#skew(node);
      case 'NodePorts':
        return this.#port(node);
      case 'SchedulingGates': {
        const gates = (this.pod.pod.spec?.schedulingGates ?? []).map((g) => g.name);
        return { kind: 'gate', subject: gates.join(', '), fields: ['spec.schedulingGates'] };
      }
      // Nodes that a PreFilter has excluded by name have no plugin in their status.
      case '':
      case 'NodeName':
        return this.#pinned();
      default:
        return plugin.includes('Volume') ? this.#volume(reason) : OTHER;
    }
  }

  /** Returns a node as the filters see it: with the Pods that are nominated for it. */
  node(name: string): NodeInfo {
    const node = this.#cache.node(name)!;
    const { priority, uid } = this.pod;
    const nominated = this.#source.nominator.podsFor(name);
    const ahead = nominated.filter((p) => p.priority >= priority && p.uid !== uid);
    if (ahead.length === 0) return node;
    const copy = node.clone();
    for (const p of ahead) copy.addPod(p);
    return copy;
  }

  #resources(node: NodeInfo, reason: string): Finding {
    const subject = shortResource(reason);
    const { has, taken, asks, pods } = roomOf(this.pod, node, subject);
    const facts = taken + asks > has && { amounts: { has, taken, asks }, pods };
    return { kind: 'resources', subject, fields: requestFields(this.pod, subject), ...facts };
  }

  #labels({ labels }: NodeInfo): Finding {
    const { nodeSelector = {}, affinity } = this.pod.pod.spec ?? {};
    const actual = (key = '') => key in labels && { actual: `${key}=${labels[key]}` };
    const unmet = Object.keys(nodeSelector).filter((key) => labels[key] !== nodeSelector[key]);
    const [key] = unmet;
    if (key !== undefined) {
      const fields = unmet.map((k) => `spec.nodeSelector[${k}]`);
      return { kind: 'selector', subject: `${key}=${nodeSelector[key]}`, fields, ...actual(key) };
    }
    const expressions =
      affinity?.nodeAffinity?.[REQUIRED]?.nodeSelectorTerms?.[0]?.matchExpressions;
    const at = expressions?.findIndex((e) => !meets(requirementOf(e), labels[e.key ?? ''])) ?? -1;
    const path = `spec.affinity.nodeAffinity.${REQUIRED}.nodeSelectorTerms[0]`;
    const e = expressions?.[at];
    if (!e) return { kind: 'nodeAffinity', subject: '', fields: [path] };
    const subject = `${e.key} ${e.operator} ${(e.values ?? []).join(', ')}`.trim();
    const fields = [`${path}.matchExpressions[${at}]`];
    return { kind: 'nodeAffinity', subject, fields, ...actual(e.key) };
  }

  #constraints(when: WhenUnsatisfiable) {
    const { configuration, listers } = this.#source;
    const defaults = defaultsOf({ args: argsFor(configuration, this.pod).PodTopologySpread });
    return constraintsOf(this.pod, when, defaults, listers);
  }

  /** Returns the Pods on all nodes that share a label's value with this node. */
  #podsNear(node: NodeInfo, key: string): readonly PodInfo[] {
    const { nodes } = this.#cache;
    if (node.labels[key] === undefined) return [];
    if (nodes.length > SEARCHED_NODES_MAX) return node.pods;
    return nodes.filter((n) => n.labels[key] === node.labels[key]).flatMap((n) => n.pods);
  }

  #neighbours(node: NodeInfo, reason: string): Finding {
    if (reason.includes('existing')) {
      const pods = this.neighbors.repelling(node).map(({ pod }) => pod);
      const refs = [...new Set(pods)].slice(0, AVOIDED_MAX).map(podRef);
      return { kind: 'repelled', subject: '', fields: ['metadata.labels'], pods: refs };
    }
    const anti = reason.includes('anti');
    const field = anti ? 'podAntiAffinity' : 'podAffinity';
    const terms = this.pod.terms[anti ? 'requiredAntiAffinity' : 'requiredAffinity'];
    const near = terms.map((t) => this.neighbors.matching(t, node));
    const failing = near.findIndex((pods) => pods.length > 0 === anti);
    const at = Math.max(failing, 0);
    return {
      kind: anti ? 'antiAffinity' : 'podAffinity',
      subject: selectorText(this.pod.pod.spec?.affinity?.[field]?.[REQUIRED]?.[at]?.labelSelector),
      fields: [`spec.affinity.${field}`, `spec.affinity.${field}.${REQUIRED}[${at}]`],
      pods: anti ? (near[at] ?? []).slice(0, AVOIDED_MAX).map(({ pod }) => podRef(pod)) : [],
    };
  }

  #skew({ labels }: NodeInfo): Finding {
    const state = this.spread;
    const fields = ['spec.topologySpreadConstraints'];
    for (const [i, { topologyKey: key, maxSkew }] of state.constraints.entries()) {
      const domain = labels[key];
      if (domain === undefined) return { kind: 'spreadLabel', subject: key, fields };
      const [taken, asks] = [state.count(i, domain), Number(state.selfMatches[i])];
      const has = state.least(i) + maxSkew;
      if (taken + asks <= has) continue;
      return {
        kind: 'spread',
        subject: key,
        fields,
        actual: domain,
        amounts: { has, taken, asks },
      };
    }
    return { kind: 'spread', subject: '', fields };
  }

  #port(node: NodeInfo): Finding {
    const wanted = this.pod.ports.find((p) => !node.usedPorts.fits([p]));
    if (!wanted) return { kind: 'port', subject: '', fields: [] };
    const { port, protocol } = wanted;
    const holds = (p: PodInfo): boolean =>
      p.ports.some((own) => own.port === port && own.protocol === protocol);
    const fields = (this.pod.pod.spec?.containers ?? []).flatMap((c, i) =>
      (c.ports ?? []).flatMap((p, j) =>
        p.hostPort === port ? [`spec.containers[${i}].ports[${j}].hostPort`] : [],
      ),
    );
    const pods = node.pods.filter(holds).map(podRef);
    return { kind: 'port', subject: `${port}/${protocol}`, fields, pods };
  }

  /** Names the claim that a reason quotes, or else all claims of the Pod. */
  #volume(reason: string): Finding {
    const { pod } = this.pod;
    const claims = (pod.spec?.volumes ?? []).flatMap((v, i) => {
      const name = claimOf(pod, v)?.name;
      const field = `spec.volumes[${i}].persistentVolumeClaim.claimName`;
      return name === undefined ? [] : [{ name, field }];
    });
    const quoted = claims.filter((c) => reason.includes(`"${c.name}"`));
    const meant = quoted.length > 0 ? quoted : claims;
    const subject = meant.map((c) => c.name).join(', ');
    return { kind: 'volume', subject, fields: meant.map((c) => c.field) };
  }

  #pinned(): Finding {
    const terms = this.pod.pod.spec?.affinity?.nodeAffinity?.[REQUIRED]?.nodeSelectorTerms ?? [];
    const names = terms.flatMap((t) => t.matchFields ?? []).flatMap((f) => f.values ?? []);
    return { kind: 'pinned', subject: names.join(', '), fields: [] };
  }
}
