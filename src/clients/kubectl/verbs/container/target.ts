import { POD_KIND } from '../../../../engine/api/core/pod/pod.ts';
import type { KubeObject } from '../../../../engine/api/meta/ObjectMeta.ts';
import type { Invocation } from '../../cli/Command.ts';
import { KubectlError } from '../../../../engine/kubectl/errors.ts';
import { apiPath } from '../../../../engine/api/apiPath.ts';
import type { KubeRequest } from '../../../../engine/kubectl/KubeRequest.ts';
import { listAt, textAt } from '../../print/read.ts';
import { podSelector } from '../../resources/podSelector.ts';
import { kindNamed, requireBuiltIn } from '../../resources/resourceTypes.ts';
import { warnOfShadowed } from '../../resources/shadowedNames.ts';
import { listObjects } from '../../resources/targets.ts';
import { SECOND } from '../../../../engine/sim/time.ts';

const DEFAULT_CONTAINER = 'kubectl.kubernetes.io/default-container';

/** A container of a Pod. */
export interface ContainerTarget {
  readonly pod: KubeObject;
  readonly container: string;
}

/** Reads the object of `TYPE/NAME`, or the Pod of `NAME`. */
export async function namedObject(c: Invocation, target: string): Promise<KubeObject> {
  const [type = '', name] = target.split('/');
  if ((name ?? type) === '') throw new KubectlError('resource name may not be empty');
  if (name === undefined) return c.client.get(POD_KIND, c.namespace, type);
  const kind = kindNamed(type);
  warnOfShadowed(c, [type]);
  const object = await c.client.get(kind, c.namespace, name);
  requireBuiltIn(kind);
  return object;
}

/** Returns the selected Pods; waits up to `--pod-running-timeout` for the first. */
export async function awaitPods(
  c: Invocation,
  labelSelector: string,
): Promise<readonly KubeObject[]> {
  for (let left = c.flags.duration('pod-running-timeout'); ; left -= SECOND) {
    const pods = await listObjects(c, POD_KIND, c.namespace, { labelSelector });
    if (pods.length > 0) return pods;
    if (left <= 0) throw new KubectlError('timed out waiting for the condition');
    await c.client.transport.sleep(SECOND, c.env.signal);
  }
}

/** Returns a Pod itself, or one of the Pods of another object; a running one is preferred. */
export async function podOf(c: Invocation, o: KubeObject): Promise<KubeObject> {
  if (o.kind === 'Pod') return o;
  const labelSelector = podSelector(o);
  if (labelSelector === '')
    throw new KubectlError(`cannot attach to ${o.kind}: selector not found`);
  const pods = await awaitPods(c, labelSelector);
  const running = pods.filter((p) => textAt(p, 'status.phase') === 'Running');
  return running.find((p) => !p.metadata?.deletionTimestamp) ?? running[0] ?? pods[0]!;
}

function containerOf(c: Invocation, pod: KubeObject): string {
  const given = c.flags.text('container');
  const names = [
    ...listAt(pod, 'spec.containers').map((x) => textAt(x, 'name')),
    ...listAt(pod, 'spec.ephemeralContainers').map((x) => `${textAt(x, 'name')} (ephem)`),
    ...listAt(pod, 'spec.initContainers').map((x) => `${textAt(x, 'name')} (init)`),
  ];
  if (given !== '') {
    if (names.some((n) => n.split(' ')[0] === given)) return given;
    throw new KubectlError(
      `container ${given} is not valid for pod ${pod.metadata?.name} out of: ${names.join(', ')}`,
    );
  }
  const preferred = pod.metadata?.annotations?.[DEFAULT_CONTAINER];
  if (preferred === undefined && names.length > 1 && !c.flags.bool('quiet')) {
    c.env.err(`Defaulted container "${names[0]}" out of: ${names.join(', ')}\n`);
  }
  return preferred ?? names[0]!;
}

/** Returns the container that an argument and `--container` name. Its Pod must not have ended. */
export async function containerTarget(c: Invocation, argument: string): Promise<ContainerTarget> {
  const pod = await podOf(c, await namedObject(c, argument));
  const phase = textAt(pod, 'status.phase');
  if (phase !== 'Succeeded' && phase !== 'Failed') return { pod, container: containerOf(c, pod) };
  const doing = c.verb === 'attach' ? 'attach' : 'exec into';
  throw new KubectlError(
    `cannot ${doing} a container in a completed pod; current phase is ${phase}`,
  );
}

/** Returns the request for one message to a subresource that is a stream in Kubernetes. */
export function streamRequest(
  pod: KubeObject,
  subresource: string,
  message: Pick<KubeRequest, 'query' | 'body'>,
): KubeRequest {
  const path = apiPath(POD_KIND, pod.metadata?.namespace ?? '', pod.metadata?.name, subresource);
  return {
    method: 'POST',
    path,
    headers: { upgrade: 'websocket', connection: 'Upgrade' },
    ...message,
  };
}
