import { ChevronRight, X } from 'lucide-react';
import type { CSSProperties } from 'react';
import { Fragment } from 'react';
import { useTranslation } from 'react-i18next';
import { Button } from '../../../base/kit/Button.tsx';
import { Card } from '../../../base/kit/Card.tsx';
import { formatNumber } from '../../../base/kit/formatNumber.ts';
import { director } from '../../../base/stores/Director.ts';
import type { ShowProps, Step } from './Show.ts';
import { pictureAt } from './Show.ts';
import { Slot } from './Subject.tsx';
import { Controls } from '../../../base/draw/Controls.tsx';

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
  const { nodes, ranked, winner } = pictureAt(p);
  const { flights, explained } = p.show;
  if (p.step === 'rest')
    return ['', '', flights.length > 0 ? `× ${flights.length}` : explained.at(-1)!.node];
  const score = winner?.score?.lead === 0 ? t('tie') : String(winner?.score?.total ?? '–');
  return [
    `${formatNumber(nodes.length)} → ${formatNumber(ranked.length)}`,
    STAGE_OF[p.step] > 0 && p.step !== 'score' ? score : '',
    p.step === 'bind' ? (winner?.name ?? '') : '',
  ];
}

/** The scheduler's three stages with their results, and the Pod. It can be closed while the Pod waits. */
export function Tray(p: ShowProps & { style?: CSSProperties }) {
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
      {!p.show.first.winner && (
        <Controls>
          <Button
            look="disc"
            icon={X}
            className="sched-close nopan"
            data-id="button/close-scene"
            label={t('story:scene.close')}
            onClick={() => director.scenes.close()}
          />
        </Controls>
      )}
    </Card>
  );
}
