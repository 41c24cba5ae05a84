import type { Rollout, RolloutPod, RolloutSet } from '../../../../../protocol/rollout.ts';
import type { Translate } from '../../../../base/kit/translate.ts';

type T = Translate<'rollout'>;

/** Returns kubectl's STATUS, but for a running Pod whether it is ready, which is what a rollout waits for. */
export function statusText(pod: RolloutPod, t: T): string {
  return pod.status === 'Running'
    ? t(pod.class === 'good' ? 'pod.ready' : 'pod.unready')
    : pod.status;
}

/** Returns `Old ReplicaSet`, `New revision` and the like. */
export function setTitle({ key, isNew }: RolloutSet, rollout: Rollout, t: T): string {
  const kind = key.startsWith('ReplicaSet/') ? 'ReplicaSet' : t('set.revision');
  if (rollout.from.length === 0) return t('set.current', { kind });
  return t(isNew ? (rollout.isRollback ? 'set.restored' : 'set.new') : 'set.old', { kind });
}

/** Returns how far a rollout is. */
export function stateOf({ endedAt, paused }: Rollout, stuck: boolean) {
  return paused ? 'paused' : endedAt > 0 ? 'done' : stuck ? 'stuck' : 'running';
}

/** Returns a limit in words, and how it follows from the strategy. */
export function limitTexts(
  rollout: Rollout,
  of: 'ceiling' | 'floor',
  t: T,
): readonly [string, string] {
  const { wanted, surge, unavailable, percentages, strategy, minReadySeconds } = rollout;
  const floor =
    wanted <= unavailable ? 'floor.none' : minReadySeconds > 0 ? 'floor.available' : 'floor';
  const [limit, field, pods, percentage] =
    of === 'ceiling'
      ? [t('ceiling', { count: wanted + surge }), '+ maxSurge', surge, percentages.surge]
      : [
          t(floor, { n: wanted - unavailable }),
          '− maxUnavailable',
          unavailable,
          percentages.unavailable,
        ];
  if (strategy !== 'RollingUpdate' || rollout.key.startsWith('StatefulSet/'))
    return [limit, t(`${of}.${strategy}`)];
  return [limit, `${wanted} ${field} ${pods}${percentage ? ` (${percentage})` : ''}`];
}

/** Returns where the Service sends traffic. It may select the Pods of other workloads too. */
export function serviceText({ service, sets }: Rollout, t: T): string {
  const endpoints = new Set(service?.endpoints);
  const own = sets.flatMap((set) => set.pods).filter((pod) => endpoints.has(pod.name)).length;
  if (endpoints.size === 0) return t('service.none');
  return t(own < endpoints.size ? 'service.shared' : 'service', { count: endpoints.size, own });
}

/** Returns the number of Pods now, and what it leaves out. */
export function nowTexts({ sets, now, minReadySeconds }: Rollout, t: T): readonly [string, string] {
  const leaving = sets.flatMap((set) => set.pods).filter((pod) => pod.class === 'leaving').length;
  return [
    t(minReadySeconds > 0 ? 'total.available' : 'total', { count: now.pods, n: now.available }),
    leaving > 0
      ? t('uncounted', { n: leaving })
      : minReadySeconds > 0
        ? `minReadySeconds: ${minReadySeconds}`
        : '',
  ];
}
