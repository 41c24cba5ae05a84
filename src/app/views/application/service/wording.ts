import { literals } from '../../../../protocol/markup.ts';
import type {
  AccessCaller,
  AccessResult,
  ServiceAccess,
} from '../../../../protocol/serviceAccess.ts';
import type { KeyAfter, Translate } from '../../../base/kit/translate.ts';
import { type Cause, causeOf } from './causeOf.ts';

type Texts = Translate<'serviceAccess'>;

/** One of the ways that a narrow picture shows. */
export type Way = 'service' | 'entrance' | 'forward';

/** Returns `web:80`, or only the host for a URL's default port. */
export function addressOf({ host, port }: Pick<AccessCaller, 'host' | 'port'>): string {
  return port ? `${host}:${port}` : host;
}

/** Returns `200 OK`, `503` or `refused`. */
export function resultText(result: AccessResult | undefined, t: Texts): string {
  if (!result || result.outcome === 'pending') return t('result.untested');
  if (result.outcome !== 'answered') return t(`result.${result.outcome}`);
  return result.status === 200 ? '200 OK' : String(result.status);
}

/** Returns a cause as a sentence with markup. */
export function causeText({ id, values, stop, isAssumed }: Cause, t: Texts): string {
  return stop
    ? t(`request:say.${stop.code}`, literals(stop.params))
    : t(isAssumed ? 'assumedPort' : `cause.${id}`, literals(values));
}

function lessonOf(
  { type, callers, localNodes }: ServiceAccess,
  way: Way | undefined,
): KeyAfter<'serviceAccess:lesson.'> {
  if (way === 'forward') return 'forward';
  if (way === 'entrance' || (!way && type === 'ClusterIP' && callers.entrance))
    return callers.entrance?.kind ?? 'Ingress';
  if (type === 'LoadBalancer' && !callers.you) return 'noNodePorts';
  if (type !== 'LoadBalancer' && callers.visitor) return 'externalIPs';
  return localNodes ? 'Local' : type;
}

/** The way through an Ingress does not draw the client Pod, so the client's fault must not hide its own. */
export function seenAlong(access: ServiceAccess, way: Way | undefined): ServiceAccess {
  return way === 'entrance'
    ? { ...access, callers: { ...access.callers, client: undefined } }
    : access;
}

/** Returns the caption: what is broken and what follows from it, or else what the Service's type does. */
export function captionOf(access: ServiceAccess, way: Way | undefined, t: Texts): string {
  const { callers, ports, portIndex, name, elsewhere } = access;
  const forwards = callers.forward?.result?.hasArrived;
  const cause =
    way === 'forward' && forwards !== false ? undefined : causeOf(seenAlong(access, way));
  if (cause) {
    const onlyForwards = forwards && cause.id === 'targetPort';
    return `${causeText(cause, t)} ${t(onlyForwards ? 'onlyForward' : `effect.${cause.id}`)}`;
  }
  const { nodePort, protocol = 'TCP' } = ports[portIndex] ?? {};
  const lesson = t(
    `lesson.${lessonOf(access, way)}`,
    literals({ name, nodePort, host: elsewhere[0] }),
  );
  const present = Object.values(callers).filter((caller) => caller !== undefined);
  if (present.length === 0 || present.some(({ result }) => result)) return lesson;
  return `${lesson} ${protocol === 'TCP' ? t('untested.cluster') : t('untested.protocol', { protocol })}`;
}
