import { stringify } from 'yaml';
import type { TimeStep } from './TimeExample.ts';

const SERVICE_IP = '10.96.0.80';

/** Applies objects as one YAML file. */
export function apply(...objects: readonly object[]): TimeStep {
  const texts = objects.map((each) => stringify(each, { aliasDuplicateObjects: false }));
  return { apply: texts.join('---\n') };
}

/** Returns an object of any kind with these top-level fields. */
export function manifest(apiVersion: string, kind: string, name: string, fields: object): object {
  return { apiVersion, kind, metadata: { name }, ...fields };
}

/** Returns the spec of a workload whose Pods have the label `app=web` and the container `web`. */
export function webSpec(replicas: number, container: object = {}, pod: object = {}): object {
  const labels = { app: 'web' };
  const ports = [{ containerPort: 80 }];
  const containers = [{ name: 'web', image: 'nginx:1.27', ports, ...container }];
  const template = { metadata: { labels }, spec: { ...pod, containers } };
  return { replicas, selector: { matchLabels: labels }, template };
}

/** Returns the Deployment `web`, with further fields of its container and of its Pod spec. */
export function web(replicas: number, container: object = {}, pod: object = {}): object {
  return manifest('apps/v1', 'Deployment', 'web', { spec: webSpec(replicas, container, pod) });
}

/** Returns a container that runs a shell script. */
export function script(name: string, text: string): object {
  return { name, image: 'busybox:1.36', command: ['sh', '-c', text] };
}

/** The Service `web`, and the Pod `client`, which stays clear of the workers that examples stop. */
export const SERVICE_AND_CLIENT: readonly object[] = [
  manifest('v1', 'Service', 'web', {
    spec: { clusterIP: SERVICE_IP, selector: { app: 'web' }, ports: [{ port: 80 }] },
  }),
  manifest('v1', 'Pod', 'client', {
    spec: { nodeName: 'worker-1', containers: [script('client', 'sleep 86400')] },
  }),
];

/** Makes `client` send requests to the Service `web` until `stopLoad`. */
export function load(
  perSecond: number,
  options: { readonly keepAlive?: boolean; readonly connections?: number } = {},
): TimeStep {
  const command = ['curl', `http://${SERVICE_IP}/`];
  return { command: { do: 'load', command, pod: 'default/client', perSecond, ...options } };
}

/** Describes what an image does, as `image set` would. */
export function described(image: string, description: string): TimeStep {
  return { command: { do: 'describeImage', image, description } };
}
