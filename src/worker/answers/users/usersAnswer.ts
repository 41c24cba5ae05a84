import type { LoadCommand, RecordedCommand } from '../../../engine/api/ClusterCommand.ts';
import type { Service } from '../../../engine/api/core/service/fields.ts';
import { SPIKE_FACTOR } from '../../../engine/api/loadLimits.ts';
import type { Cluster } from '../../../engine/Cluster.ts';
import { PATIENCE_US } from '../../../engine/network/load/LoadRuns.ts';
import type { LoadSecond } from '../../../engine/network/load/loadSeconds.ts';
import { endlessLoads } from '../../../engine/operations/endlessLoad.ts';
import { SECOND } from '../../../engine/sim/time.ts';
import { hasFailed, recordedOutcome } from '../../../protocol/outcome.ts';
import type { UsersAnswer, UsersBar, UsersQuestion, UsersTotal } from '../../../protocol/users.ts';
import type { Run } from '../../run/Run.ts';
import { storedObjects } from '../../simulated/EtcdSource.ts';
import { Addresses } from '../load/Addresses.ts';
import { headlineOf, medianOf, presentMedian } from './headlineOf.ts';
import { marksOf } from './marksOf.ts';
import { outagesOf } from './outages.ts';
import { isSameAim, ownActions } from './ownActions.ts';

type Seconds = readonly LoadSecond[];

/** The axis has this many bars, each of one of these numbers of seconds. */
const BARS = 120;
const STEPS = [1, 2, 3, 4, 5, 6, 8, 10, 12, 15];
/** The seconds that the axis shows before an outage, and those of the shortest axis. */
const LEAD_SECONDS = 10;
const FITTED_MIN = 20;

/** The number of seconds from which the reached rate is read. */
const RATE_SECONDS = 4;

/** A load, whether the command or `fortio` sends it. */
interface Load extends Pick<UsersAnswer, 'address' | 'pod' | 'command' | 'rate' | 'reached'> {
  readonly seconds: Seconds;
  readonly stoppedAt: number | undefined;
  readonly aimedAt: number;
}

const endOf = (seconds: Seconds): number => ((seconds.at(-1)?.second ?? -1) + 1) * SECOND;

function grouped<Key>(seconds: Seconds, keyOf: (one: LoadSecond) => Key): Map<Key, Seconds> {
  const groups = new Map<Key, LoadSecond[]>();
  for (const one of seconds) {
    const key = keyOf(one);
    if (groups.has(key)) groups.get(key)!.push(one);
    else groups.set(key, [one]);
  }
  return groups;
}

/** Returns the rate of the last complete seconds, if it is clearly lower than the one asked for since a moment. */
function reachedRate(
  seconds: Seconds,
  rate: number,
  since: number,
  now: number,
): number | undefined {
  const end = Math.floor((now - PATIENCE_US) / SECOND);
  if ((end - RATE_SECONDS) * SECOND < since) return undefined;
  const sent = seconds
    .filter(({ second }) => second >= end - RATE_SECONDS && second < end)
    .reduce((sum, s) => sum + s.succeeded + s.failed, 0);
  return sent + 1 < 0.9 * rate * RATE_SECONDS ? sent / RATE_SECONDS : undefined;
}

function endless(cluster: Cluster, commands: readonly RecordedCommand[]): Load | undefined {
  const { now } = cluster.sim;
  const seconds = cluster.outside.loads.state.record.values();
  const run = endlessLoads(cluster)?.endless;
  if (!run && seconds.length === 0) return undefined;
  const loads = commands.filter(
    (c): c is RecordedCommand & { command: LoadCommand } => c.command.do === 'load',
  );
  const command = loads.at(-1)?.command;
  const other = loads.findLastIndex(
    ({ command: c }) => !isSameAim(c, command!) || !c.keepAlive !== !command!.keepAlive,
  );
  // A sender's node forgets its load when it loses power.
  const { startedAt = 0, spikeUntil = 0, stoppedAt } = run ?? { stoppedAt: endOf(seconds) };
  const rate =
    (run?.request.qps ?? command?.perSecond ?? 0) *
    (now < spikeUntil && !stoppedAt ? SPIKE_FACTOR : 1);
  const since = now < spikeUntil ? startedAt : Math.max(startedAt, spikeUntil);
  return {
    seconds,
    stoppedAt,
    aimedAt: loads[other + 1]?.at ?? 0,
    address: run?.request.url ?? command?.command.at(-1)?.replace('http://', '') ?? '',
    pod: run?.pod?.key ?? command?.pod ?? '',
    command,
    rate,
    reached: stoppedAt === undefined ? reachedRate(seconds, rate, since, now) : undefined,
  };
}

/** Returns the load of the last `fortio` that has called a Service. */
function fortio(cluster: Cluster, service: string): Load | undefined {
  const objects = storedObjects(cluster);
  const { spec, metadata } = (objects.get(`Service/${service}`) ?? {}) as Service;
  const all = cluster.kernels.flatMap(({ loads }) =>
    loads.state.record.values().filter(({ host }) => host === spec?.clusterIP),
  );
  if (all.length === 0) return undefined;
  const { client } = all.reduce((a, b) => (b.second > a.second ? b : a));
  const seconds = all.filter((s) => s.client === client);
  const isOver = cluster.sim.now - endOf(seconds) > PATIENCE_US + SECOND;
  return {
    seconds,
    stoppedAt: isOver ? endOf(seconds) : undefined,
    aimedAt: 0,
    address: metadata?.name ?? '',
    pod: new Addresses(objects).pod(client).replace('Pod/', '') || client,
    command: undefined,
    rate: 0,
    reached: undefined,
  };
}

function barsOf(seconds: Seconds, step: number): readonly UsersBar[] {
  return [...grouped(seconds, ({ second }) => second - (second % step))].map(([first, own]) => ({
    at: first * SECOND,
    succeeded: own.reduce((sum, s) => sum + s.succeeded, 0),
    failed: own.reduce((sum, s) => sum + s.failed, 0),
    medianUs: medianOf(own),
  }));
}

function totalsOf(seconds: Seconds): readonly UsersTotal[] {
  const all = new Map<UsersTotal['result'], number>();
  for (const { results } of seconds)
    for (const name in results) {
      const result = Number(name) || recordedOutcome(name);
      all.set(result, (all.get(result) ?? 0) + results[name]!);
    }
  const rank = ({ result }: UsersTotal): number =>
    Number(result === 'connected' || hasFailed(result));
  return [...all]
    .map(([result, calls]) => ({ result, calls }))
    .sort((a, b) => rank(b) - rank(a) || b.calls - a.calls);
}

function modesOf(all: Seconds, aimedAt: number): UsersAnswer['modes'] {
  const seconds = all.filter(
    (s) =>
      s.mode !== '' && s.keepAlive === all.at(-1)!.keepAlive && (s.second + 1) * SECOND > aimedAt,
  );
  return [...grouped(seconds, ({ mode }) => mode.split(' ')[0]!)]
    .sort(([, a], [, b]) => endOf(a) - endOf(b))
    .map(([mode, own]) => ({ mode, medianUs: medianOf(own, 'localUs') }));
}

/** Answers the question `users`; undefined if there has been no load. */
export function usersAnswer(
  { cluster, commands }: Pick<Run, 'cluster' | 'commands'>,
  q: UsersQuestion,
): UsersAnswer | undefined {
  const { now } = cluster.sim;
  const [own, other] = [
    endless(cluster, commands),
    q.service ? fortio(cluster, q.service) : undefined,
  ];
  const load =
    other && (own?.stoppedAt ?? (own ? Infinity : 0)) < endOf(other.seconds) ? other : own;
  if (!load) return undefined;
  const { seconds, stoppedAt, aimedAt, ...facts } = load;
  const end = Math.ceil((stoppedAt ?? now) / SECOND);
  const first = seconds[0]?.second ?? end - 1;
  const changes = seconds.flatMap((s) => s.changes).sort((a, b) => a.at - b.at);
  const actions = ownActions(commands, Math.max(first * SECOND, q.since ?? 0), stoppedAt ?? now);
  const marks = marksOf(actions, changes).filter(
    ({ at }) => at <= end * SECOND && at >= (q.since ?? 0),
  );
  const outages = outagesOf(seconds);
  const needed = outages[0] ? end - outages[0].from / SECOND + LEAD_SECONDS : 0;
  const step = STEPS.find((one) => one * BARS >= needed) ?? STEPS.at(-1)!;
  const last = Math.ceil(end / step) * step;
  const fitted = q.isFitted ? Math.min(first - (first % step), last - FITTED_MIN) : 0;
  const start = Math.max(last - BARS * step, fitted);
  return {
    ...facts,
    now,
    isRunning: stoppedAt === undefined,
    from: start * SECOND,
    until: last * SECOND,
    stepUs: step * SECOND,
    bars: barsOf(
      seconds.filter(({ second }) => second >= start && second < last),
      step,
    ),
    marks: marks.filter(({ at }) => at >= start * SECOND),
    headline: headlineOf({ seconds, outages, marks, now, stoppedAt, aimedAt }),
    medianUs: presentMedian(seconds, now),
    totals: totalsOf(seconds),
    modes: modesOf(seconds, aimedAt),
  };
}
