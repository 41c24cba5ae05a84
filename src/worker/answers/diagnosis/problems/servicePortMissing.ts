import type { FieldEdit } from '../../../../protocol/problems.ts';
import { breaksCalls, isJudged, namedCalls } from '../calls.ts';
import type { Action, Rule } from '../Rule.ts';
import type { ServiceSubject } from '../ServiceSubject.ts';
import { only } from '../similarName.ts';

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
        !(isObserved || (named.port > 0 && isJudged(w, named)))
      )
        return [];
      const isSecret = named.holder.startsWith('Secret/');
      const called = isSecret
        ? { en: `${service.name} on another port`, ko: `${service.name}의 다른 포트` }
        : { en: `${service.name}:${port}`, ko: `${service.name}:${port}` };
      const says = {
        en: `**${w.name} calls ${called.en},** but the Service exposes only ${offered.join(', ')}.`,
        ko: `**${w.name}[은/는] ${called.ko}[을/를] 호출하지만** Service의 포트는 ${offered.join(', ')}입니다.`,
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
        action: isSecret ? undefined : addPort(service, port),
        ...breaksCalls(w, isObserved),
      };
    }),
};
