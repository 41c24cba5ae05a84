import { ArrowRight } from 'lucide-react';
import { use } from 'react';
import { useTranslation } from 'react-i18next';
import { Button } from '../../../base/kit/Button.tsx';
import { Card } from '../../../base/kit/Card.tsx';
import { PendingPod } from './PendingPod.tsx';
import { amountText } from './amountText.ts';
import type { ShowProps } from './Show.ts';
import { pictureAt } from './Show.ts';
import { SceneControls } from './SceneControls.ts';
import { Controls } from '../../../base/draw/Controls.tsx';

const isBound = ({ step }: ShowProps): boolean => step === 'bind' || step === 'rest';

/** The Pod that waits for its turn, or its empty slot once it has left. */
export function Slot(p: ShowProps) {
  const { pod, uid } = pictureAt(p);
  const controls = use(SceneControls);
  const card = <PendingPod pod={pod} count={p.show.waiting} />;
  return (
    <span className="sched-slot" aria-hidden="true">
      {!isBound(p) &&
        (controls ? (
          <Controls instead={card}>
            <Button
              look="plain"
              className="nopan"
              tabIndex={-1}
              onClick={() => controls.select(uid)}
            >
              {card}
            </Button>
          </Controls>
        ) : (
          card
        ))}
    </span>
  );
}

/** Without the map: the Pod with its requests, and then the way by which its node learns of it. */
export function Subject(p: ShowProps) {
  const { t } = useTranslation('schedule');
  const { milliCPU: cpu, memory } = pictureAt(p).requests;
  const amounts = [
    cpu > 0 && `${amountText('cpu', cpu)} CPU`,
    memory > 0 && amountText('memory', memory),
  ];
  const amount = amounts.filter(Boolean).join(', ');
  return isBound(p) ? (
    <div className="sched-subject flex-row" aria-hidden="true">
      <Card>{t('scheduler')}</Card>
      <ArrowRight />
      <Card>kube-apiserver</Card>
      <ArrowRight />
      <Card>kubelet</Card>
    </div>
  ) : (
    <div className="sched-subject flex-row">
      <Slot {...p} />
      {amount ? t('asks', { amount }) : t('asksNothing')}
    </div>
  );
}
