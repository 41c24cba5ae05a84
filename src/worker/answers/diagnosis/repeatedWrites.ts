import { parseKey } from '../../../protocol/keys.ts';
import type { Worded } from '../../../protocol/problems.ts';
import type { RepeatedWrite } from '../../read/RepeatedWrites.ts';
import type { Evidence } from './Evidence.ts';

/** Returns whether a write goes on: it has not been silent for twice its longest pause and some seconds. */
export function isRepeating(evidence: Evidence, write: RepeatedWrite, silentS: number): boolean {
  const { since, last, pause, caller } = write;
  if (caller && !evidence.get(caller.pod)) return false;
  return evidence.hasPassed(since) && !evidence.hasPassed(last + 2 * pause, silentS);
}

/** Names who makes a write. */
export function writerOf({ caller }: RepeatedWrite): Worded {
  if (!caller) return { en: 'a script in the terminal', ko: '터미널의 스크립트' };
  const { name } = parseKey(caller.workload);
  return { en: `the controller ${name}`, ko: `컨트롤러 ${name}` };
}
