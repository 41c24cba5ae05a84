import { late } from '../kit/late.tsx';
import { RichText } from '../kit/RichText.tsx';
import { HopText } from '../sequence/HopText.tsx';
import { captionHop, litHop, usePlayback } from '../stores/playback.ts';
import { useTime } from '../stores/timeStore.ts';
import { useView } from '../stores/viewStore.ts';
import type { Hop } from '../story/Hop.ts';

const NowText = late(async () => (await import('./NowText.tsx')).NowText);

/** A hop of this age no longer describes the cluster, µs. Story pace skips gaps while a caption is read. */
const OUTDATED_US = 20e6;
const STORY_OUTDATED_US = 60e6;

/** Returns the hop that the caption is about; `now` when the clock has left the last one far behind. */
export function useCaptionHop(): Hop | 'now' | undefined {
  const hop = usePlayback(captionHop);
  const at = usePlayback((p) => (p.lit === p.shown ? litHop(p)?.at : undefined));
  const story = useView((s) => s.pace === 'story');
  // After a fault, minutes pass between the hops, and the last one explains the wait.
  const waits = usePlayback((p) => !p.playing || p.story?.hops[0]?.kind === 'work');
  const age = story ? STORY_OUTDATED_US : OUTDATED_US;
  const outdated = useTime((s) => !(story && waits) && at !== undefined && s.now - at > age);
  return outdated ? 'now' : hop;
}

/** The number and the sentence of the caption, as a polite live region; `idle` before any story. */
export function CaptionText({ hop, idle }: { hop: Hop | 'now' | undefined; idle: string }) {
  const grouped = usePlayback((p) => p.grouped);
  return (
    <>
      {typeof hop === 'object' && (
        <span className={`hop ${hop.failed ? 'fail' : ''}`}>{hop.n}</span>
      )}
      <output className="grow" aria-live="polite" data-id="caption">
        {hop === undefined && <RichText text={idle} />}
        {hop === 'now' && <NowText />}
        {typeof hop === 'object' && <HopText hop={hop} grouped={grouped} />}
      </output>
    </>
  );
}
