import type { AppWorkload } from '../../../protocol/application.ts';
import type { Effects } from '../../../protocol/effects.ts';
import type { Journey } from '../../../protocol/journey.ts';
import { parseKey } from '../../../protocol/keys.ts';
import { literal, literals } from '../../../protocol/markup.ts';
import type { Rollout } from '../../../protocol/rollout.ts';
import { translate } from '../../base/kit/translate.ts';
import { readCluster } from '../../base/stores/clusterStore.ts';
import { isSystem } from '../../base/stores/isSystem.ts';
import { isStuck } from '../../views/application/rollout/isStuck.ts';
import { nameObjects } from './nameAction.ts';
import type { Details } from './readDetails.ts';
import { isReady, workloadIn } from './readDetails.ts';

const REPLICATED = /^(?:Deployment|ReplicaSet|StatefulSet|DaemonSet)\//;
/** With more workloads, a manifest is about all of them. */
const FEW_WORKLOADS = 2;

function nameReplicas(key: string, { application }: Details): string {
  const workload = workloadIn(application, key);
  if (!workload) return '';
  const { ready, wanted, pods } = workload;
  const values = { objects: nameObjects([key]), ready, count: wanted };
  if (wanted === 0 && pods.length === 0) return translate('proposal:result.noPods', values);
  if (ready > wanted || wanted === 0) return translate('proposal:result.shrinks', values);
  return translate(ready === wanted ? 'proposal:result.runs' : 'proposal:result.ready', values);
}

function namePod(key: string, { application, pods }: Details): string {
  const objects = nameObjects([key]);
  const pod = pods.get(key);
  const { status } = workloadIn(application, key)?.pods.find((one) => one.key === key) ?? {};
  if (!status || !pod) return '';
  if (status !== 'Running') return translate('proposal:result.status', { objects, status });
  return translate(isReady(pod) ? 'proposal:result.isReady' : 'proposal:result.unready', {
    objects,
  });
}

function nameService(key: string, { application }: Details): string {
  const service = application.namespaces
    .flatMap(({ services }) => services)
    .find((one) => one.key === key);
  if (!service?.selector.length) return '';
  const count = service.endpoints.filter(({ ready }) => ready).length;
  return translate('proposal:result.endpoints', { objects: nameObjects([key]), count });
}

function nameNode(key: string): string {
  const node = readCluster().nodes[parseKey(key).name];
  if (!node || node.status === 'Absent') return '';
  const objects = nameObjects([key]);
  if (node.status !== 'Ready') return translate('proposal:result.unready', { objects });
  return translate(`proposal:result.${node.schedulable ? 'isReady' : 'cordoned'}`, { objects });
}

/** Names the present state of a workload, a Pod, a Service or a node, or returns ''. */
export function nameState(key: string, details: Details): string {
  if (REPLICATED.test(key)) return nameReplicas(key, details);
  if (key.startsWith('Pod/')) return namePod(key, details);
  return key.startsWith('Node/') ? nameNode(key) : nameService(key, details);
}

/** Returns the replicated workloads among some keys, if they are enough to be a whole application. */
export function wholeApplication(keys: readonly string[], { application }: Details): AppWorkload[] {
  const workloads = keys.flatMap(
    (key) => (REPLICATED.test(key) && workloadIn(application, key)) || [],
  );
  return workloads.length > FEW_WORKLOADS ? workloads : [];
}

/** Says how many of the workloads of a whole application are ready, or returns ''. */
export function nameApplication(keys: readonly string[], details: Details): string {
  const workloads = wholeApplication(keys, details);
  if (workloads.length === 0) return '';
  const ready = workloads.filter((one) => one.ready >= one.wanted).length;
  return translate('proposal:result.workloads', { ready, total: workloads.length });
}

/** Names what has become of the objects that an action has deleted or evicted, or returns ''. */
export function nameDeletion(
  { created, deleted }: Effects,
  keys: readonly string[],
  details: Details,
): string {
  const [key = ''] = keys;
  const allEvicted = deleted.filter(({ why }) => why === 'evicted');
  // Pictures hide the system's Pods, so a count with them would disagree with the picture.
  const ownEvicted = allEvicted.filter((one) => !isSystem(parseKey(one.key).namespace));
  const evicted = ownEvicted.length > 0 ? ownEvicted : allEvicted;
  if (evicted.length > 0) {
    const objects = nameObjects([...new Set(evicted.map(({ node }) => node))]);
    return translate('proposal:result.evicted', { objects, count: evicted.length });
  }
  const gone = deleted.filter(({ isDirect }) => isDirect);
  if (gone.length === 0 || created.some(({ isDirect }) => isDirect)) return '';
  const { workload } = gone[0]!;
  const successors = created.filter(
    (one) => one.workload === workload && one.key.startsWith('Pod/'),
  );
  const isOwnPod = (one: (typeof gone)[number]) =>
    one.key.startsWith('Pod/') && one.workload === workload;
  if (gone.every(isOwnPod) && successors.length >= gone.length)
    return translate('proposal:result.replaces', {
      objects: nameObjects([workload]),
      count: gone.length,
    });
  if (details.pods.has(key)) return nameState(key, details);
  const objects = nameObjects(keys.filter((one) => gone.some((other) => other.key === one)));
  const isNode = gone.length === 1 && key.startsWith('Node/');
  if (isNode) return nameNode(key) || translate('proposal:result.leftCluster', { objects });
  const state = gone.some(({ isTerminating }) => isTerminating) ? 'terminating' : 'deleted';
  return translate(`proposal:result.${state}`, { objects, count: gone.length });
}

/** Names how far a rollout has come. */
export function nameRollout(rollout: Rollout, { problems }: Details): string {
  const { key, endedAt, image, isRollback, paused, kept } = rollout;
  const objects = nameObjects([key]);
  if (endedAt === 0) {
    const state = isStuck(problems, rollout) ? 'stuck' : paused ? 'paused' : 'rolling';
    return translate(`proposal:result.${state}`, { objects });
  }
  if (!image || kept > 0) return translate('proposal:result.rolledOut', { objects });
  const values = { objects, image: literal(image.name) };
  return translate(isRollback ? 'proposal:result.rolledBack' : 'proposal:result.updated', values);
}

/** Names how a request has ended for its client. */
export function nameResponse({ host, path, outcome, answer }: Journey): string {
  const url = answer ? host + path : host + path.replace(/^\/$/, '');
  return translate(`proposal:response.${outcome}`, literals({ url, status: answer?.status }));
}
