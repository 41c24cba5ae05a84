import { Presentation } from 'lucide-react';
import { useTranslation } from 'react-i18next';
import { Button } from '../../base/kit/Button.tsx';
import { useLectures } from './lectureList.ts';
import { isOwn } from './NamedLecture.ts';
import { openLecture } from './lecturePlayer.ts';
import { LectureTitle } from './LectureTitle.tsx';
import './lecturesPage.css';

const OWN_MAX = 2;

/** Offers the built-in lectures and the user's latest ones. The Lectures button lists them all. */
export function LectureOffer() {
  const { t } = useTranslation('lecture');
  const all = useLectures();
  const older = all.filter(isOwn).slice(0, -OWN_MAX);
  return (
    <span className="lecture-offer flex-wrap">
      {t('offer')}
      {all
        .filter((entry) => !older.includes(entry))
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
