import { useEffect } from 'react';
import { useTranslation } from 'react-i18next';
import { hasText } from '../../base/kit/translate.ts';
import { literals } from '../../../protocol/markup.ts';
import { RichText } from '../../base/kit/RichText.tsx';
import { director } from '../../base/stores/Director.ts';
import { captionHop, usePlayback } from '../../base/stores/playback.ts';
import { useScene } from '../../base/stores/sceneStore.ts';
import { useSay } from '../../base/stores/useSay.ts';
import type { Hop } from '../../base/story/Hop.ts';
import { rehearse } from './rehearse.ts';

const NEXT_SHOWN = 3;
const NONE: readonly Hop[] = [];

/** Returns the most specific speaker hint for a hop: a question and what to point at. */
function useHint(hop: Hop | undefined): string {
  const { t } = useTranslation('notes');
  const codes = hop ? [hop.code, hop.code.split('.')[0]!] : ['idle'];
  const known = codes.map((code) => `notes:hint.${code}`).find(hasText);
  return known === undefined ? '' : t(known);
}

function Next() {
  const { t } = useTranslation('notes');
  const lit = usePlayback((p) => p.lit);
  const hops = usePlayback((p) => p.story?.hops ?? NONE);
  const say = useSay();
  const { scene, beat } = useScene();
  const beats = scene?.beats.slice(beat + 1, beat + 1 + NEXT_SHOWN) ?? [];
  const story = usePlayback((p) => p.story);
  const later = hops.slice(lit).filter((h) => story && director.scenes.coveredBy(story, h.n) === 0);
  const next = later.slice(0, NEXT_SHOWN - beats.length);
  const atEnd = usePlayback(
    (p) => lit > 0 && !scene && lit >= hops.length && !p.playing && !p.travels,
  );
  useEffect(() => {
    if (atEnd) void rehearse(lit);
  }, [atEnd, lit]);
  return (
    <>
      <h2 className="subheading">{t('next')}</h2>
      <ol>
        {[...beats.entries()].map(([i, b]) => (
          <li key={`beat ${i}`}>
            <span className="hop was">{beat + i + 2}</span>
            <span>
              <RichText text={t(b.caption, literals(b.params))} />
            </span>
          </li>
        ))}
        {next.map((h) => (
          <li key={h.n}>
            <span className="hop was">{h.n}</span>
            <span>
              <RichText text={say(h)} />
            </span>
          </li>
        ))}
        {next.length + beats.length === 0 && <li className="dim">{t('nextUnknown')}</li>}
      </ol>
    </>
  );
}

/** What comes next in a presentation, and what to say about the current step. */
export function SpeakerNotes() {
  const { t } = useTranslation('notes');
  const hint = useHint(usePlayback(captionHop));
  return (
    <div className="speaker-notes">
      <Next />
      {hint !== '' && (
        <>
          <h2 className="subheading">{t('title')}</h2>
          <p className="hint">
            <RichText text={hint} />
          </p>
        </>
      )}
    </div>
  );
}
