import type { FieldPath, ObjectField, Worded } from '../../../../protocol/problems.ts';
import { MYSQL_X_PORT } from '../../../../engine/runtime/calls/protocols.ts';
import { setField } from '../actions.ts';
import type { Fault, Rule } from '../Rule.ts';
import { only } from '../similarName.ts';
import type { Listener } from '../targetPorts.ts';
import {
  declaredInstead,
  declaredPorts,
  listenersOf,
  numberIn,
  ONE_IS_WRONG,
  setTarget,
  targetPorts,
  withUnknownPorts,
} from '../targetPorts.ts';
import { mayOpen } from '../requests/isRefusing.ts';
import { podTexts } from '../../../../engine/runtime/calls/podTexts.ts';
import { unreadConfig } from '../requests/unreadConfig.ts';
import { followedBy } from '../wording.ts';
import type { ServiceSubject } from '../ServiceSubject.ts';
import { LAST_APPLIED } from '../../../../engine/api/meta/lastApplied.ts';

const DEFAULTED = {
  en: '`targetPort` defaults to `port`.',
  ko: '`targetPort`를 생략하면 `port`와 같은 값이 됩니다.',
};

function insteadOf({ workload, sockets }: Listener, meant: number | undefined): Worded {
  const first = sockets.find((s) => s.port === meant) ?? sockets[0];
  if (!first) {
    return {
      en: `${workload.name} is not listening on any port`,
      ko: `${workload.name}[은/는] 리슨하는 포트가 없습니다`,
    };
  }
  const ports = sockets
    .filter((s) => s.container === first.container)
    .map((s) => s.port)
    .join(', ');
  return {
    en: `${first.container} listens on ${ports}`,
    ko: `${first.container}[은/는] ${ports}에서 리슨합니다`,
  };
}

/** A named target port has its number from the container. That is wrong if the open port has no name. */
function wrongNumber({ workload: w, pod }: Listener, name: string, meant: number) {
  if (declaredPorts(pod.spec).some((p) => p.containerPort === meant)) return undefined;
  const [field] = w.containers.flatMap(({ container, field: at }) => {
    const i = container.ports?.findIndex((p) => p.name === name) ?? -1;
    return i < 0 ? [] : [[...at, 'ports', i, 'containerPort']];
  });
  const button = {
    en: `Set containerPort to ${meant}`,
    ko: `containerPort ${meant}[으로/로] 바꾸기`,
  };
  const action = field && w.replacesPods ? setField(button, w.key, field, meant) : undefined;
  return field && { object: w.key, field, action };
}

/** Returns the other lines that could be changed: the `port` to which `targetPort` defaults, and the settings of the open ports. */
function otherEnds(
  { key, spec }: ServiceSubject,
  field: FieldPath,
  { workload: w, sockets }: Listener,
): readonly ObjectField[] {
  const { port, targetPort } = spec.ports![field[2] as number]!;
  const settings = podTexts(w.evidence, w.namespace, w.spec)
    .filter(({ container, text }) =>
      sockets.some((s) => s.container === container && text.split(/\D+/).includes(String(s.port))),
    )
    .map(({ holder, field: at }) => ({
      object: holder || w.key,
      field: holder ? at : [...w.field, ...at],
    }));
  return [
    ...(port === targetPort ? [{ object: key, field: [...field.slice(0, -1), 'port'] }] : []),
    ...settings,
  ];
}

/** The Service is right if a configuration that nginx has missed has its port. */
function withUnreadConfig(fault: Fault, listener: Listener, port: number): Fault | undefined {
  const unread = unreadConfig(listener, port);
  if (!unread) return undefined;
  const { hint, ...place } = unread;
  return {
    ...fault,
    ...place,
    says: followedBy(fault.says, hint),
    action: undefined,
    counterparts: [],
  };
}

export const targetPortClosed: Rule<'service'> = {
  id: 'target-port-closed',
  of: 'service',
  find(service) {
    const targets = targetPorts(service);
    const listeners = targets.length > 0 ? listenersOf(service) : [];
    const [first] = listeners;
    if (!first) return [];
    const isUsed = ({ pod }: Listener, port: number) =>
      targets.some((t) => numberIn(pod, t.target) === port);
    return targets.flatMap(({ target, field }) => {
      const isClosed = listeners.every((l) => {
        const port = numberIn(l.pod, target);
        if (port === undefined || l.sockets.some((s) => s.port === port)) return false;
        if (unreadConfig(l, port)) return true;
        return !mayOpen(
          l,
          port,
          l.sockets.some((s) => isUsed(l, s.port)),
        );
      });
      if (!isClosed) return [];
      const port = numberIn(first.pod, target)!;
      const free = listeners.flatMap((l) =>
        l.sockets.filter((s) => !s.loopback && !isUsed(l, s.port)),
      );
      // The second port of MySQL is for another protocol.
      const usual = free.filter((s) => s.program !== 'mysqld' || s.port !== MYSQL_X_PORT);
      const open = [...new Set(usual.map((s) => s.port))];
      const listed = declaredPorts(first.pod.spec).map((p) => p.containerPort);
      const meant = only(open) ?? only(open.filter((one) => listed.includes(one)));
      const declared = declaredInstead(first);
      const { en, ko } = declared ?? insteadOf(first, meant);
      const sidecar = withUnknownPorts(first)[0]?.name;
      const isNamed = typeof target === 'string';
      const to = isNamed ? `${port} (${target})` : port;
      const fault = {
        field,
        counterparts: otherEnds(service, field, first),
        says: {
          en: `**The Service targets port ${to},** but ${en}.${sidecar ? ` If ${sidecar} listens on ${port}, declare that port.` : ''}`,
          ko: `**Service는 ${isNamed ? `${target} 포트인 ` : ''}${port}[으로/로] 보내지만** ${ko}.${sidecar ? ` ${sidecar}의 포트라면 containerPort로 선언하세요.` : ''}`,
        },
        other: first.workload.key,
        pods: listeners.flatMap((l) => l.workload.pods),
        action: meant === undefined ? undefined : setTarget(service.key, field, meant),
        ...(isNamed && meant !== undefined && wrongNumber(first, target, meant)),
        // One port of several may be closed while calls to the others succeed; a stand-in answers any.
        ...((targets.length > 1 || sidecar !== undefined) && { breaks: [] }),
      };
      const isDefault =
        service.spec.ports![field[2] as number]!.port === target &&
        service.object.metadata?.annotations?.[LAST_APPLIED]?.includes('"targetPort"') === false;
      const hints = [...(declared ? [ONE_IS_WRONG] : []), ...(isDefault ? [DEFAULTED] : [])];
      const says = hints.reduce(followedBy, fault.says);
      return withUnreadConfig(fault, first, port) ?? { ...fault, says };
    });
  },
};
