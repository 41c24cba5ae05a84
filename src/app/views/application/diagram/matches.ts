import type { Application } from '../../../../protocol/application.ts';

/** Returns the keys of the objects whose name, label or selector contains the query. */
export function matchesOf({ namespaces }: Application, query: string): string[] {
  const wanted = query.trim().toLowerCase();
  if (wanted === '') return [];
  const has = (...texts: readonly string[]): boolean =>
    texts.some((text) => text.toLowerCase().includes(wanted));
  return namespaces.flatMap((ns) =>
    [
      ...ns.workloads.filter((w) => has(w.name, ...w.labels, ...w.pods.map((pod) => pod.name))),
      ...ns.services.filter((s) => has(s.name, ...s.selector)),
      ...[...ns.entrances, ...ns.shelf].filter((o) => has(o.name)),
      ...[...(ns.gatewayApi?.gateways ?? []), ...(ns.gatewayApi?.grants ?? [])].filter((o) =>
        has(o.name),
      ),
      ...(ns.gatewayApi?.routes ?? []).filter((r) => has(r.name, ...r.hostnames)),
      ...(!ns.complete && has(ns.name, ...ns.names) ? [{ key: `Namespace/${ns.name}` }] : []),
    ].map((o) => o.key),
  );
}
