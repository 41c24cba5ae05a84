import type { Node } from '../../../engine/api/core/node/fields.ts';
import type { KubeObject } from '../../../engine/api/meta/ObjectMeta.ts';
import type {
  NodeMetrics,
  PodMetrics,
  ResourceUsage,
} from '../../../engine/api/metrics/ResourceMetrics.ts';
import { RESOURCE_METRICS } from '../../../engine/api/metrics/ResourceMetrics.ts';
import { milliValue, nanoValue, quantityValue } from '../../../engine/api/quantity.ts';
import type { Command, Invocation } from '../cli/Command.ts';
import type { FlagTable } from '../../../engine/kubectl/cli/flags.ts';
import { hasReason, KubectlError, usageError } from '../../../engine/kubectl/errors.ts';
import type { KubeRequest } from '../../../engine/kubectl/KubeRequest.ts';
import { listAt, numberAt, textAt } from '../print/read.ts';
import { TABLE_TABS, TabWriter } from '../../../engine/go/tabWriter.ts';
import { kindNamed } from '../resources/resourceTypes.ts';
import { listObjects } from '../resources/targets.ts';

const FLAGS: FlagTable = {
  selector: { type: 'string', short: 'l' },
  'no-headers': { type: 'bool' },
  'sort-by': { type: 'string' },
  'use-protocol-buffers': { type: 'bool', initial: 'true' },
};

/** Millicores and bytes. */
interface Amounts {
  readonly cpu: number;
  readonly memory: number;
}

function amountsOf(parts: readonly { readonly usage: ResourceUsage }[]): Amounts {
  return {
    cpu: Math.ceil(parts.reduce((sum, p) => sum + Number(nanoValue(p.usage['cpu'])), 0) / 1e6),
    memory: parts.reduce((sum, p) => sum + quantityValue(p.usage['memory']), 0),
  };
}

function cellsOf({ cpu, memory }: Amounts): readonly [string, string] {
  return [`${cpu}m`, `${Math.floor(memory / 1024 / 1024)}Mi`];
}

function sorted<T>(
  c: Invocation,
  items: readonly T[],
  amounts: (item: T) => Amounts,
): readonly T[] {
  const by = c.flags.text('sort-by') as keyof Amounts | '';
  if (by === '') return items;
  const keyed = items.map((item) => ({ item, amount: amounts(item)[by] }));
  return keyed.sort((a, b) => b.amount - a.amount).map(({ item }) => item);
}

type Rows = readonly (readonly string[])[];

/** Returns a function that prints rows, the first time below their head. */
function printer(c: Invocation, head: readonly string[]): (rows: Rows) => void {
  const writer = new TabWriter(TABLE_TABS);
  const write = (cells: readonly string[]): void => writer.write(`${cells.join('\t')}\t\n`);
  if (!c.flags.bool('no-headers')) write(head);
  return (rows) => {
    rows.forEach(write);
    c.env.out(writer.flush());
  };
}

/** Returns the named object of a collection, or the selected ones. */
async function fetchItems<T>(
  c: Invocation,
  collection: string,
  more: KubeRequest['query'] = {},
): Promise<readonly T[]> {
  const [name] = c.args;
  const path = name ? `${collection}/${encodeURIComponent(name)}` : collection;
  const query = { labelSelector: c.flags.text('selector'), ...more };
  const body = await c.client.ask({ method: 'GET', path, query } as KubeRequest);
  return name ? [body as T] : (body as { readonly items: readonly T[] }).items;
}

async function fetchMetrics<T>(
  c: Invocation,
  collection: string,
  fieldSelector = '',
): Promise<readonly T[]> {
  if (c.args.length > 1) throw usageError(c.verb, `${c.verb.slice(4)} [NAME | -l label]`);
  if (!['', 'cpu', 'memory'].includes(c.flags.text('sort-by'))) {
    throw new KubectlError('--sort-by accepts only cpu or memory');
  }
  if (c.args.length > 0 && (c.flags.text('selector') || fieldSelector)) {
    throw new KubectlError('only one of NAME or selector can be provided');
  }
  const unavailable = new KubectlError('Metrics API not available');
  const groups = listAt(await c.client.ask({ method: 'GET', path: '/apis' }), 'groups');
  if (!groups.some((group) => textAt(group, 'name') === 'metrics.k8s.io')) throw unavailable;
  return fetchItems<T>(c, RESOURCE_METRICS + collection, { fieldSelector }).catch(
    (error: unknown) => {
      throw hasReason(error, 'ServiceUnavailable') ? unavailable : error;
    },
  );
}

const nameOf = (object: KubeObject): string => object.metadata?.name ?? '';

/** `kubectl top node`. Models: kubectl pkg/cmd/top/top_node.go */
export const TOP_NODE: Command = {
  flags: { ...FLAGS, 'show-capacity': { type: 'bool' } },
  async run(c) {
    const metrics = await fetchMetrics<NodeMetrics>(c, '/nodes');
    if (metrics.length === 0) throw new KubectlError('metrics not available yet');
    const nodes = new Map(
      (await fetchItems<Node>(c, '/api/v1/nodes')).map((n) => [nameOf(n), n.status]),
    );
    const rows = sorted(c, metrics, (m) => amountsOf([m])).map((m) => {
      const size = nodes.get(nameOf(m))?.[
        c.flags.bool('show-capacity') ? 'capacity' : 'allocatable'
      ];
      const percent = (resource: string): string =>
        `${Math.floor((100 * milliValue(m.usage[resource])) / milliValue(size?.[resource]))}%`;
      const [cpu, memory] = cellsOf(amountsOf([m]));
      nodes.delete(nameOf(m));
      return [nameOf(m), cpu, percent('cpu'), memory, percent('memory')];
    });
    const columns = ['CPU(cores)', 'CPU(%)', 'MEMORY(bytes)', 'MEMORY(%)'];
    const unknown = [...nodes.keys()].map((name) => [name, ...columns.map(() => '<unknown>')]);
    printer(c, ['NAME', ...columns])([...rows, ...unknown]);
  },
};

function podRows(c: Invocation, pod: PodMetrics): readonly (readonly string[])[] {
  const names = [
    ...(c.flags.bool('all-namespaces') ? [pod.metadata?.namespace ?? ''] : []),
    nameOf(pod),
  ];
  if (!c.flags.bool('containers')) return [[...names, ...cellsOf(amountsOf(pod.containers))]];
  const byName = pod.containers.toSorted((a, b) => (a.name < b.name ? -1 : 1));
  return sorted(c, byName, (one) => amountsOf([one])).map((one) => [
    ...names,
    one.name,
    ...cellsOf(amountsOf([one])),
  ]);
}

/** The metrics API has no chunks, so above this many Pods `-A` reads one namespace at a time. */
const PODS_AT_ONCE = 5000;

async function* podMetrics(
  c: Invocation,
  collection: string,
  fields: string,
): AsyncGenerator<readonly PodMetrics[], void, void> {
  const isAll = collection === '/pods' && c.args.length === 0;
  const first =
    isAll && (await c.client.send({ method: 'GET', path: '/api/v1/pods', query: { limit: '1' } }));
  if ((numberAt(first, 'body.metadata.remainingItemCount') ?? 0) < PODS_AT_ONCE)
    return yield await fetchMetrics(c, collection, fields);
  for (const namespace of await listObjects(c, kindNamed('namespaces'), '', {})) {
    yield await fetchMetrics(c, `/namespaces/${nameOf(namespace)}/pods`, fields);
    await c.env.drained?.();
  }
}

/** `kubectl top pod`. Models: kubectl pkg/cmd/top/top_pod.go */
export const TOP_POD: Command = {
  flags: {
    ...FLAGS,
    'all-namespaces': { type: 'bool', short: 'A' },
    'field-selector': { type: 'string' },
    containers: { type: 'bool' },
    sum: { type: 'bool' },
  },
  async run(c) {
    const everywhere = c.flags.bool('all-namespaces');
    const collection = everywhere ? '/pods' : `/namespaces/${c.namespace}/pods`;
    const fields = c.flags.text('field-selector');
    const names = [
      ...(everywhere ? ['NAMESPACE'] : []),
      ...(c.flags.bool('containers') ? ['POD'] : []),
      'NAME',
    ];
    const print = printer(c, [...names, 'CPU(cores)', 'MEMORY(bytes)']);
    const needsAll = c.flags.has('sort-by') || c.flags.bool('sum');
    let [metrics, count] = [[] as PodMetrics[], 0];
    for await (const part of podMetrics(c, collection, fields)) {
      count += part.length;
      if (needsAll) metrics = metrics.concat(part);
      else if (part.length > 0) print(part.flatMap((m) => podRows(c, m)));
    }
    if (count === 0) {
      const pods = await fetchItems(c, `/api/v1${collection}`, {
        fieldSelector: fields,
        limit: '1',
      });
      if (pods.length > 0) throw new KubectlError('metrics not available yet');
      c.env.err(`No resources found${everywhere ? '' : ` in ${c.namespace} namespace.`}\n`);
      return;
    }
    const rows = sorted(c, metrics, (m) => amountsOf(m.containers)).flatMap((m) => podRows(c, m));
    if (c.flags.bool('sum')) {
      const blank = names.map(() => '');
      const sum = cellsOf(amountsOf(metrics.flatMap((m) => m.containers)));
      rows.push([...blank, '________', '________'], [...blank, ...sum]);
    }
    if (needsAll) print(rows);
  },
};
