import { stringify } from 'yaml';
import type { Prng } from '../../../engine/sim/Prng.ts';

/** The names of the applications, which also name their Services. */
export const APPLICATIONS = ['web', 'shop'];

/** The host under which the Ingress of an application serves it. */
export const hostOf = (name: string): string => `${name}.example.com`;

const SERVICES = [
  {},
  { sessionAffinity: 'ClientIP' },
  { type: 'NodePort' },
  { type: 'NodePort', externalTrafficPolicy: 'Local' },
  { type: 'LoadBalancer' },
];

/** Returns one of a list's items. */
export function pick<Item>(prng: Prng, items: readonly Item[]): Item {
  return items[prng.int(items.length)]!;
}

/** Returns a Deployment with its Service and its Ingress. */
export function application(prng: Prng, name: string): string {
  const [metadata, labels] = [{ name }, { app: name }];
  const containers = [{ name, image: pick(prng, ['nginx:1.27', 'traefik/whoami:v1.11']) }];
  const template = { metadata: { labels }, spec: { containers } };
  const backend = { service: { name, port: { number: 80 } } };
  const http = { paths: [{ path: '/', pathType: 'Prefix', backend }] };
  return [
    {
      apiVersion: 'apps/v1',
      kind: 'Deployment',
      metadata,
      spec: { replicas: 2 + prng.int(3), selector: { matchLabels: labels }, template },
    },
    {
      apiVersion: 'v1',
      kind: 'Service',
      metadata,
      spec: { selector: labels, ports: [{ port: 80 }], ...pick(prng, SERVICES) },
    },
    {
      apiVersion: 'networking.k8s.io/v1',
      kind: 'Ingress',
      metadata,
      spec: { ingressClassName: 'nginx', rules: [{ host: hostOf(name), http }] },
    },
  ]
    .map((object) => stringify(object, { aliasDuplicateObjects: false }))
    .join('---\n');
}

/** Returns a Pod that may fit on no node, or only on one that it does not select. */
export function demandingPod(prng: Prng): string {
  const name = `large-${prng.int(4)}`;
  const requests = pick(prng, [
    { cpu: String(1 + prng.int(9)) },
    { memory: `${2 + prng.int(16)}Gi` },
  ]);
  const nodeSelector = pick(prng, [
    undefined,
    { 'kubernetes.io/hostname': `worker-${1 + prng.int(4)}` },
    { 'kubernetes.io/hostname': 'worker-1' },
    { disk: 'ssd' },
  ]);
  const containers = [{ name, image: 'nginx:1.27', resources: { requests } }];
  return stringify({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name },
    spec: { nodeSelector, containers },
  });
}
