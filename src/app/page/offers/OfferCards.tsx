import { MoveRight, Users } from 'lucide-react';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { PodRow } from '../../../protocol/rows.ts';
import { lookOf } from '../../base/draw/things.ts';
import { Button } from '../../base/kit/Button.tsx';
import { Mark } from '../../base/kit/Mark.tsx';
import { startCourse } from '../curriculum/bar/startCourse.ts';
import { Bubble } from './Bubble.tsx';
import type { Offer } from './offers.ts';

function PodTile({ mark = 'ready' }: { mark?: 'ready' | 'error' }) {
  return (
    <span {...lookOf('pod', mark === 'ready' ? 'good' : 'failed', 'offer-pod')}>
      <Mark name={mark} />
    </span>
  );
}

const PICTURES: Readonly<Record<Offer | 'users', ReactNode>> = {
  three: [1, 2, 3].map((n) => <PodTile key={n} />),
  request: (
    <>
      <PodTile />
      <span className="offer-packet" />
      <PodTile />
    </>
  ),
  break: (
    <>
      <PodTile mark="error" />
      <MoveRight size={26} strokeWidth={1.75} />
      <PodTile />
    </>
  ),
  users: (
    <>
      <Users size={24} strokeWidth={1.75} />
      <span className="offer-packet" />
      <PodTile />
    </>
  ),
};

interface Props {
  readonly pods: readonly PodRow[];
  readonly left: readonly Offer[];
  readonly onTake: (offer: Offer | 'users') => void;
  readonly onClose: () => void;
}

/** Renders the offers that are left and the shop, each with a picture of what it does, and a link to the course. */
export function OfferCards({ pods, left, onTake, onClose }: Props) {
  const { t } = useTranslation('offers');
  return (
    <Bubble name={t('name')} pods={pods} onClose={onClose}>
      {[...left, 'users' as const].map((offer) => (
        <Button
          key={offer}
          look="plain"
          className="offer side-text"
          data-id={`offer/${offer}`}
          onClick={() => onTake(offer)}
        >
          <span className="offer-picture flex-row" aria-hidden>
            {PICTURES[offer]}
          </span>
          <b className="heading">{t(offer)}</b> {t(`${offer}.how`)}
        </Button>
      ))}
      <Button
        look="link"
        className="offer-course"
        data-id="button/start-course"
        onClick={() => void startCourse()}
      >
        {t('course.invite')}
      </Button>
    </Bubble>
  );
}
