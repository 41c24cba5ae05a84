import type { AppCall, Application, AppNamespace } from '../../protocol/application.ts';
import { shop, workload } from './shopApplication.ts';

const NAMES =
  `web api cart auth search catalog orders payment shipping email reviews ratings stock billing
  gateway worker queue cache redis postgres mongo kafka media profile notifier`.split(/\s+/);

interface Wishes {
  /** The most workloads in a chain of calls. */
  readonly depth?: number;
  readonly namespaces?: number;
  /** One workload is called by nearly all, and one call closes a cycle. */
  readonly isTangled?: boolean;
}

function inNamespace<T>(objects: T, name: string): T {
  return JSON.parse(JSON.stringify(objects).replaceAll('/shop/', `/${name}/`)) as T;
}

/** Returns a healthy application with ordinary names, whose calls lead from layer to layer. The same seed gives the same one. */
export function layeredApplication(seed: number, count: number, wishes: Wishes = {}): Application {
  const { depth = 6, namespaces = 1, isTangled = false } = wishes;
  let state = seed * 7919 + 1;
  const below = (n: number): number => (state = (state * 48_271) % 2_147_483_647) % n;
  const all = Array.from({ length: count }, (_, i) => ({
    name: NAMES[i % NAMES.length]! + (i < NAMES.length ? '' : `-${Math.floor(i / NAMES.length)}`),
    layer: i < depth ? i : below(depth),
    namespace:
      i === 0 || namespaces === 1
        ? 'shop'
        : ['shop', `team-${i % (namespaces - 1)}`][Math.sign(below(namespaces))]!,
  }));
  type One = (typeof all)[number];
  const call = (from: One, to: One): AppCall => {
    const first = below(2);
    const ends = {
      from: `Deployment/${from.namespace}/${from.name}`,
      service: `Service/${to.namespace}/${to.name}`,
    };
    return { ...ends, namedIn: first ? '' : 'BACKEND_URL', first, last: first };
  };
  const calls = all.flatMap((to, i) => {
    const above = all.filter(({ layer }) => layer === to.layer - 1);
    const earlier = all.filter(({ layer }) => layer < to.layer);
    if (!above[0] || (i >= depth && below(6) === 0)) return [];
    const callers = [
      above[i < depth ? 0 : below(above.length)]!,
      ...(below(3) === 0 ? [earlier[below(earlier.length)]!] : []),
    ];
    return [...new Set(callers)].map((from) => call(from, to));
  });
  if (isTangled && count > 2) {
    const hub = all.at(-1)!;
    calls.push(call(all[2]!, all[0]!), ...all.slice(0, -1).map((from) => call(from, hub)));
  }
  const spaces = [...new Set(all.map(({ namespace }) => namespace))].map((name): AppNamespace => {
    const own = all.flatMap((one) => (one.namespace === name ? workload(one.name) : []));
    const ns = inNamespace(shop(own, []).namespaces[0]!, name);
    return { ...ns, name, entrances: name === 'shop' ? ns.entrances : [] };
  });
  return { namespaces: spaces, calls };
}
