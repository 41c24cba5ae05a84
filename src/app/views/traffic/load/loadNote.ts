import type { TextKeys } from '../../../base/kit/translate.ts';
import { MODE_TRAITS } from '../../../../engine/api/ProxyMode.ts';
import type { LoadPeriod } from '../../../../protocol/load.ts';
import type { Beat } from '../../../base/stores/Scene.ts';
import { comparable, failedPercent, modeOf } from './readings.ts';

/** Two medians under load are a tie below this ratio. */
const TIE = 1.15;

/** Returns a caption by its key in `load.json`. */
export function loadNote(
  key: TextKeys['load'],
  result: Beat['result'] & {},
  params: Beat['params'] = {},
): Beat {
  return { name: 'load:name', caption: `load:${key}`, params, ms: 0, result };
}

interface Words {
  readonly time: (us: number) => string;
  readonly reason: (reason: string) => string;
}

/** Returns what the newest period shows: failures, or its median beside that of the mode before. */
export function resultNote(periods: readonly LoadPeriod[], words: Words): Beat | undefined {
  const all = comparable(periods);
  const last = all.at(-1);
  if (!last) return undefined;
  const mode = modeOf(last);
  const [worst] = last.failed.toSorted((a, b) => b[1] - a[1]);
  if (worst || !last.times) {
    const reason = words.reason(worst?.[0] ?? '');
    return loadNote('fails', 'failed', { mode, percent: failedPercent(last), reason });
  }
  const to = last.times.p50;
  const earlier = all.findLast((p) => modeOf(p) !== mode && p.times);
  if (!earlier) return loadNote('runs', 'good', { mode, to: words.time(to) });
  const [before, from] = [modeOf(earlier), earlier.times!.p50];
  const params = { mode, before, from: words.time(from), to: words.time(to) };
  if (Math.max(from, to) < TIE * Math.min(from, to)) return loadNote('ties', 'good', params);
  if (MODE_TRAITS[before].relays && to < from) return loadNote('falls', 'good', params);
  return loadNote(MODE_TRAITS[mode].relays && to > from ? 'rises' : 'differs', 'good', params);
}
