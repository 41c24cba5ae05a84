import type { TraceRowView } from '../../../../protocol/rows.ts';

/** When the rules of each node led to a Pod, counted from the moment at which it was ready. */
export interface Programmed {
  /** `default/web-0` */
  readonly pod: string;
  readonly nodes: readonly { readonly node: string; readonly us: number }[];
}

const READY = /\/namespaces\/([^/]+)\/pods\/([^/]+)\/status$/;

/**
 * Returns the newest Pod whose readiness made kube-proxies write rules, out of the rows of users'
 * chains.
 */
export function programmed(rows: readonly TraceRowView[]): Programmed | undefined {
  for (let i = rows.length - 1; i >= 0; i--) {
    const row = rows[i]!;
    const [, namespace, name] = READY.exec(row.object) ?? [];
    if (row.kind !== 'request' || name === undefined || !row.note.endsWith(', ready')) continue;
    const first = new Map<string, number>();
    for (const r of rows) {
      const node = r.from.replace(/\/.*/, '');
      const follows = r.verb === 'SyncProxyRules' && r.root === row.root && r.at > row.at;
      if (follows && !first.has(node)) first.set(node, r.at - row.at);
    }
    if (first.size === 0) continue;
    const nodes = [...first].map(([node, us]) => ({ node, us }));
    return { pod: `${namespace}/${name}`, nodes: nodes.sort((a, b) => (a.node < b.node ? -1 : 1)) };
  }
  return undefined;
}

/** The question for the rows that `programmed` reads. */
export const PROGRAMMING = { ask: 'trace', kinds: ['request', 'work'] } as const;
