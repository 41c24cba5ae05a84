import { totalOf } from '../../application/rollout/counts.ts';
import { rolloutBeat } from '../../application/rollout/rolloutBeat.ts';
import { untilColumn } from '../../application/rollout/untilColumn.ts';
import { readRollout, type RolloutFacts } from './readRollout.ts';
import { defineScene } from '../sceneDefinition.ts';
import { codeOf, sceneSource } from '../SceneEntry.ts';

/** A rollout at one moment. A run has the one that its action begins, with a beat for each change. */
export const entry = defineScene<RolloutFacts>({
  view: 'application',
  find: ({ select }) => sceneSource(codeOf('rollout'), (order) => readRollout(order, select)),
  open: ({ select = '' }) => ({ rollout: select }),
  current: ({ rollout }) => ({ beat: 'last', select: rollout }),
  async read({ order, picture, beganAt, now, history }) {
    const found = await readRollout(order, picture.select);
    if (history) return found;
    if (!found?.rollout.from.length) return undefined;
    const us = (found.rollout.endedAt || now) - beganAt;
    return us < 0 ? undefined : { ...found, seconds: Math.round(us / 1e6) };
  },
  beats: ({ rollout, stuck, seconds }) =>
    (seconds === undefined
      ? [rollout]
      : rollout.columns.map((_, i) => untilColumn(rollout, i))
    ).map((until, i, { length }) => rolloutBeat(until, stuck && i === length - 1)),
  values: ({ rollout: { columns, endedAt }, stuck, seconds = 0 }) => ({
    seconds,
    state: endedAt > 0 ? 'done' : stuck ? 'stuck' : 'running',
    fewestReady: Math.min(...columns.map(({ old, updated }) => old + updated)),
    mostPods: Math.max(...columns.map(totalOf)),
  }),
  drawing: async () => (await import('./RunRollout.tsx')).RunRollout,
});
