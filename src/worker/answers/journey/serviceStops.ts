import { EBPF_TABLE } from '../../../engine/network/ebpf/Lookup.ts';
import type { Service } from '../../../engine/api/core/service/fields.ts';
import type { Stop, StopCode } from '../../../protocol/journey.ts';
import type { FieldPath } from '../../../protocol/problems.ts';
import type { ServiceAddressKind } from '../../../protocol/requestPath.ts';
import type { Connection } from '../../simulated/connections.ts';
import { metDrainingServer } from '../../simulated/metDrainingServer.ts';
import { synOf } from '../path/requestPaths.ts';
import { isHeadless } from '../path/pathSetting.ts';
import type { Call } from './calls.ts';
import type { Parties, Server } from './Parties.ts';
import { keyOfKind } from './Parties.ts';

const PICKS: Readonly<Record<ServiceAddressKind, StopCode>> = {
  ClusterIP: 'service.picks',
  ExternalIP: 'service.picks',
  NodePort: 'service.nodePort',
  LoadBalancer: 'service.balancer',
  Headless: 'service.headless',
};

function stopAt(service: Service, code: StopCode, path: FieldPath, more: Stop['params']): Stop {
  const at = keyOfKind('Service', service);
  const params = { name: service.metadata?.name ?? '', ...more };
  return { code, at, params, field: { object: at, path: ['spec', ...path] } };
}

/** Returns the stop at a Service of the type ExternalName. */
export function externalNameStop(service: Service): Stop {
  const target = service.spec?.externalName ?? '';
  return stopAt(service, 'service.alias', ['externalName'], { target });
}

/** Returns the stop at a Service of the type ExternalName, if a client looked one up. */
export function aliasStop(parties: Parties, { lookups, connection }: Call): Stop | undefined {
  const services = lookups.map((l) => parties.serviceNamed(l.name));
  const alias = services.find((s) => s?.spec?.type === 'ExternalName');
  if (!alias) return undefined;
  const stop = externalNameStop(alias);
  return connection ? stop : { ...stop, code: 'service.aliasOutside', last: true };
}

/** Returns the stop at a headless Service, if DNS gave a client the addresses of its Pods. */
export function headlessStop(parties: Parties, call: Call, server: Server): Stop | undefined {
  const names = call.lookups.flatMap((l) => [l.name, ...l.records.map((r) => r.name)]);
  const service = names.map((n) => parties.serviceNamed(n)).find((s) => s && isHeadless(s));
  return service && stopAt(service, 'service.headless', ['clusterIP'], { pod: server.name });
}

/** A Service's stop, and the field that chose the Pod's port. */
interface Translation {
  readonly stop: Stop;
  readonly targetPort?: NonNullable<Stop['field']>;
}

/** Returns what a Service did with a connection to one of its addresses. `server` is the Pod that it chose. */
export function translationOf(
  parties: Parties,
  connection: Connection,
  server: Server | undefined,
): Translation | undefined {
  const { sent } = connection;
  const found = parties.serviceAt(sent, server !== undefined);
  if (!found) return undefined;
  const { service, by } = found;
  const ports = service.spec?.ports ?? [];
  const i = ports.findIndex(
    (p) => (by === 'NodePort' ? p.nodePort : p.port) === sent.dport && p.protocol !== 'UDP',
  );
  const count = parties.directory.endpoints(service, ports[i]?.name ?? '').size;
  const offered = ports.map((p) => p.port).join(', ');
  const params = { port: sent.dport, offered, count: Math.max(1, count), pod: server?.name ?? '' };
  const failure = (code: StopCode, field: string): Translation => ({
    stop: { ...stopAt(service, code, [field], params), last: true },
  });
  if (i < 0) return failure('service.noPort', 'ports');
  if (server) {
    const isEbpf = synOf(connection).hops.some(({ rules }) => rules[0]?.table === EBPF_TABLE);
    const stop = stopAt(service, PICKS[by], by === 'NodePort' ? ['ports', i] : ['selector'], {
      ...params,
      picker: isEbpf ? 'ebpf' : 'rules',
    });
    return { stop, targetPort: { object: stop.at, path: ['spec', 'ports', i, 'targetPort'] } };
  }
  if (count === 0) return failure('service.empty', 'selector');
  if (metDrainingServer(synOf(connection))) return failure('service.draining', 'selector');
  const policy = by === 'ClusterIP' ? 'internalTrafficPolicy' : 'externalTrafficPolicy';
  if (service.spec?.[policy] === 'Local') return failure('service.notLocal', policy);
  return failure('service.noRules', 'ports');
}
