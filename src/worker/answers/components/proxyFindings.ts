import { SERVICE_WRITERS, servesServices } from '../../../engine/api/Dataplane.ts';
import type { DaemonSet } from '../../../engine/api/apps/daemonset/fields.ts';
import type { Node } from '../../../engine/api/core/node/fields.ts';
import type { Pod } from '../../../engine/api/core/pod/fields.ts';
import { API_PORT, ENDPOINT_IP } from '../../../engine/api/kubeconfig/clusterEndpoint.ts';
import { EBPF_AGENT_FILE } from '../../../engine/api/nodePaths.ts';
import type { Cluster } from '../../../engine/Cluster.ts';
import { daemonTolerations, fitOf } from '../../../engine/controllers/daemon/placement.ts';
import type { KernelActor } from '../../../engine/network/kernel/KernelActor.ts';
import { lacksServices } from '../../../engine/network/kernel/lacksServices.ts';
import { imageOf } from '../../../engine/runtime/images/imageOf.ts';
import type { Finding, ProblemId, Worded } from '../../../protocol/problems.ts';
import { storedObjects } from '../../simulated/EtcdSource.ts';
import type { Action } from '../diagnosis/Rule.ts';
import { onNodes } from './causeWording.ts';
import { findingOf, typed } from './componentFindings.ts';

/** What a node's kernel still holds. */
type Left = 'nothing' | 'rules' | 'maps';

/** A Pod can have these problems only because it reaches no Service. */
const SYMPTOMS: ReadonlySet<ProblemId> = new Set([
  'container-crashes',
  'init-container-fails',
  'job-failed',
  'pod-failed',
  'readiness-fails',
  'rollout-stuck',
]);

const STALE = {
  en: 'but no longer change, so a new Service times out and a replaced Pod gets no traffic.',
  ko: '더는 갱신되지 않으므로 새 Service는 타임아웃되고 교체된 Pod에는 트래픽이 가지 않습니다.',
};

const SENTENCES: Readonly<Record<Left, (nodes: Worded) => Worded>> = {
  nothing: ({ en, ko }) => ({
    en: `**Neither kube-proxy nor the eBPF agent runs on ${en}.** Nothing translates Service addresses there, so connections to Services time out, including those to DNS and the API server.`,
    ko: `**${ko}에 kube-proxy도 eBPF 에이전트도 없습니다.** Service 주소를 변환하지 못하므로 DNS와 API 서버를 포함해 Service로 가는 연결이 모두 타임아웃됩니다.`,
  }),
  rules: ({ en, ko }) => ({
    en: `**kube-proxy is gone from ${en}.** Its rules still work ${STALE.en}`,
    ko: `**${ko}에서 kube-proxy가 사라졌습니다.** 남은 규칙은 동작하지만 ${STALE.ko}`,
  }),
  maps: ({ en, ko }) => ({
    en: `**The eBPF agent is gone from ${en}.** Its maps still work ${STALE.en}`,
    ko: `**${ko}에서 eBPF 에이전트가 사라졌습니다.** 남은 맵은 동작하지만 ${STALE.ko}`,
  }),
};

function leftIn({ kernel }: KernelActor): Left {
  if (kernel.dataplane === undefined) return 'nothing';
  return kernel.dataplane === 'ebpf' ? 'maps' : 'rules';
}

function writerSets(c: Cluster): readonly DaemonSet[] {
  const all = c.stored('/registry/daemonsets/', '/registry/daemonsets0') as readonly DaemonSet[];
  return all.filter(({ spec }) =>
    spec?.template?.spec?.containers?.some(({ image = '' }) => servesServices(imageOf(image).main)),
  );
}

/** Returns the nodes on which no writer runs or is due. One that is due and fails is another problem. */
function unserved(c: Cluster): readonly KernelActor[] {
  const idle = c.kernels.filter(
    ({ up, machine }) =>
      up && !SERVICE_WRITERS.some((name) => c.sim.find(`${machine}/${name}`)?.up),
  );
  if (idle.length === 0 || !c.config.addons) return [];
  const [objects, sets] = [storedObjects(c), writerSets(c)];
  return idle.filter(({ machine }) => {
    const node = objects.get(`Node/${machine}`) as Node | undefined;
    if (!node || c.kubeadm.roleOf(machine) === 'prepared') return false;
    const isDue = (set: DaemonSet): boolean =>
      fitOf(set, daemonTolerations(set.spec!.template!.spec!), node).run;
    return !c.kubeadm.on(machine)?.running && !sets.some(isDue);
  });
}

function remedyFor(c: Cluster, left: Left): Action {
  const [excluding] = writerSets(c);
  if (excluding) {
    const object = `DaemonSet/${excluding.metadata!.namespace}/${excluding.metadata!.name}`;
    const button = { en: 'Show the DaemonSet', ko: 'DaemonSet 보기' };
    return { button, remedy: { do: 'inspect', object } };
  }
  const planes = c.controlPlaneMachines().map(({ name }) => name);
  if (left !== 'rules') {
    const line = `ssh ${planes[0]} cat ${EBPF_AGENT_FILE} | kubectl apply -f -`;
    return typed(line, 'Install the agent', '에이전트 설치');
  }
  const endpoint = planes.length > 1 ? ` --control-plane-endpoint ${ENDPOINT_IP}:${API_PORT}` : '';
  const line = `ssh ${planes[0]} kubeadm init phase addon kube-proxy --pod-network-cidr ${c.fabric.podNetwork}${endpoint}`;
  return typed(line, 'Install kube-proxy', 'kube-proxy 설치');
}

/** Returns the problems of nodes that have neither kube-proxy nor the eBPF agent. */
export function proxyFindings(c: Cluster): readonly Finding[] {
  const nodes = unserved(c);
  return (Object.keys(SENTENCES) as Left[]).flatMap((left) => {
    const machines = nodes.filter((node) => leftIn(node) === left).map(({ machine }) => machine);
    if (machines.length === 0) return [];
    const finding = findingOf(`${machines[0]}/kernel`, [], {
      id: left === 'nothing' ? 'service-proxy-missing' : 'service-proxy-stale',
      says: SENTENCES[left](onNodes(machines)),
      action: remedyFor(c, left),
    });
    return { ...finding, tone: left === 'nothing' ? 'red' : 'amber' };
  });
}

/** Returns whether a problem of Pods may well end once their nodes have rules or maps. */
export function followsFromNoProxy(c: Cluster, { id, pods }: Finding): boolean {
  if (!SYMPTOMS.has(id) || pods.length === 0 || !c.config.addons) return false;
  const objects = storedObjects(c);
  return pods.every((key) => {
    const machine = (objects.get(key) as Pod | undefined)?.spec?.nodeName;
    return c.kernels.some((node) => node.machine === machine && node.up && lacksServices(node));
  });
}
