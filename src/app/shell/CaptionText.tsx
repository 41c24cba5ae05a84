import { late } from '../kit/late.tsx';
import { RichText } from '../kit/RichText.tsx';
import { HopText } from '../sequence/HopText.tsx';
import { captionHop, litHop, usePlayback } from '../stores/playback.ts';
import { useTime } from '../stores/timeStore.ts';
import { useView } from '../stores/viewStore.ts';
import type { Hop } from '../story/Hop.ts';

const NowText = late(async () => (await import('./NowText.tsx')).NowText);

/** At a plain pace a hop of this age no longer describes the cluster, µs. */
const OUTDATED_US = 20e6;

/** Returns the hop that the caption is about; `now` when the clock has left the last one far behind. */
export function useCaptionHop(): Hop | 'now' | undefined {
  const hop = usePlayback(captionHop);
  const at = usePlayback((p) => (p.lit === p.shown ? litHop(p)?.at : undefined));
  const plain = useView((s) => s.pace !== 'story');
  const outdated = useTime((s) => plain && at !== undefined && s.now - at > OUTDATED_US);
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
