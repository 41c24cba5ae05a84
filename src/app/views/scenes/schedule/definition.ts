import { beatsOf } from './beatsOf.ts';
import { showOf } from './Show.ts';
import { readScene, sceneEntry } from '../sceneDefinition.ts';
import { schedule } from './entry.ts';

/** The scheduler's decision about the selected Pod, or else about the action's first. */
export const entry = sceneEntry(schedule, {
  texts: ['schedule', 'ruleMarks'],
  async read(source) {
    const answer = await readScene(schedule, source);
    return answer && showOf(answer, { brief: false, withFixes: false });
  },
  beats: beatsOf,
  results: ['choose', 'filter'],
  values: ({ first: { winner, ranked } }) => ({
    node: winner?.name ?? 'none',
    fitting: ranked.length,
    reason: winner?.score ? (winner.score.reason?.topic ?? 'tie') : 'none',
  }),
  drawing: async () => (await import('./RunSchedule.tsx')).RunSchedule,
});
