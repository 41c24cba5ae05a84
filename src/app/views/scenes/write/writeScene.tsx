import type { Replication } from '../../../../protocol/scenes.ts';
import type { Scene } from '../../../base/stores/Scene.ts';
import { sketchScene } from '../stage/sketchScene.tsx';
import { writeBeats } from './writeBeats.ts';
import { WritePicture } from './WritePicture.tsx';

/** Returns the scene of a write to etcd. */
export function writeScene(facts: Replication): Scene {
  return sketchScene({
    kind: 'write',
    facts,
    beats: writeBeats(facts),
    Picture: WritePicture,
    bottom: 960,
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
}
