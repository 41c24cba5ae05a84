import { CONTROL_PLANE_TARGET } from '../../../../engine/api/machines.ts';
import type { Stream } from '../../../../protocol/streams.ts';
import { groupedBy } from '../../../../engine/sim/groupedBy.ts';
import { shortList } from '../../../base/kit/shortList.ts';
import { sumOf } from '../../../base/kit/sumOf.ts';
import type { TextKeys } from '../../../base/kit/translate.ts';
import type { Beat } from '../../../base/stores/Scene.ts';
import { failedIn, mainReason, reasonText } from './layoutCells.ts';
import { secondsLeft } from './layoutNodes.ts';
import { CORE_DNS, failsAt, type UsersFacts, type UsersNode } from './readUsers.ts';

/** A failure that has not come back for this long is over, µs. */
const OVER_US = 2_500_000;

/** What the caption says about the users, and the switch that it offers. */
export interface UsersNews {
  readonly beat: Beat;
  readonly power?: { readonly target: string; readonly isOn: boolean };
  /** The image whose description it offers instead. */
  readonly image?: string;
}

function say(key: TextKeys['usersMap'], result: Beat['result'] & string, params = {}): Beat {
  // The strip announces the start and the end of an outage.
  return {
    name: 'usersMap:users',
    caption: `usersMap:${key}`,
    params,
    ms: 0,
    result,
    silent: true,
  };
}

function nameOf({ rows, others }: UsersFacts, key: string): string {
  return [...rows, ...others].find((workload) => workload.key === key)?.label.name ?? key;
}

/** Returns what is off: a whole zone of several nodes, or else nodes. */
function whatIsOff({ nodes }: UsersFacts) {
  const off = nodes.filter(({ row }) => !row.powered).map(({ row }) => row);
  const [first] = off;
  if (!first) return undefined;
  const inZone = nodes.filter(({ row }) => row.zone === first.zone && row.zone !== '');
  const isZone = inZone.length > 1 && inZone.every(({ row }) => !row.powered);
  const [target, name] = isZone ? [`zone=${first.zone}`, first.zone] : [first.name, first.name];
  const isAll = isZone && inZone.length === off.length;
  const names = isAll ? [name] : off.map((row) => row.name);
  const params = { name: shortList(names), count: names.length };
  return { nodes: off, params, power: { target, isOn: true } };
}

function deadNodeNews(facts: UsersFacts, failing: readonly Stream[]): UsersNews | undefined {
  const off = whatIsOff(facts);
  const hit = off?.nodes.find(({ name }) => failing.some(({ to }) => to.node === name));
  if (!off || !hit) return undefined;
  const time = hit.wait?.what === 'notReady' ? secondsLeft(hit, facts.now) : '';
  const key = facts.controlPlane.isDown ? 'off.unseen' : time ? 'off.soon' : 'off.called';
  return { beat: say(key, 'failed', { ...off.params, time }), power: off.power };
}

function failureBeat(facts: UsersFacts, failing: readonly Stream[]): Beat {
  const [key, streams] = [...groupedBy(failing, failsAt)].sort(
    ([, a], [, b]) => failedIn(b) - failedIn(a),
  )[0]!;
  const reason = mainReason(streams.flatMap(({ endings }) => endings));
  const params = { name: nameOf(facts, key), reason: reasonText(reason) };
  const { pods = [] } = facts.rows.find((row) => row.key === key) ?? {};
  if (key === '') return say('fails.entry', 'failed', params);
  if (key === CORE_DNS) return say('fails.dns', 'failed');
  if (reason === 'noEndpoints' || reason === 'policy' || reason === 'unresolved')
    return say(`fails.${reason}`, 'failed', params);
  if (pods.some(({ uid }) => uid in facts.queues)) return say('fails.queue', 'failed', params);
  const serves = ({ to }: Stream): boolean =>
    pods.some((pod) => pod.node === to.node && pod.class !== 'leaving');
  const isLeaving = pods.some((pod) => pod.class === 'leaving') || !streams.some(serves);
  return say(
    isLeaving && typeof reason !== 'number' ? 'fails.gone' : 'fails.other',
    'failed',
    params,
  );
}

/** Returns a node whose loss users would notice. */
function nodeToBreak({ nodes, streams, client }: UsersFacts): UsersNode | undefined {
  const callsTo = ({ row }: UsersNode): number =>
    sumOf(streams.map(({ to, calls }) => (to.node === row.name ? calls : 0)));
  // The busiest one would change from second to second.
  const called = nodes.filter((n) => callsTo(n) > 0 && n.row.name !== client?.node);
  return called.at(1) ?? called[0];
}

function healthyNews(facts: UsersFacts, invites: boolean): UsersNews {
  const { chosen, calls, rows, others, nodes, controlPlane } = facts;
  const off = whatIsOff(facts);
  const behind = rows.find(({ pods }) => pods.some(({ uid }) => uid in facts.queues));
  if (behind) return { beat: say('behind', 'waiting', { name: behind.label.name }) };
  if (controlPlane.isDown) {
    const power = { target: CONTROL_PLANE_TARGET, isOn: true };
    const isStopped =
      facts.off.includes(CONTROL_PLANE_TARGET) &&
      controlPlane.machines.every(({ powered }) => powered);
    return { beat: say('planeDown.news', 'good'), ...(isStopped && { power }) };
  }
  if (off) {
    const isKnown = off.nodes.every(({ status }) => status !== 'Ready');
    return {
      beat: say(isKnown ? 'off.known' : 'off.unnoticed', 'good', off.params),
      power: off.power,
    };
  }
  if (facts.assumed) {
    const { workload, image, us } = facts.assumed;
    const params = { name: nameOf(facts, workload), ms: us / 1000 };
    return { beat: say('assumed', 'good', params), image };
  }
  if (chosen) {
    const called = (calls[chosen] ?? []).map((key) => nameOf(facts, key));
    const params = { name: nameOf(facts, chosen), names: shortList(called) };
    return { beat: say(called.length > 0 ? 'calls' : 'callsNothing', 'good', params) };
  }
  if (nodes.every(({ mode }) => mode === 'userspace')) return { beat: say('detour', 'good') };
  if (nodes.every(({ mode, proxy }) => mode === 'ebpf' && proxy))
    return { beat: say('noProxy', 'good') };
  if (!invites) return { beat: say('succeeds.plain', 'good') };
  const name = nodeToBreak(facts)?.row.name;
  const hasMore = others.some(({ key }) => rows.some((row) => calls[row.key]?.includes(key)));
  const beat = say(hasMore ? 'succeeds.more' : 'succeeds', 'good');
  return { beat, ...(name && { power: { target: name, isOn: false } }) };
}

/** Returns what matters most about the users' requests now. It `invites` the user to break something if all is well. */
export function usersNews(facts: UsersFacts, invites: boolean): UsersNews {
  const { streams, requests, now } = facts;
  if (requests === 0) return { beat: say('begins', 'waiting') };
  const failing = streams.filter(({ endings }) => endings.some(({ last }) => now - last < OVER_US));
  if (failing.length > 0)
    return deadNodeNews(facts, failing) ?? { beat: failureBeat(facts, failing) };
  const news = healthyNews(facts, invites);
  const isRecovering = failedIn(streams) > 0 && news.power?.isOn !== true;
  return isRecovering && news.beat.result === 'good' ? { beat: say('recovered', 'good') } : news;
}
