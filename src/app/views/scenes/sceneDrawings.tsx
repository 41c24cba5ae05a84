import type { ComponentType } from 'react';
import { useEffect, useEffectEvent, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { literals } from '../../../protocol/markup.ts';
import { pageClock } from '../../base/kit/pageClock.ts';
import { RichText } from '../../base/kit/RichText.tsx';
import { IsCopied } from '../../base/draw/IsCopied.ts';
import type { Beat } from '../../base/stores/Scene.ts';
import type { DrawingProps, SceneFields } from '../../base/picture/PictureEntry.ts';
import type { SceneFacts, SceneProps } from '../../base/picture/SceneFacts.ts';

type Props<Facts> = DrawingProps<SceneFacts<Facts>, SceneFields>;

/** Some beats have no duration of their own, because a view stops at them. */
const BEAT_MS_MIN = 1800;

const durationOf = (beat: Beat): number => Math.max(beat.ms, BEAT_MS_MIN);

function totalOf({ beats, played }: SceneFacts<unknown>): number {
  return played.reduce((sum, i) => sum + durationOf(beats[i]!), 0);
}

/** Returns the index of the beat that is playing, if any. Of two runs, the longer one reports the end. */
function usePlayedBeat({ facts, other, plays = 0, onPlayEnd }: Props<unknown>): number | undefined {
  const [place, setPlace] = useState({ plays, step: 0 });
  if (place.plays !== plays) setPlace({ plays, step: 0 });
  const index = plays > 0 ? facts.played[place.step] : undefined;
  const beat = facts.beats[index ?? -1];
  const end = useEffectEvent(() => {
    if (!other || totalOf(facts) >= totalOf(other)) onPlayEnd?.();
  });
  useEffect(() => {
    if (beat)
      return pageClock.after(durationOf(beat), () => setPlace({ ...place, step: place.step + 1 }));
    if (place.plays > 0) end();
    return undefined;
  }, [beat, place]);
  return index;
}

/** Returns a drawing that shows a slide's beat. In a run it rests on the result, and plays the beats with their sentences. */
export function withBeats<Facts>(Drawing: ComponentType<SceneProps<Facts>>) {
  return function RunScene(props: Props<Facts>) {
    const { t } = useTranslation('runScene');
    const { facts, other, place, isAlone } = props;
    const { choices } = props.picture;
    const index = usePlayedBeat(props);
    const beat = facts.beats[index ?? -1];
    if (!facts.found)
      return (
        <div className="run-scene-absent spaced">
          <p>{t('nothing')}</p>
          <samp className="pre-wrap">{facts.output}</samp>
        </div>
      );
    if (isAlone)
      return (
        <div className="slide-scene">
          <Drawing facts={facts.found} beat={props.beat ?? facts.resting} choices={choices} />
        </div>
      );
    const caption = beat && <RichText text={t(beat.caption, literals(beat.params))} />;
    return (
      <div className="run-scene flex-column" data-resting={caption ? undefined : ''}>
        <div className="run-scene-stage flex-column">
          <IsCopied value={!beat}>
            <Drawing
              facts={facts.found}
              beat={index ?? facts.resting}
              choices={choices}
              run={{ other: other?.found, place }}
            />
          </IsCopied>
        </div>
        <output data-id="scene/beat">{caption}</output>
      </div>
    );
  };
}
