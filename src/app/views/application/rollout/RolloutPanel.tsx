import { ChevronRight, SquareCheck, Undo2 } from 'lucide-react';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { Rollout } from '../../../../protocol/rollout.ts';
import { Button, CloseButton } from '../../../base/kit/Button.tsx';
import { fetchClicked } from '../../../base/kit/fetchLate.ts';
import { setPaused } from '../../../base/session/actions.ts';
import { useCausesHidden, useLessonOpen } from '../../../base/stores/lessonStore.ts';
import { useProblems } from '../../../base/stores/problemStore.ts';
import { can } from '../../../base/stores/realStore.ts';
import { selectWhenThere } from '../../../base/stores/selectWhenThere.ts';
import { nameInKey } from '../diagram/layout/keys.ts';
import { RolloutChart } from './RolloutChart.tsx';
import { closeRollout, isStuck, leadingRollout, rolloutId, useRollouts } from './rolloutStore.ts';
import './rollout.css';

function Version({ name, isNew }: { name: string; isNew: boolean }) {
  return (
    <code className={`version-chip rollout-version cut ${isNew ? 'new' : ''}`} title={name}>
      {name}
    </code>
  );
}

function ReplicaSets({ sets }: Pick<Rollout, 'sets'>) {
  if (sets.length === 0) return null;
  return (
    <div className="rollout-sets">
      <h4 className="subheading">ReplicaSet</h4>
      {sets.map(({ key, hash, version, isNew, from, to }) => (
        <Button key={key} className="flex-row" look="row" onClick={() => selectWhenThere(key)}>
          <Version name={version} isNew={isNew} />
          <code className="cut">{hash}</code>
          <b>{`${from} → ${to}`}</b>
        </Button>
      ))}
    </div>
  );
}

async function rollBack(key: string): Promise<void> {
  await (await fetchClicked(() => import('../problems/takeRemedy.ts')))?.rollBack(key);
}

function Buttons({ rollout: { key, paused, endedAt } }: { rollout: Rollout }) {
  const { t } = useTranslation('rollout');
  const toggle = paused ? 'resume' : 'pause';
  return (
    <div className="rollout-buttons flex-row">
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
        disabled={paused}
        title={paused ? t('resumeFirst') : undefined}
        onClick={() => void rollBack(key)}
      >
        {t('rollBack')}
      </Button>
    </div>
  );
}

function Finished({ name, onUnfold }: { name: string; onUnfold: () => void }) {
  const { t } = useTranslation('rollout');
  return (
    <section className="rollout-finished" aria-label={t('name', { name })}>
      <Button
        icon={SquareCheck}
        data-id="button/unfold-rollout"
        aria-expanded={false}
        title={name}
        onClick={onUnfold}
      >
        <b className="cut">
          {t('title')} {name}
        </b>
        <span className="dim grow">{t('done')}</span>
        <ChevronRight className="ic" size={14} aria-hidden="true" />
      </Button>
    </section>
  );
}

/** The newest rollout: its versions, its course between its limits, and its buttons. Once done, it is one line. */
export function RolloutPanel() {
  const { t } = useTranslation('rollout');
  const r = useRollouts(leadingRollout);
  const stuck = useProblems((all) => r?.endedAt === 0 && isStuck(all, r.key));
  const isHidden = useCausesHidden();
  const inLesson = useLessonOpen();
  const [unfolded, unfold] = useState('');
  if (!r || isHidden) return null;
  const name = nameInKey(r.key);
  // A lesson's text explains the finished chart.
  if (r.endedAt > 0 && !r.paused && !inLesson && unfolded !== rolloutId(r))
    return <Finished name={name} onUnfold={() => unfold(rolloutId(r))} />;
  const close = (): void => closeRollout(r);
  return (
    <section
      className={`rollout surface flex-column ${stuck ? 'stuck' : ''}`}
      aria-label={t('name', { name })}
    >
      <header className="flex-row">
        <h3>{t('title')}</h3>
        <span className="dim cut grow">{name}</span>
        <CloseButton size="small" label={t('close')} onClick={close} />
      </header>
      <p className="rollout-versions flex-row">
        {r.from.map((version) => (
          <Version key={version} name={version} isNew={false} />
        ))}
        → <Version name={r.to} isNew />
        {r.image && r.revision > 0 && (
          <span className="dim">{t('revision', { n: r.revision })}</span>
        )}
      </p>
      <RolloutChart rollout={r} stuck={stuck} />
      <ReplicaSets sets={r.sets} />
      {can('change') && <Buttons rollout={r} />}
    </section>
  );
}
