import type { TextKeys } from '../../../base/kit/translate.ts';
import type { RequestPath } from '../../../../protocol/requestPath.ts';
import { stepsOf } from '../path/steps.ts';

/** The captions of a run by the caption of its last pick: for one Pod, and for several. */
const ONE: Readonly<Record<string, TextKeys['trafficView']>> = {
  'pick.sticky': 'run.one.sticky',
  'pick.sh': 'run.one.hash',
  'pick.dh': 'run.one.hash',
};
const SPREAD: Readonly<Record<string, TextKeys['trafficView']>> = {
  'pick.userspace': 'run.spread.turn',
  'pick.turn': 'run.spread.turn',
  'pick.first': 'run.spread.chance',
  'pick.second': 'run.spread.chance',
  'pick.later': 'run.spread.chance',
  'pick.last': 'run.spread.chance',
  'pick.nftables': 'run.spread.chance',
  'pick.ebpf': 'run.spread.chance',
  'pick.active': 'run.spread.chance',
  'pick.least': 'run.spread.least',
  'pick.mh': 'run.spread.hash',
};

/** Returns the key of the caption that says why so many Pods answered a run. */
export function runCaption(last: RequestPath | undefined, pods: number): TextKeys['trafficView'] {
  const pick = (last && stepsOf(last).find((s) => s.kind === 'pick')?.caption) ?? '';
  return pods > 1 ? (SPREAD[pick] ?? 'run.spread') : (ONE[pick] ?? 'run.one');
}
