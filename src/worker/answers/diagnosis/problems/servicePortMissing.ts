import type { FieldEdit } from '../../../../protocol/problems.ts';
import type { NamedHost } from '../../application/namedHosts.ts';
import { podTexts } from '../../application/podTexts.ts';
import { breaksCalls, namedCalls } from '../calls.ts';
import type { Action, Rule } from '../Rule.ts';
import type { ServiceSubject } from '../ServiceSubject.ts';
import { only } from '../similarName.ts';
import type { WorkloadSubject } from '../WorkloadSubject.ts';

/** Returns a fix for a Service with one port. With two ports, each needs a name. */
function addPort({ key, spec }: ServiceSubject, port: number): Action | undefined {
  const old = only(spec.ports ?? []);
  if (old?.protocol !== 'TCP' || !spec.selector) return undefined;
  const value = { name: `port-${port}`, port, targetPort: old.targetPort };
  const naming: FieldEdit = {
    op: 'set',
    path: ['spec', 'ports', 0, 'name'],
    value: `port-${old.port}`,
  };
  const edits: FieldEdit[] = [
    ...(old.name ? [] : [naming]),
    { op: 'append', path: ['spec', 'ports'], value },
  ];
  return {
    button: { en: `Add port ${port}`, ko: `${port} 포트 추가하기` },
    remedy: { do: 'edit', object: key, edits },
  };
}

/** Returns whether a port that a workload names is certain without an observed call. */
function isSure(w: WorkloadSubject, named: NamedHost, service: ServiceSubject): boolean {
  // A small number may be the tag of an image: `postgres:16`.
  if (named.port < 80 || named.how === 'args' || named.holder.startsWith('Secret/')) return false;
  if (service.workloads.some(({ key }) => key === w.key)) return false;
  const offered = new Set(service.spec.ports?.map(({ port }) => String(port)));
  // The port of a scheme may be replaced by a variable of its own.
  return !podTexts(w.evidence, w.namespace, w.spec).some(({ text }) => offered.has(text));
}

export const servicePortMissing: Rule<'workload'> = {
  id: 'service-port-missing',
  of: 'workload',
  find: (w) =>
    namedCalls(w).flatMap(({ named, service, observed }) => {
      const offered = (service.spec.ports ?? []).map((p) => p.port);
      const failed = observed.filter((call) => !offered.includes(call.port));
      const port = named.port || (named.how === 'args' ? 0 : (failed[0]?.port ?? 0));
      const isObserved = failed.some((call) => call.port === port);
      if (
        !service.isProxied ||
        offered.includes(port) ||
        !(isObserved || isSure(w, named, service))
      )
        return [];
      const says = {
        en: `**${w.name} calls ${service.name}:${port},** but the Service offers ${offered.join(', ')}.`,
        ko: `**${w.name}[은/는] ${service.name}:${port}[을/를] 호출하지만** Service의 포트는 ${offered.join(', ')}입니다.`,
      };
      const place = {
        object: service.key,
        field: ['spec', 'ports'],
        at: service.key,
        other: w.key,
      };
      const identity = `${service.key} ${port}`;
      return {
        ...place,
        identity,
        says,
        pods: w.pods,
        action: addPort(service, port),
        ...breaksCalls(w, isObserved),
      };
    }),
};
