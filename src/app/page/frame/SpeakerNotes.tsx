import { StepBack, StepForward } from 'lucide-react';
import type { RefObject } from 'react';
import { useEffect } from 'react';
import { useTranslation } from 'react-i18next';
import { hasText } from '../../base/kit/translate.ts';
import { literals } from '../../../protocol/markup.ts';
import { Button } from '../../base/kit/Button.tsx';
import { Elapsed } from '../../base/kit/Elapsed.tsx';
import { RichText } from '../../base/kit/RichText.tsx';
import { director } from '../../base/stores/Director.ts';
import { captionHop, usePlayback } from '../../base/stores/playback.ts';
import { useScene } from '../../base/stores/sceneStore.ts';
import { useSay } from '../../base/stores/useSay.ts';
import type { Hop } from '../../base/story/Hop.ts';
import { CaptionText } from './CaptionText.tsx';
import { HopBar } from './HopBar.tsx';
import { Mirror } from '../../base/kit/Mirror.tsx';
import { OwnNotes } from '../../base/kit/OwnNotes.tsx';
import type { Toggles } from './presenterKeys.ts';
import { pressForward } from './presenterKeys.ts';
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
      <h2>{t('next')}</h2>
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

interface Props {
  readonly toggles: Toggles;
  /** The map in the audience's window, and whether that window is black. */
  readonly view: RefObject<HTMLElement | null>;
  readonly blank: boolean;
  readonly began: number;
}

/** What the lecturer sees: the class's sentence, what comes next, what to say, and the time. */
export function SpeakerNotes({ toggles, view, blank, began }: Props) {
  const { t } = useTranslation('notes');
  const hop = usePlayback(captionHop);
  const hint = useHint(hop);
  const icon = { size: 16, strokeWidth: 1.75, 'aria-hidden': true } as const;
  return (
    <main className="notes">
      <header className="flex-row">
        <b>Kubarium</b>
        <HopBar />
        <Elapsed began={began} />
      </header>
      <section className="flex-column">
        <h2>{t(blank ? 'classSeesNothing' : 'classSees')}</h2>
        <p className="sees surface">
          <CaptionText hop={hop} idle={<RichText text={t('nothingYet')} />} />
        </p>
        <Mirror of={view} />
      </section>
      <section>
        <Next />
        <h2>{t('title')}</h2>
        {hint !== '' && (
          <p className="hint">
            <RichText text={hint} />
          </p>
        )}
        <OwnNotes />
      </section>
      <footer className="flex-row">
        <Button icon={StepBack} onClick={() => director.stepBack()}>
          {t('back')}
        </Button>
        <Button look="primary" onClick={pressForward}>
          {t('forward')} <StepForward {...icon} />
        </Button>
        <span className="grow" />
        <Button onClick={toggles.blank}>
          {t('blank')} <kbd>B</kbd>
        </Button>
        <Button onClick={toggles.spot}>
          {t('spot')} <kbd>L</kbd>
        </Button>
      </footer>
    </main>
  );
}
