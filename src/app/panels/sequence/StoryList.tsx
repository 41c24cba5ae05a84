import { useTranslation } from 'react-i18next';
import { Button } from '../../base/kit/Button.tsx';
import { duration } from '../../base/kit/clock.ts';
import { reveal } from '../../base/kit/reveal.ts';
import { director } from '../../base/stores/Director.ts';
import { usePlayback } from '../../base/stores/playback.ts';
import type { Hop } from '../../base/story/Hop.ts';
import { HopText } from './HopText.tsx';
import './sequence.css';

function Row({ hop, lit, since }: { hop: Hop; lit: boolean; since: number }) {
  return (
    <li
      ref={lit ? reveal : undefined}
      className={lit ? 'lit' : ''}
      aria-current={lit ? 'step' : undefined}
    >
      <Button look="row" onClick={() => director.look(hop.n)}>
        <span className={`hop ${lit ? '' : 'was'} ${hop.failed ? 'fail' : ''}`}>{hop.n}</span>
        <span className="grow">
          <HopText hop={hop} />
        </span>
        <span className="dim nowrap">+{duration(Math.max(0, hop.at - since))}</span>
      </Button>
    </li>
  );
}

/** The story in words, one line a hop with the time since the hop before: on the phone, and beside the sequence diagram. */
export function StoryList() {
  const { t } = useTranslation('sequence');
  const story = usePlayback((p) => p.story);
  const shown = usePlayback((p) => p.shown);
  const lit = usePlayback((p) => p.lit);
  if (!story || shown === 0) return <p className="notyet">{t('empty')}</p>;
  return (
    <ol className="steps">
      {story.hops.slice(0, shown).map((h, i) => (
        <Row key={h.n} hop={h} lit={h.n === lit} since={(story.hops[i - 1] ?? h).at} />
      ))}
    </ol>
  );
}
