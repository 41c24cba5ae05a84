import type { AppCall, Application, AppWorkload } from '../../protocol/application.ts';

/** Returns the identity of an object in the Namespace `shop`. */
export const named = (kind: string, name: string) => ({
  key: `${kind}/shop/${name}`,
  uid: kind + name,
  name,
});

/** Returns a healthy Deployment with a Pod for each name suffix. */
export function workload(name: string, ends: readonly string[] = ['a', 'b']): AppWorkload {
  const state = { node: 'worker-1', status: 'Running', class: 'good', restarts: 0 } as const;
  const rest = { sockets: [{ port: 80, loopback: false }], version: '', updated: true, claims: [] };
  return {
    ...named('Deployment', name),
    kind: 'Deployment',
    image: 'nginx',
    labels: [`app=${name}`],
    schedule: '',
    wanted: ends.length,
    ready: ends.length,
    pods: ends.map((end) => ({ ...named('Pod', `${name}-${end}`), ...state, ...rest })),
    uses: [{ object: 'Secret/shop/keys', how: 'env', path: '', optional: false }],
  };
}

/** Each workload has a Service of its name, and an Ingress leads to `web`. */
export function shop(
  workloads: readonly AppWorkload[],
  calls: readonly AppCall[],
  target = 80,
): Application {
  const services = workloads.map((w) => ({
    ...named('Service', w.name),
    type: 'ClusterIP' as const,
    ports: [{ port: 80, targetPort: `${target}`, protocol: 'TCP', nodePort: 0 }],
    endpoints: w.pods.map((p) => ({ pod: p.key, ready: p.class === 'good', ports: [target] })),
    selector: w.labels,
    workloads: [w.key],
    elsewhere: [],
    outside: [],
  }));
  const routes = [{ host: 'shop.test', path: '/', service: 'Service/shop/web', port: '80' }];
  const ns = {
    name: 'shop',
    system: false,
    complete: true,
    names: [],
    services,
    workloads,
    totals: { workloads: workloads.length, pods: 0, ready: 0 },
    entrances: [{ ...named('Ingress', 'shop'), routes, controller: 'nginx' }],
    shelf: [{ ...named('Secret', 'keys'), kind: 'Secret', keys: ['TOKEN'], size: '', phase: '' }],
  };
  return { namespaces: [ns], calls };
}
