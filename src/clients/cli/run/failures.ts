import type { Json } from '../../kubectl/print/read.ts';
import { isTrue, numberAt, textAt } from '../../kubectl/print/read.ts';
import type { Cluster } from '../../library/api.ts';
import { containerStatuses } from './availability.ts';

const LOG_LINES = 5;

/** Returns whether a warning is about a step that its Pod has taken since. */
export function isOutdated(event: Json, objects: readonly Json[]): boolean {
  const pod = objects.find(
    (o) => textAt(o, 'metadata.uid') === textAt(event, 'involvedObject.uid'),
  );
  if (event['reason'] === 'FailedScheduling') return textAt(pod, 'spec.nodeName') !== '';
  const hasStarted = pod && containerStatuses(pod).some((c) => textAt(c, 'containerID') !== '');
  return event['reason'] === 'FailedMount' && hasStarted === true;
}

/** Returns the last lines of the first container among these objects that has ended with an error. */
export async function failureLog(
  cluster: Cluster,
  objects: readonly Json[],
): Promise<readonly string[]> {
  const hasFailed = (c: Json, state: string): boolean =>
    (numberAt(c, `${state}.terminated.exitCode`) ?? 0) !== 0;
  const [found] = objects.flatMap((pod) =>
    containerStatuses(pod)
      .filter((c) => hasFailed(c, 'state') || (hasFailed(c, 'lastState') && !isTrue(c, 'ready')))
      .map((c) => ({ pod, c })),
  );
  if (!found) return [];
  const { pod, c } = found;
  const query = `container=${textAt(c, 'name')}&tailLines=${LOG_LINES * 4}&previous=${!hasFailed(c, 'state')}`;
  const path = `/api/v1/namespaces/${textAt(pod, 'metadata.namespace')}/pods/${textAt(pod, 'metadata.name')}/log?${query}`;
  const { status, body } = await cluster.request({ path });
  const text = status === 200 && typeof body === 'string' ? body : '';
  return text
    .split('\n')
    .filter((line) => line.trim() !== '')
    .slice(-LOG_LINES);
}
