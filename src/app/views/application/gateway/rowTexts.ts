import type {
  AppBackend,
  AppClause,
  AppGateway,
  AppGrant,
  AppHttpRoute,
  AppListener,
  AppParent,
  AppRule,
} from '../../../../protocol/gateways.ts';
import { parseKey } from '../../../../protocol/keys.ts';
import type { Setting } from '../diagram/layout/Drawing.ts';
import { nameInKey, namespaceInKey } from '../diagram/layout/keys.ts';
import { rich, type Span, span } from '../diagram/layout/text.ts';

/** The lines of a box. Those of a rule's backends are apart, because each has a wire. */
export type Lines = readonly (readonly Span[])[];

const HOSTS_MAX = 3;

export const percentText = (percent: number): string => `${percent}%`;

/** Returns an object's name, with its Namespace if that is not `own`. */
function nameFrom(own: string, key: string): string {
  const { namespace, name } = parseKey(key);
  return namespace === namespaceInKey(own) ? name : `${namespace}/${name}`;
}

/** Returns lines as a screen reader gets them. */
export function spoken(lines: Lines): string {
  const texts = lines.map((spans) => spans.map((s) => (s.style === 'lock' ? '' : s.text)).join(''));
  return texts
    .map((text) => text.trim().replace(/ +/g, ' '))
    .filter(Boolean)
    .join(', ');
}

const title = (name: string, kind: string): Span[] => [span(`${name} `, 'name'), span(kind, 'dim')];

export function gatewayLines({ t }: Setting, g: AppGateway): Lines {
  const state = g.failure === 'NoController' ? t('noController') : g.failure || t('noAddress');
  return [title(g.name, 'Gateway'), [g.address ? span(g.address, 'address') : span(state, 'dim')]];
}

export function listenerLines({ t, reached }: Setting, l: AppListener): Lines {
  const head = [
    span(l.protocol === 'HTTPS' ? 'lock' : '', 'lock'),
    span(`${l.name}  `, 'label'),
    span(`${l.protocol} :${l.port}`, 'code'),
  ];
  if (reached) return [head];
  const host = l.hostname ? span(l.hostname, 'address') : span(t('anyHost'), 'dim');
  const key = l.takes === 'All' ? 'gateway:takes.all' : 'gateway:takes.some';
  const takes = l.takes === 'Same' ? [] : rich(t(key, { selector: l.takes }), 'dim');
  const routes = l.routes === 0 ? t('gateway:noRoute') : '';
  return [head, [host], takes, [l.failure ? span(l.failure, 'code', 'red') : span(routes, 'dim')]];
}

/** A Gateway in the same frame needs no line: its wire is short. */
function parentLine({ t }: Setting, route: string, p: AppParent): Span[] {
  const name = nameFrom(route, p.gateway);
  if (p.failure === 'NoGateway') return rich(t('gateway:noGateway', { name }), 'dim');
  return name.includes('/') ? rich(t('gateway:namesGateway', { name }), 'dim') : [];
}

export function routeLines(
  setting: Setting,
  { key, name, hostnames, parents }: AppHttpRoute,
): Lines {
  const { t, reached } = setting;
  const more = hostnames.length > HOSTS_MAX ? `+${hostnames.length - HOSTS_MAX}` : '';
  return [
    title(name, 'HTTPRoute'),
    ...hostnames.slice(0, HOSTS_MAX).map((host) => [span(host, 'address')]),
    [span(hostnames[0] ? more : t('anyHost'), 'dim')],
    [span(parents[0] || reached ? '' : t('gateway:noParent'), 'dim')],
    ...parents.map((parent) => parentLine(setting, key, parent)),
  ];
}

export function spokenParents({ t }: Setting, { parents }: AppHttpRoute): string[] {
  return parents.map(({ gateway, listeners, failure }) =>
    t(failure ? 'gateway:say.refused' : 'gateway:say.attached', {
      name: nameInKey(gateway),
      listeners: listeners.join(' '),
    }),
  );
}

export function ruleLines({ t }: Setting, { matches, filters }: AppRule): Lines {
  const line = ({ kind, value }: AppClause, style: 'id' | 'code', lead = ''): Span[] => [
    span(`${lead}${t(`gateway:clause.${kind}`)}  `, 'dim'),
    span(value, style),
  ];
  return [
    ...matches.flatMap((tests, i) =>
      tests.map((test, j) => line(test, 'id', i > 0 && j === 0 ? `${t('gateway:or')} ` : '')),
    ),
    ...filters.map((filter) => line(filter, 'code')),
  ];
}

export function backendLine(rule: string, { service, port, failure }: AppBackend): Span[] {
  const target = `→ ${nameFrom(rule, service)}${port ? `:${port}` : ''}`;
  return [span(target, 'code', failure ? 'red' : undefined)];
}

export function grantLines({ t }: Setting, { name, from, to }: AppGrant): Lines {
  const users = from.map((f) => t('gateway:grant.from', { ...f })).join(', ');
  const used = to.map((o) => t(o.name ? 'gateway:grant.one' : 'gateway:grant.all', { ...o }));
  return [
    [span(`${name} `, 'label'), span('ReferenceGrant', 'dim')],
    rich(from[0] ? t('gateway:grant.lets', { users, used: used.join(', ') }) : '', 'dim'),
  ];
}
