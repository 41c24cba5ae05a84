import { WATCHED } from '../../../clients/cli/view/resources.ts';
import { mergePatch } from '../../../engine/api/patch/mergePatch.ts';
import { rfc3339 } from '../../../engine/sim/rfc3339.ts';
import { EPOCH, SECOND } from '../../../engine/sim/time.ts';
import type { PodSocket } from '../../../worker/read/Internals.ts';
import type { Stored } from '../../../worker/read/ObjectSource.ts';
import type { ObservedCall } from '../../../worker/read/ObservedCall.ts';
import type { World } from './findProblems.ts';

/** Returns the timestamp of some seconds before the moment that is examined. */
export const ago = (seconds: number): string => rfc3339(EPOCH - seconds * SECOND);

/** Returns the patch that gives an object an age. Without it, an object is an hour old. */
export const aged = (seconds: number) => ({ metadata: { creationTimestamp: ago(seconds) } });

/** The patch for an object that is being deleted. */
export const DELETED = { metadata: { deletionTimestamp: ago(1) } };

/** Returns an object from `NAME` or `NAMESPACE/NAME` and merge patches. Its uid is `KIND/NAME`. */
export function object(kind: string, fullName: string, ...patches: readonly object[]): Stored {
  const { isGlobal, apiVersions } = WATCHED.find((watched) => watched.kind === kind)!;
  const [name, namespace = 'default'] = fullName.split('/').reverse();
  const uid = `${kind}/${fullName}`;
  const metadata = { name, ...(!isGlobal && { namespace }), uid, creationTimestamp: ago(3600) };
  return patches.reduce<unknown>((merged, patch) => mergePatch(merged, patch), {
    apiVersion: apiVersions[0],
    kind,
    metadata,
  }) as Stored;
}

/** Returns a Namespace with the label that the API server gives it. */
export const namespace = (name: string): Stored =>
  object('Namespace', name, { metadata: { labels: { 'kubernetes.io/metadata.name': name } } });

/** Returns the patch that gives an object one condition, after one that no rule asks for. */
export function condition(type: string, status: string, details: object = {}) {
  const unrelated = { type: 'Unrelated', status: 'True' };
  return { status: { conditions: [unrelated, { type, status, ...details }] } };
}

/** Returns an Event about `KIND/NAME`. */
export function event(about: string, reason: string, message = '', patch: object = {}): Stored {
  const times = { firstTimestamp: ago(600), lastTimestamp: ago(1) };
  const name = `${about}.${reason}.${message}`.replaceAll('/', '.');
  return object('Event', name, { involvedObject: { uid: about }, reason, message }, times, patch);
}

/** Returns a Service that selects `app=NAME`. Its ports are TCP; the default is port 80. */
export function service(fullName: string, ports: readonly object[] = [{}], spec: object = {}) {
  const usual = {
    type: 'ClusterIP',
    clusterIP: '10.96.0.20',
    selector: { app: fullName.split('/').at(-1) },
    ports: ports.map((port) => ({ protocol: 'TCP', port: 80, targetPort: 80, ...port })),
  };
  return object('Service', fullName, { spec: usual }, { spec });
}

/** Makes the cluster a real one, in which some kinds may not be read. */
export const real = (...hidden: readonly string[]): World => ({ hidden });

/** Opens a port in a Pod. By default it is nginx in the container `app` of `web-0`. */
export function listens(port: number, details: Partial<PodSocket & { pod: string }> = {}): World {
  const usual = { pod: 'web-0', container: 'app', program: 'nginx', loopback: false, isOpen: true };
  return { socket: { ...usual, port, ...details } };
}

/** Records a call of the Deployment `web`: a connection to a Service's port, or a host's lookup. */
export function observed(target: number | string, end: ObservedCall['end']): World {
  const destination =
    typeof target === 'number'
      ? { host: '10.96.0.20', ip: '10.96.0.20', port: target }
      : { host: target, ip: '', port: 0 };
  const caller = { pod: '', podUid: '', workload: '', workloadUid: 'Deployment/web' };
  const result = { end, name: '', endpoint: '', policies: [], first: 0, last: 0, latest: true };
  return { call: { ...caller, ...destination, ...result } };
}
