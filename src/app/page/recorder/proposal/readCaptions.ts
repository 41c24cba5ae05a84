import type { Journey } from '../../../../protocol/journey.ts';
import { literals } from '../../../../protocol/markup.ts';
import { translate } from '../../../base/kit/translate.ts';
import { captionHop, usePlayback } from '../../../base/stores/playback.ts';
import { useRestingCaption } from '../../../base/stores/restingCaption.ts';
import { useScene } from '../../../base/stores/sceneStore.ts';
import { hopSentence } from '../../../base/stores/useSay.ts';
import { useRequest } from '../../../views/application/request/requestStore.ts';
import type { MomentSlide } from '../Recording.ts';

/** What the page says about its picture. */
export interface Captions {
  /** The caption of what the teacher has opened, and that of what has appeared by itself. */
  readonly opened: string;
  readonly background: string;
  readonly isProblem: boolean;
  readonly resting: string;
  readonly hop: string;
  /** A request that has ended. */
  readonly journey: Journey | undefined;
}

/** Returns the index of the stop at which a request was blocked, or else at which it was routed. */
function decisiveStop({ stops }: Journey): number | undefined {
  return [
    stops.findIndex(({ last }) => last),
    stops.findIndex(({ code }) => /^(ingress|route|service)\./.test(code)),
  ].find((index) => index >= 0);
}

/** Returns the captions of a picture that the page does not show, with its request if it has one. */
export function ownCaptions(journey: Journey | undefined): Captions {
  const stop = journey?.stops.at(decisiveStop(journey) ?? -1);
  const opened = stop ? translate(`request:say.${stop.code}`, literals(stop.params)) : '';
  return {
    opened,
    journey,
    background: '',
    isProblem: false,
    resting: '',
    hop: '',
  };
}

/** Notes what the page says right now. The returned function words it. */
export function readCaptions({ stop, hop }: MomentSlide['picture']): () => Captions {
  const { owner, scene, beat: current, note } = useScene.getState();
  const { journey } = useRequest.getState();
  const finished = owner === 'request' && journey?.stops.length === stop ? journey : undefined;
  const beat = scene?.beats[(finished && decisiveStop(finished)) ?? current];
  const isLoading = owner === 'time' && beat?.result === 'progress';
  // A summary says the same about every application.
  const isIdle = owner === 'summary' || isLoading;
  // These appear by themselves, and stay while the teacher does other things.
  const isBackground = owner === 'load' || owner === 'rollout';
  const playback = usePlayback.getState();
  // Only a hop at which the teacher has paused is the subject. Any other is merely the latest.
  const isChosen = hop && hop !== 'failure' && !playback.playing;
  const drawn = isChosen ? captionHop(playback) : undefined;
  const resting = useRestingCaption.getState();
  const word = () => (beat ? translate(beat.caption, literals(beat.params)) : (note?.text ?? ''));
  // The texts of other pictures are loaded only in the page's language.
  const untranslated = owner === 'request' || owner === 'rollout' ? undefined : word();
  return () => {
    const claimed = isIdle ? '' : (untranslated ?? word());
    return {
      opened: isBackground ? '' : claimed,
      background: isBackground ? claimed : '',
      isProblem: owner === 'problem',
      resting,
      hop: drawn ? hopSentence(drawn, playback.grouped) : '',
      journey: finished,
    };
  };
}
