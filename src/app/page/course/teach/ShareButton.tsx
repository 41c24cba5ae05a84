import { Link } from 'lucide-react';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { CourseChapter, Syllabus } from '../../../../course/lessons/course/Syllabus.ts';
import { Button } from '../../../base/kit/Button.tsx';
import { late } from '../../../base/kit/late.tsx';

const ShareCourse = late(async () => (await import('./ShareCourse.tsx')).ShareCourse);

/** Shares a course, or with a `chapter` a link that opens there. */
export function ShareButton(props: { course: Syllabus; chapter?: CourseChapter }) {
  const { t } = useTranslation('teach');
  const [isOpen, setOpen] = useState(false);
  const name = props.chapter ? 'link' : 'share';
  return (
    <>
      <Button look="bare" icon={Link} data-id={`teach/${name}`} onClick={() => setOpen(true)}>
        {t(name)}
      </Button>
      {isOpen && <ShareCourse {...props} onClose={() => setOpen(false)} />}
    </>
  );
}
