import { sketchScene } from '../stage/sketchScene.tsx';
import { writeBeats } from './writeBeats.ts';
import { WritePicture } from './WritePicture.tsx';

/** Draws a write to etcd. */
export const WriteScene = sketchScene({
  kind: 'write',
  beatsOf: writeBeats,
  Picture: WritePicture,
  bottom: () => 960,
  table: ({ members, cells, confirmed }, t) => [
    (['member', 'log', 'entry', 'confirmed'] as const).map((name) => t(`facts.${name}`)),
    ...members.map(({ machine, condition, role }, i) => [
      machine,
      t(`is.${condition !== 'up' ? condition : role === 'leader' ? role : 'follower'}`),
      t(`cell.${cells[i]!}`),
      t(confirmed.includes(i) ? 'yes' : 'no'),
    ]),
  ],
});
