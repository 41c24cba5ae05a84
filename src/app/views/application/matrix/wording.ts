import type { Translate } from '../../../base/kit/translate.ts';
import { parseKey } from '../../../../protocol/keys.ts';
import type {
  ReachCase,
  ReachCell,
  ReachGate,
  ReachParty,
  ReachPeer,
  ReachPort,
} from '../../../../protocol/reach.ts';

/** Translates a key of the namespace `reach`. */
type Say = Translate<'reach'>;

/** Longer lists end with a count. */
const LISTED_MAX = 3;

function listed(items: readonly string[]): string {
  const rest = items.length - LISTED_MAX;
  return items.slice(0, LISTED_MAX).join(', ') + (rest > 0 ? ` +${rest}` : '');
}

const code = (text: string): string => `\`${text}\``;

export function partyName(t: Say, { role, name, namespace }: ReachParty): string {
  if (role === 'others' || role === 'outside') return t(`party.${role}`);
  return role === 'controller' && name === `${namespace}-controller` ? namespace : name;
}

/** Returns `:80 :53/UDP`. */
export function portsText(t: Say, ports: readonly ReachPort[]): string {
  if (ports.length === 0) return t('party.anyPort');
  return listed(
    ports.map(({ port, protocol }) => {
      if (port === 0) return protocol === 'udp' ? 'UDP' : t('party.otherPorts');
      return `:${port}${protocol === 'udp' ? '/UDP' : ''}`;
    }),
  );
}

/** Returns the word in a cell. `long` adds what is counted. */
export function cellText(t: Say, { passage, share }: ReachCell, long = false): string {
  if (!share) return t(`passage.${passage}`);
  return t(long ? `share.${share.unit}` : 'share.short', { ...share });
}

function peerText(t: Say, peer: ReachPeer): string {
  if ('cidr' in peer) {
    const except = listed(peer.except.map(code));
    return except ? t('peer.except', { cidr: code(peer.cidr), except }) : code(peer.cidr);
  }
  const pods = peer.pods ? code(peer.pods) : t('peer.allPods');
  if (peer.namespaces === undefined) return peer.pods ? pods : t('peer.own');
  if (peer.namespaces === '') return t('peer.anywhere', { pods });
  const [, name] = /^kubernetes\.io\/metadata\.name=([^,]+)$/.exec(peer.namespaces) ?? [];
  return t(name ? 'peer.named' : 'peer.labelled', { pods, where: code(name ?? peer.namespaces) });
}

/** Returns why a gate of `name` is passed or not. */
export function reasonText(t: Say, gate: ReachGate, direction: string, name: string): string {
  const { because, policies, rules } = gate;
  const values = {
    name,
    direction,
    peers: listed(gate.peers.map((peer) => peerText(t, peer))) || t('peer.all'),
    ports: listed(gate.ports.map(code)),
  };
  if (because === 'outside' && direction === 'egress') return t('because.fromOutside');
  if (policies.length === 0) return t(`because.${because}`, values);
  const bold = listed(policies.map((policy) => `**${policy}**`));
  const key = because === 'peer' && rules > 1 ? 'peers' : because;
  const hasPorts = because === 'rule' && gate.ports.length > 0;
  return [
    t('because.selects', { policies: bold, name, count: policies.length }),
    t(`because.${hasPorts ? 'ruleOnPort' : key}`, { ...values, rules }),
  ].join(' ');
}

/** Names a case by what the other cases of its cell do not share. */
export function caseText(t: Say, one: ReachCase, all: readonly ReachCase[]): string {
  const ends = (side: 'senders' | 'receivers'): string =>
    listed(
      one[side].map(
        (key) => (key.startsWith('Pod/') ? parseKey(key).name : key) || t('party.otherAddresses'),
      ),
    );
  const differ = (side: 'senders' | 'receivers' | 'ports'): boolean =>
    all.some((other) => JSON.stringify(other[side]) !== JSON.stringify(one[side]));
  return [
    differ('senders') && t('case.from', { pods: ends('senders') }),
    differ('receivers') && t('case.to', { pods: ends('receivers') }),
    differ('ports') && portsText(t, one.ports),
  ]
    .filter(Boolean)
    .join(' · ');
}

/** Returns the result of a cell, with the principle behind it. */
export function captionText(
  t: Say,
  cases: readonly ReachCase[],
  names: Record<'from' | 'to', string>,
): string {
  const dropped = cases.filter((c) => c.passage === 'dropped');
  if (dropped.length === 0)
    return t(
      cases.some((c) => c.passage === 'allowed') ? 'caption.allowed' : 'caption.open',
      names,
    );
  if (dropped.length < cases.length) return t('caption.partly', names);
  return t(dropped[0]!.egress.passage === 'dropped' ? 'caption.egress' : 'caption.ingress', names);
}
