import { ChevronRight, X } from 'lucide-react';
import type { CSSProperties } from 'react';
import { Fragment } from 'react';
import { useTranslation } from 'react-i18next';
import { Button } from '../../../base/kit/Button.tsx';
import { Card } from '../../../base/kit/Card.tsx';
import { PendingPod } from './PendingPod.tsx';
import { formatNumber } from '../../../base/kit/formatNumber.ts';
import { director } from '../../../base/stores/Director.ts';
import { select } from '../../../base/stores/viewStore.ts';
import type { ShowProps, Step } from './Show.ts';
import { pictureAt } from './Show.ts';

const STAGES = ['filter', 'score', 'bind'] as const;
const STAGE_OF: Readonly<Record<Step, number>> = {
  filter: 0,
  pending: 0,
  preempt: 0,
  score: 1,
  choose: 1,
  second: 1,
  bind: 2,
  rest: 2,
};

function useResults(p: ShowProps): readonly string[] {
  const { t } = useTranslation('schedule');
  const { nodes, ranked, tied, winner } = pictureAt(p);
  if (p.step === 'rest') return ['', '', `× ${p.show.flights.length}`];
  const score = tied.length > 0 ? t('draw') : String(winner?.total ?? '–');
  return [
    `${formatNumber(nodes.length)} → ${formatNumber(ranked.length)}`,
    STAGE_OF[p.step] > 0 && p.step !== 'score' ? score : '',
    p.step === 'bind' ? (winner?.name ?? '') : '',
  ];
}

/** The Pod that waits for its turn, or its empty slot once it has left. */
export function Slot(p: ShowProps) {
  const { pod, uid } = pictureAt(p);
  const left = p.step === 'bind' || p.step === 'rest';
  return (
    <span className="sched-slot" aria-hidden="true">
      {!left && (
        <Button look="plain" className="nopan" tabIndex={-1} onClick={() => select(uid)}>
          <PendingPod pod={pod} count={p.show.waiting} />
        </Button>
      )}
    </span>
  );
}

/** The scheduler's three stages with their results, and the Pod. `closable` adds a button to one that waits. */
export function Tray(p: ShowProps & { closable: boolean; style?: CSSProperties }) {
  const { t } = useTranslation(['schedule', 'story']);
  const results = useResults(p);
  const now = STAGE_OF[p.step];
  return (
    <Card floating className="sched-tray" style={p.style}>
      {STAGES.map((stage, i) => (
        <Fragment key={stage}>
          {i > 0 && <ChevronRight />}
          <span
            className={`sched-stage ${i < now ? 'done' : i === now ? 'now' : ''}`}
            aria-hidden="true"
          >
            <b>{t(`step.${stage}`)}</b>
            <small>{results[i]}</small>
          </span>
        </Fragment>
      ))}
      <Slot {...p} />
      {p.closable && !p.show.first.winner && (
        <button
          type="button"
          className="sched-close nopan"
          data-id="button/close-scene"
          aria-label={t('story:scene.close')}
          onClick={() => director.scenes.close()}
        >
          <X />
        </button>
      )}
    </Card>
  );
}
