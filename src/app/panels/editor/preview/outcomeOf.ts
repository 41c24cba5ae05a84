import type { TextKeys } from '../../../base/kit/translate.ts';
import type { Answers } from '../../../../protocol/questions.ts';

export type ObjectOutlook = Answers['forkOutlook']['objects'][number];

/** A short summary of an object's outcome: a text of `preview.json` and its parameters. */
export interface Outcome {
  readonly tone: 'good' | 'wait' | 'bad';
  readonly text: TextKeys['preview'];
  readonly params: Readonly<Record<string, string | number>>;
}

const TONES = {
  good: 'good',
  finished: 'good',
  failed: 'bad',
  waiting: 'bad',
  unknown: 'bad',
  progress: 'wait',
  leaving: 'wait',
} as const;

/** Returns an object's outcome, or undefined for kinds that cannot succeed or fail. */
export function outcomeOf(o: ObjectOutlook): Outcome | undefined {
  const { state, pods } = o;
  const [pod] = pods;
  if (o.key.startsWith('Pod/') && pod) {
    const { status, node } = pod;
    const text = node === '' ? 'outcome.nowhere' : 'outcome.pod';
    return { tone: TONES[pod.class], text, params: { status, node } };
  }
  if (!state) return undefined;
  if (state.what === 'claim') {
    const end = state.done ? 'done' : state.waits ? 'waits' : 'open';
    const tone = state.done ? 'good' : 'wait';
    return { tone, text: `outcome.claim.${end}`, params: { volume: state.by } };
  }
  const text = `outcome.${state.what}.${state.done ? 'done' : 'open'}` as const;
  const { ready, wanted } = state;
  const bad = o.warnings.length > 0 || state.what === 'endpoints';
  const tone = state.done ? 'good' : bad ? 'bad' : 'wait';
  return { tone, text, params: { ready, wanted } };
}
