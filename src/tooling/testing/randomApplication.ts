import type {
  AppCall,
  AppGate,
  Application,
  AppNamespace,
  AppPod,
  AppService,
  AppWorkload,
} from '../../protocol/application.ts';

const WORDS = 'api web db cache orders mailer wordpress-mysql kube-prometheus-stack-operator'.split(
  ' ',
);
const KINDS = 'Deployment Deployment Deployment StatefulSet DaemonSet Job CronJob Pod'.split(' ');
const TYPES = ['ClusterIP', 'ClusterIP', 'Headless', 'NodePort', 'LoadBalancer'] as const;
const STATES = [
  ['good', 'Running'],
  ['waiting', 'Running'],
  ['progress', 'ContainerCreating'],
  ['failed', 'CrashLoopBackOff'],
  ['failed', 'Init:CreateContainerConfigError'],
  ['leaving', 'Terminating'],
] as const;

/** Makes the facts of an application with long names and every kind of wire. */
class RandomApplication {
  private state: number;
  private serial = 0;

  constructor(seed: number) {
    this.state = seed * 7919 + 1;
  }

  below(n: number): number {
    this.state = (this.state * 48_271) % 2_147_483_647;
    return this.state % n;
  }

  pick<T>(items: readonly T[]): T {
    return items[this.below(items.length)]!;
  }

  some<T>(most: number, make: (i: number) => T): T[] {
    return Array.from({ length: this.below(most + 1) }, (_, i) => make(i));
  }

  named(kind: string, ns: string, name = `${this.pick(WORDS)}-${this.serial++}`) {
    return { key: `${kind}/${ns}/${name}`, uid: `${kind} ${ns} ${name}`, name };
  }

  gate(ns: string): AppGate {
    const peers = this.some(2, () => ({ workloads: [], text: `app=${this.pick(WORDS)}` }));
    const rules = this.some(2, () => ({ peers, ports: ['8080'] }));
    return { policies: [this.named('NetworkPolicy', ns)], rules };
  }

  pod(ns: string, name: string, version: string): AppPod {
    const [state, status] = this.below(4) > 0 ? STATES[0] : this.pick(STATES);
    const sockets = status === 'Running' ? [{ port: 8080, loopback: this.below(20) === 0 }] : [];
    const facts = { node: 'worker-12', restarts: 0, updated: this.below(2) === 0, claims: [] };
    return { ...this.named('Pod', ns, name), ...facts, class: state, status, sockets, version };
  }

  workload(ns: string, shelf: readonly string[]): AppWorkload {
    const kind = this.pick(KINDS);
    const own = this.named(kind, ns);
    const version = kind === 'Deployment' && this.below(6) === 0 ? '1.27-alpine' : '';
    const end = (i: number): string => (kind === 'StatefulSet' ? `${i}` : `x${1000 + i}`);
    const pods =
      kind === 'Pod'
        ? [this.pod(ns, own.name, '')]
        : this.some(this.pick([2, 3, 3, 9, 90]), (i) =>
            this.pod(ns, `${own.name}-${end(i)}`, version),
          );
    const use = () =>
      ({
        object: this.pick(shelf),
        how: 'files',
        path: '/etc/nginx/conf.d',
        optional: false,
      }) as const;
    const gauge = { min: 1, max: 10, metric: 'CPU', current: '12%', target: '50%', ratio: 0.24 };
    return {
      ...own,
      ...(kind === 'Deployment' &&
        this.below(5) === 0 && {
          gauge: { ...this.named('HorizontalPodAutoscaler', ns), ...gauge },
        }),
      ...(this.below(5) === 0 && { ingress: this.gate(ns) }),
      ...(this.below(8) === 0 && { egress: this.gate(ns) }),
      kind,
      image: `registry.example.com/${this.pick(WORDS)}:1.27`,
      labels: [`app=${own.name}`],
      wanted: pods.length,
      ready: pods.filter((pod) => pod.class === 'good').length,
      schedule: kind === 'CronJob' ? '*/5 * * * *' : '',
      uses: this.some(2, use),
      pods,
    };
  }

  service(ns: string, workloads: readonly AppWorkload[]): AppService {
    const type = this.pick(TYPES);
    const port = { port: 80, targetPort: '8080', protocol: 'TCP', nodePort: 30_080 };
    const ports = [this.below(9) === 0 ? 9090 : 8080];
    return {
      ...this.named('Service', ns),
      type,
      ports: [port, ...this.some(1, () => ({ ...port, port: 9090, targetPort: 'metrics' }))],
      selector: workloads[0]?.labels ?? [],
      workloads: workloads.map((w) => w.key),
      endpoints: workloads.flatMap((w) =>
        w.pods.map((p) => ({ pod: p.key, ready: p.class === 'good', ports })),
      ),
      elsewhere: workloads.length === 0 ? this.some(1, () => 'db.eu-west-1.example.com') : [],
      outside: type === 'NodePort' ? ['10.0.0.11:30080'] : [],
    };
  }

  namespace(name: string, count: number): AppNamespace {
    const item = (kind: string) => ({
      ...this.named(kind, name),
      kind,
      keys: ['LOG_LEVEL'],
      size: '',
      phase: '',
    });
    const shelf = this.some(4, () => item(this.pick(['ConfigMap', 'Secret'])));
    const usable = [...shelf.map((i) => i.key), `Secret/${name}/missing`];
    const workloads = Array.from({ length: count }, () => this.workload(name, usable));
    const selections = workloads.flatMap((w) => {
      const other = this.pick(workloads);
      return this.pick([
        [],
        [[w]],
        [[w]],
        [[w]],
        [[w]],
        [[w], [w]],
        [[w], []],
        [[...new Set([w, other])]],
      ]);
    });
    const services = selections.map((selected) => this.service(name, selected));
    const backends = [...services.map((s) => s.key), `Service/${name}/missing`];
    const route = (i: number) => ({
      host: 'shop.example.com',
      path: `/v${i}`,
      service: this.pick(backends),
      port: '80',
    });
    const entrances = this.some(2, () => ({
      ...this.named('Ingress', name),
      routes: this.some(3, route),
      controller: 'ingress-nginx',
    }));
    const pods = workloads.flatMap((w) => w.pods).length;
    const totals = { workloads: count, pods, ready: pods };
    const names = workloads.map((w) => w.name);
    return {
      name,
      system: false,
      complete: true,
      totals,
      names,
      entrances,
      services,
      workloads,
      shelf,
    };
  }
}

/** Returns made-up facts with so many workloads in each Namespace. The same seed gives the same facts. */
export function randomApplication(seed: number, counts: readonly number[]): Application {
  const random = new RandomApplication(seed);
  const namespaces = counts.map((count, i) => random.namespace(`team-${i}`, count));
  const all = namespaces.flatMap((ns) => ns.services);
  const calls = new Map<string, AppCall>();
  for (const ns of namespaces) {
    for (const { key: from } of ns.services.length > 0 ? ns.workloads : []) {
      for (const { key: service } of random.some(2, () =>
        random.pick(random.below(6) > 0 ? ns.services : all),
      )) {
        const first = random.below(3) * (calls.size + 1);
        calls.set(from + service, {
          from,
          service,
          namedIn: first ? '' : 'BACKEND_URL',
          first,
          last: first,
        });
      }
    }
  }
  const loose = namespaces.flatMap(({ name, workloads, services }) =>
    workloads.slice(0, seed % 3).map(({ key: from }, i): AppCall => {
      const meant = services.at(-1 - i)?.key ?? '';
      const missing = { isCalled: i === 0, meant: i === 0 ? meant : '' };
      return {
        from,
        service: `Service/${name}/host-${i}`,
        namedIn: 'DB_HOST',
        first: 0,
        last: 0,
        missing,
      };
    }),
  );
  return { namespaces, calls: [...calls.values(), ...loose] };
}
