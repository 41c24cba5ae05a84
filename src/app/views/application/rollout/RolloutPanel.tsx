import { ArrowLeft, ChevronRight, Undo2 } from 'lucide-react';
import { use } from 'react';
import { useTranslation } from 'react-i18next';
import type { Rollout } from '../../../../protocol/rollout.ts';
import { PicturePlace } from '../../../base/draw/Place.ts';
import { Button } from '../../../base/kit/Button.tsx';
import { fetchClicked } from '../../../base/kit/fetchLate.ts';
import { Mark } from '../../../base/kit/Mark.tsx';
import { useEscape } from '../../../base/kit/useEscape.ts';
import { setPaused } from '../../../base/session/actions.ts';
import { passFocus } from '../../../base/stores/passFocus.ts';
import { can, useCan } from '../../../base/stores/permissions.ts';
import { useProblems } from '../../../base/stores/problemStore.ts';
import { selectWhenThere } from '../../../base/stores/selectWhenThere.ts';
import { select, useView } from '../../../base/stores/viewStore.ts';
import { setOpenedRollout, useApplication } from '../../../base/stores/applicationStore.ts';
import { nameInKey } from '../diagram/layout/keys.ts';
import { isStuck } from './isStuck.ts';
import { RolloutPicture } from './picture/RolloutPicture.tsx';
import { stateOf } from './picture/words.ts';
import { useRollouts } from './rolloutStore.ts';
import './rollout.css';

const MARKS = { running: 'creating', paused: 'pending', stuck: 'error', done: 'ready' } as const;
/** Only the newest rollouts have a button. */
const LISTED_MAX = 3;

function open(key: string): void {
  setOpenedRollout(key, { isPinned: true });
  passFocus('button/close-rollout', { preventScroll: true });
  // On a phone the picture opens at the top of a page that may be scrolled down.
  requestAnimationFrame(() =>
    document.querySelector('.in-rows .rollout')?.closest('.application-page')?.scrollTo({ top: 0 }),
  );
}

function close(): void {
  if (document.activeElement?.closest('.rollout'))
    passFocus('button/unfold-rollout', { preventScroll: true });
  setOpenedRollout('');
}

async function rollBack(key: string): Promise<void> {
  await (await fetchClicked(() => import('../problems/takeRemedy.ts')))?.rollBack(key);
}

function Buttons({ rollout: { key, paused, endedAt, revision } }: { rollout: Rollout }) {
  const { t } = useTranslation('rollout');
  const toggle = paused ? 'resume' : 'pause';
  return (
    <>
      {key.startsWith('Deployment/') && (paused || endedAt === 0) && (
        <Button
          size="small"
          data-id="button/pause-rollout"
          aria-label={t(`${toggle}.name`)}
          onClick={() => void setPaused(key, !paused)}
        >
          {t(toggle)}
        </Button>
      )}
      <Button
        size="small"
        icon={Undo2}
        data-id="button/roll-back"
        disabled={paused || revision === 1}
        title={paused ? t('resumeFirst') : undefined}
        onClick={() => void rollBack(key)}
      >
        {t('rollBack')}
      </Button>
    </>
  );
}

function Folded({ rollout }: { rollout: Rollout }) {
  const { t } = useTranslation('rollout');
  const state = useProblems((all) => stateOf(rollout, isStuck(all, rollout)));
  const name = nameInKey(rollout.key);
  return (
    <section className="rollout-folded" aria-label={t('name', { name })}>
      <Button
        data-id="button/unfold-rollout"
        aria-expanded={false}
        title={name}
        onClick={() => open(rollout.key)}
      >
        <Mark name={MARKS[state]} />
        <span className="flex-row grow">
          <b className="cut">
            {t('title')} {name}
          </b>
          <span className="dim cut">{t(`state.${state}`)}</span>
        </span>
        <ChevronRight className="ic" size={14} aria-hidden="true" />
      </Button>
    </section>
  );
}

/** A button for each recent rollout whose picture is closed. A place that saves height has none for a finished one, unless it changed the image. */
export function RolloutList() {
  const all = useRollouts((s) => s.all);
  const opened = useApplication((s) => s.rollout);
  const { savesHeight } = use(PicturePlace);
  const listed = all
    .filter(({ key }) => key !== opened)
    .filter(({ endedAt, image }) => !savesHeight || endedAt === 0 || image)
    .sort((a, b) => Number(a.endedAt === 0) - Number(b.endedAt === 0))
    .slice(-LISTED_MAX);
  if (!useCan('seeCauses') || listed.length === 0) return null;
  return (
    <div className="rollout-list">
      {listed.map((rollout) => (
        <Folded key={rollout.key} rollout={rollout} />
      ))}
    </div>
  );
}

/** The picture of a rollout with its buttons, in place of the diagram. */
export function RolloutPanel({ rollout }: { rollout: Rollout }) {
  const { t } = useTranslation('rollout');
  const stuck = useProblems((all) => isStuck(all, rollout));
  useEscape(() => (useView.getState().selected === '' ? close() : select('')), 'view');
  return (
    <section
      className="rollout flex-column"
      style={{ '--sets': Math.max(2, rollout.sets.length) }}
      aria-label={t('name', { name: nameInKey(rollout.key) })}
    >
      <div className="rollout-box">
        <RolloutPicture {...{ rollout, stuck }} onSelect={selectWhenThere} />
      </div>
      <div className="rollout-buttons flex-row">
        <Button size="small" icon={ArrowLeft} data-id="button/close-rollout" onClick={close}>
          {t('close')}
        </Button>
        {can('change') && <Buttons rollout={rollout} />}
      </div>
    </section>
  );
}
