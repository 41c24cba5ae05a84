import { readApplication } from '../../application/readApplication.ts';
import { beatsOf } from './beatsOf.ts';
import { showOf } from './Show.ts';
import { defineScene, readScene } from '../sceneDefinition.ts';
import { entry as hops } from './entry.ts';

/** The scheduler's decision about the selected Pod, or else about the action's first. */
export const entry = defineScene({
  ...hops,
  async read(source) {
    const { order, picture } = source;
    const select = picture.select && (await readApplication(order, picture.select)).key;
    const answer = await readScene(hops, { ...source, picture: { ...picture, select } });
    return answer && showOf(answer, { brief: false, withFixes: false });
  },
  beats: beatsOf,
  results: ['choose', 'filter'],
  values: ({ first: { winner, ranked } }) => ({
    node: winner?.name ?? 'none',
    fitting: ranked.length,
    reason: winner?.score ? (winner.score.reason?.topic ?? 'tie') : 'none',
  }),
  drawing: async () => (await import('./SchedulePicture.tsx')).SchedulePicture,
});

declare global {
  interface TextFiles {
    schedule: typeof import('./schedule.en.json');
  }
}
