import { Presentation } from 'lucide-react';
import { useTranslation } from 'react-i18next';
import { Button } from '../../../base/kit/Button.tsx';
import { useLectures } from './lectureList.ts';
import { openLecture } from './lecturePlayer.ts';
import { LectureTitle } from './LectureTitle.tsx';
import './lecturesPage.css';

const OFFERED_MAX = 3;

/** Offers the first lectures of the index by name. */
export function LectureOffer() {
  const { t } = useTranslation('lecture');
  return (
    <span className="lecture-offer flex-wrap">
      {t('offer')}
      {useLectures()
        .slice(0, OFFERED_MAX)
        .map((entry) => (
          <Button
            key={entry.name}
            look="primary"
            size="large"
            icon={Presentation}
            data-id={`lecture/${entry.name}`}
            onClick={() => openLecture(entry)}
          >
            <LectureTitle entry={entry} />
          </Button>
        ))}
    </span>
  );
}
