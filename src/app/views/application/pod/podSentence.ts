import type { KeyAfter, TextKeys } from '../../../base/kit/translate.ts';
import type { InsideContainer, PodInside } from '../../../../protocol/podInside.ts';

/** Texts of `pod.json` that make a caption, and their parameters. */
interface Sentence {
  readonly keys: readonly TextKeys['pod'][];
  readonly params: Readonly<Record<string, string | number>>;
}

function restarted(c: InsideContainer, pod: PodInside): Sentence {
  const mounts = pod.volumes.some((v) => v.mounts.some((m) => m.container === c.name));
  return {
    keys: [
      c.endedBy ? 'say.probed' : 'say.restarted',
      c.lost.count > 0 ? 'say.lost' : 'say.fresh',
      ...(mounts ? ['say.kept' as const] : []),
    ],
    params: { name: c.name, ...c.endedBy },
  };
}

/** Returns the caption of an opened Pod: its most notable fact. */
export function podSentence(pod: PodInside): Sentence {
  const say = (key: KeyAfter<'pod:say.'>, params = {}): Sentence => ({
    keys: [`say.${key}`],
    params,
  });
  const { containers } = pod;
  if (pod.class === 'leaving') return say('leaving');
  if (pod.node === '') return say('unplaced');
  if (pod.class === 'finished') return say('finished');
  const failed = containers.find((c) => c.class === 'failed' && c.role !== 'ephemeral');
  if (failed) return say('failed', { name: failed.name, status: failed.status });
  const init = containers.find((c) => c.role === 'init' && c.running);
  if (init) return say('init', { name: init.name });
  const unready = containers.find((c) => c.running && c.class === 'waiting');
  const probe = unready?.probes.find((p) => p.type !== 'liveness' && p.results.at(-1) === false);
  if (probe && !unready!.endedBy) return say('unready', { name: unready!.name, type: probe.type });
  const again = containers.find((c) => c.restarts > 0 && c.running);
  if (again) return restarted(again, pod);
  if (pod.class === 'progress') return say('starting');
  if (pod.volumes.length === 0) return say('noVolume');
  return say(pod.volumes.some((v) => v.kind === 'emptyDir') ? 'boxes' : 'ownFiles');
}
