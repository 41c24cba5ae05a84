import { GATES } from '../../../../protocol/scenes.ts';
import { sketchScene } from '../stage/sketchScene.tsx';
import { gatesBeats } from './gatesBeats.ts';
import { GatesPicture } from './GatesPicture.tsx';

/** Draws a request in the API server. */
export const GatesScene = sketchScene({
  kind: 'gates',
  beatsOf: gatesBeats,
  Picture: GatesPicture,
  bottom: () => 910,
  table: ({ gates, step }, t, facts) => [
    [t('facts.gate'), t('facts.result')],
    ...GATES.map((gate, i) => [t(`term.${gate}`), t(`state.${gates[i]!}`)]),
    ...(step === 'refused' ? [[t('title.store'), `${facts.code} ${facts.message}`]] : []),
  ],
});
