import type { Passage } from '../../../../protocol/scenes.ts';
import { GATES } from '../../../../protocol/scenes.ts';
import type { Scene } from '../../../base/stores/Scene.ts';
import { sketchScene } from '../stage/sketchScene.tsx';
import { gatesBeats } from './gatesBeats.ts';
import { GatesPicture } from './GatesPicture.tsx';

/** Returns the scene of a request in the API server. */
export function gatesScene(facts: Passage): Scene {
  return sketchScene({
    kind: 'gates',
    facts,
    beats: gatesBeats(facts),
    Picture: GatesPicture,
    bottom: 910,
    table: ({ gates, step }, t) => [
      [t('facts.gate'), t('facts.result')],
      ...GATES.map((gate, i) => [t(`term.${gate}`), t(`state.${gates[i]!}`)]),
      ...(step === 'refused' ? [[t('title.store'), `${facts.code} ${facts.message}`]] : []),
    ],
  });
}
