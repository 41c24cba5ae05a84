import { parseKey } from '../../../../protocol/keys.ts';
import { readApplication } from '../../application/readApplication.ts';
import { beatsOf } from './beatsOf.ts';
import { showOf } from './Show.ts';
import { podOf } from '../sceneHops.ts';
import { findHop } from '../../../base/picture/readAction.ts';
import { sceneEntry } from '../sceneDefinition.ts';

/** The scheduler's decision about the selected Pod, or else about the action's first. */
export const entry = sceneEntry({
  texts: ['schedule'],
  async read(source) {
    const { select } = source.picture;
    const hop = select ? undefined : await findHop(source, (each) => podOf(each) !== '');
    const question = select
      ? { key: parseKey((await readApplication(source.order, select)).key).fullName }
      : hop && { key: podOf(hop), hopAt: hop.at };
    const answer = question && (await source.order({ ask: 'scheduling', ...question }));
    return answer?.first.nodes.length
      ? showOf(answer, { brief: false, withFixes: false })
      : undefined;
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
