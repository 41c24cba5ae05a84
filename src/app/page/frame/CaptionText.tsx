import type { ReactNode } from 'react';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { literals } from '../../../protocol/markup.ts';
import { late } from '../../base/kit/late.tsx';
import { ProblemNumber } from '../../base/kit/ProblemNumber.tsx';
import { RichText } from '../../base/kit/RichText.tsx';
import { APPLICATION_US, outdatedAfter, useOutdatedHop } from '../../base/stores/outdatedHop.ts';
import { HopText } from '../../panels/sequence/HopText.tsx';
import { useLeftSlide } from '../../base/stores/lectureStore.ts';
import { useIsOpen } from '../../base/item/itemStore.ts';
import { captionHop, litHop, usePlayback } from '../../base/stores/playback.ts';
import { useRestingCaption } from '../../base/stores/restingCaption.ts';
import { currentBeat, useScene } from '../../base/stores/sceneStore.ts';
import { useTime } from '../../base/stores/timeStore.ts';
import { useView } from '../../base/stores/viewStore.ts';
import { isPerPod } from '../../base/story/groups.ts';
import type { Hop } from '../../base/story/Hop.ts';
import { BeatMark } from './BeatMark.tsx';
import { HopMark } from './HopMark.tsx';
import { NowText } from './lateNowText.ts';
import { useApplicationInSight } from './useApplicationInSight.ts';

const UndoneText = late(async () => (await import('./undone/UndoneText.tsx')).UndoneText);

/** Returns the hop that the caption is about; `now` when the clock has left the last one far behind. */
export function useCaptionHop(): Hop | 'now' | undefined {
  const hop = usePlayback(captionHop);
  const at = usePlayback((p) => (p.lit === p.shown ? litHop(p)?.at : undefined));
  const story = useView((s) => s.pace === 'story');
  const isApplication = useApplicationInSight();
  const hasOwn = useRestingCaption((text) => text !== '');
  const age = usePlayback((p) =>
    hasOwn && p.playing && !p.reading ? APPLICATION_US : outdatedAfter(p, story, isApplication),
  );
  const outdated = useTime((s) => at !== undefined && s.now - at > age);
  const showsState = useScene((s) => s.owner === 'lesson');
  const isOlder = useOutdatedHop((older) => older === hop);
  const isLive = useIsOpen('liveUse');
  const isScripted = useLeftSlide((slide) => at !== undefined && at <= slide.at);
  // What a lecture's script has done was said on its slides.
  if (isLive && isScripted) return 'now';
  if (hop && (isOlder || (showsState && !story))) return 'now';
  // The view Application explains requests itself.
  return outdated || (isApplication && hop?.code.startsWith('packet')) ? 'now' : hop;
}

/** Keeps the sentence as it first appeared; equal hops that join while it is read are only counted. */
function SteadyText({ hop, grouped }: { hop: Hop; grouped: boolean }) {
  const [first] = useState(hop);
  return (
    <>
      <HopText hop={first} grouped={grouped} />
      {hop.count > first.count && !hop.failed && !isPerPod(hop) && (
        <span className="joined" aria-hidden data-count={hop.count} />
      )}
    </>
  );
}

interface CaptionTextProps {
  readonly hop: Hop | 'now' | undefined;
  readonly idle: ReactNode;
}

/** The number and the sentence of the caption, as a polite live region; `idle` before any story. */
export function CaptionText({ hop: about, idle }: CaptionTextProps) {
  const { t } = useTranslation('story');
  const grouped = usePlayback((p) => p.grouped);
  const beat = useScene(currentBeat);
  const undone = usePlayback((p) => p.undone !== undefined) && !beat;
  const note = useScene((s) => s.note);
  const owner = useScene((s) => s.owner);
  const hop = beat || undone || note ? null : about;
  return (
    <>
      {beat && <BeatMark />}
      {note?.n && note.tone && <ProblemNumber n={note.n} tone={note.tone} />}
      {hop && hop !== 'now' && <HopMark hop={hop} />}
      <output
        className="grow"
        aria-live={beat?.silent ? 'off' : 'polite'}
        data-id="caption"
        data-owner={owner}
      >
        {beat && <RichText text={t(beat.caption, literals(beat.params))} />}
        {note && <RichText text={note.text} />}
        {undone && !note && <UndoneText />}
        {hop === undefined && idle}
        {hop === 'now' && <NowText />}
        {hop && hop !== 'now' && (
          <SteadyText key={`${hop.id} ${hop.code} ${hop.object}`} hop={hop} grouped={grouped} />
        )}
      </output>
    </>
  );
}
