import type { Pod } from '../../../../engine/api/core/pod/fields.ts';
import { hasLabels } from '../../../../engine/api/helpers/labelSelector.ts';
import { josa } from '../../../../protocol/josa.ts';
import type { Finding } from '../../../../protocol/problems.ts';
import { parseKey } from '../../../../protocol/keys.ts';
import { translate, wordingLanguage } from '../../../base/kit/translate.ts';
import { readCluster } from '../../../base/stores/clusterStore.ts';
import { batchSentence } from '../../../views/application/statusSentence.ts';
import { describeContainers } from './describeContainers.ts';
import { describeJob } from './describeJob.ts';
import { describeRelations } from '../../lastAction/describeRelations.ts';
import { nameObjects } from '../../lastAction/nameAction.ts';
import type { Details } from '../../lastAction/readDetails.ts';
import { isReady, problemOf } from '../../lastAction/readDetails.ts';

const REPLICATED = ['Deployment', 'StatefulSet', 'DaemonSet', 'ReplicaSet'];
/** More would not fit on a slide. */
const SENTENCES_MAX = 2;

function podState(namespace: string, name: string): string {
  const { pods, large } = readCluster();
  const pod = [...pods.values()].find((p) => p.namespace === namespace && p.name === name);
  // The page has only some of the Pods of a large cluster.
  if (!pod) return large ? '' : translate('proposal:state.noPod', { name });
  const { status, ready, containers } = pod;
  if (status === 'Running' && ready < containers)
    return translate('proposal:state.unready', { name });
  return translate('proposal:state.status', { kind: 'Pod', name, status });
}

function nodeState(name: string): string {
  const node = readCluster().nodes[name];
  if (!node || node.status === 'Absent') return '';
  const condition = node.status === 'Ready' ? 'Ready' : 'NotReady';
  const status = node.schedulable ? condition : `${condition},SchedulingDisabled`;
  return translate('proposal:state.status', { kind: 'Node', name, status });
}

/** Says how many nodes the cluster has, and how many of them are ready. */
export function describeNodes(): string {
  const { nodes, large } = readCluster();
  const present = Object.values(nodes).filter(({ status }) => status !== 'Absent');
  const ready = present.filter(({ status }) => status === 'Ready').length;
  return large ? '' : translate('proposal:state.nodes', { ready, count: present.length });
}

/** Returns a sentence about the present state of an object, or ''. */
export function stateOf(key: string): string {
  const { kind, namespace, name } = parseKey(key);
  if (kind === 'Pod') return podState(namespace, name);
  if (kind === 'Node') return nodeState(name);
  const { objects, pods } = readCluster();
  const row = Object.values(objects).find(
    (o) => o.kind === kind && o.namespace === namespace && o.name === name,
  );
  if (!row) return '';
  if (kind === 'Job' || kind === 'CronJob') return batchSentence({ ...row, schedule: row.detail });
  const { ready, wanted, selector } = row;
  if (REPLICATED.includes(kind) && ready === 0)
    return translate('proposal:state.noneReady', { kind, name });
  if (REPLICATED.includes(kind) && ready > wanted)
    return translate('proposal:state.surplus', { kind, name, wanted, count: ready });
  if (kind === 'DaemonSet')
    return translate('proposal:state.daemons', { name, ready, count: wanted });
  if (REPLICATED.includes(kind))
    return translate('proposal:state.replicas', { kind, name, ready, count: wanted });
  if (kind !== 'Service' || !selector) return '';
  const count = [...pods.values()].filter(
    (p) => p.namespace === namespace && p.class === 'good' && hasLabels(selector, p.labels),
  ).length;
  return translate('proposal:state.service', { name, count });
}

/** Names the Services of which a Pod is a ready endpoint, or an unready one; or returns ''. */
function nameServices(key: string, wantsReady: boolean, { application }: Details): string {
  const found = application.namespaces
    .flatMap(({ services }) => services)
    .filter(({ endpoints }) =>
      endpoints.some(({ pod, ready }) => pod === key && ready === wantsReady),
    );
  return nameObjects(found.slice(0, 2).map((one) => one.key));
}

/** With a readiness probe, Running does not tell whether a Pod gets traffic. */
function readiness(key: string, details: Details): string[] {
  const pod = details.pods.get(key);
  const isProbed = pod?.spec?.containers?.some(({ readinessProbe }) => readinessProbe);
  if (!pod || !isProbed || !isReady(pod)) return [];
  const service = nameServices(key, true, details);
  return [
    translate('proposal:state.passesProbe', { name: parseKey(key).name }),
    service && translate('proposal:state.joinsService', { service }),
  ];
}

function termination(key: string, details: Details): string | undefined {
  const count = details.pods.get(key)?.metadata?.deletionGracePeriodSeconds;
  if (!count) return undefined;
  const service = nameServices(key, false, details);
  const leaving = service && translate('proposal:state.leavesService', { service });
  return `${translate('proposal:state.terminating', { count })} ${leaving}`.trim();
}

/** A Pod that was written by hand with resources is usually there to show them. */
function resources({ metadata, spec }: Pod): string {
  const [only, second] = spec?.containers ?? [];
  const [requests, limits] = [only?.resources?.requests, only?.resources?.limits].map((list) =>
    Object.entries(list ?? {})
      .map((entry) => entry.join('='))
      .join(', '),
  );
  if (!requests || second || metadata?.ownerReferences) return '';
  return translate(`proposal:state.${limits ? 'limits' : 'requests'}`, {
    name: metadata?.name,
    requests,
    limits,
  });
}

/** Returns the sentence of a problem. */
export function describeProblem({ says }: Finding): string {
  return josa(says[wordingLanguage() === 'ko' ? 'ko' : 'en']);
}

/** Says what matters most about some objects: a termination, a problem, `news`, their relations or their state; or ''. */
export function describeObjects(
  keys: readonly string[],
  details: Details,
  news: readonly string[] = [],
): string {
  const ending = keys.length === 1 && termination(keys[0]!, details);
  if (ending) return ending;
  const job = describeJob(keys[0] ?? '', details);
  if (job) return job;
  const problem = problemOf(keys, details);
  if (problem) return describeProblem(problem);
  const behind = details.application.namespaces
    .flatMap(({ services }) => services)
    .flatMap(({ key, workloads }) => (keys.includes(key) ? workloads : []));
  const cause = problemOf(behind, details);
  const sentences = [
    ...news,
    cause?.id === 'readiness-fails' ? describeProblem(cause) : '',
    ...keys.map((key) => describeContainers(key, details)),
    ...keys.flatMap((key) => describeRelations(key, details.application)),
    ...keys.flatMap((key) => details.pods.get(key) ?? []).map(resources),
    ...keys.flatMap((key) => readiness(key, details)),
    ...keys.map(stateOf),
  ];
  return [...new Set(sentences)].filter(Boolean).slice(0, SENTENCES_MAX).join(' ');
}
