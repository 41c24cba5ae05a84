import type { CourseChapter, Syllabus } from '../../../course/lessons/course/Syllabus.ts';
import { useCover } from '../curriculum/useCover.ts';
import { Figure } from '../lectures/pictures/Figure.tsx';

const WATER = 'M10 70q25-18 50 0t50 0t50 0t50 0t50 0t50 0V198q0 12-12 12H22q-12 0-12-12z';
const WEEDS = 'M42 207q-12-16 0-32t0-32M58 207q10-11 0-22t0-20M278 207q-9-10 0-20t0-16';

/** The figure of a chapter's lecture, or else its number in a tank. */
export function Cover({ course, chapter }: { course: Syllabus; chapter: CourseChapter }) {
  const cover = useCover(course, chapter);
  if (cover !== null) return <div className="course-cover">{cover && <Figure {...cover} />}</div>;
  return (
    <svg className="course-tank" viewBox="0 0 320 220" aria-hidden>
      <rect x={1} y={1} width={318} height={218} rx={20} />
      <path className="course-water" d={WATER} />
      <path className="course-weeds" d={WEEDS} />
      <circle cx={258} cy={126} r={7} />
      <circle cx={274} cy={104} r={4.5} />
      <circle cx={262} cy={90} r={3} />
      <text x={160} y={174}>
        {course.chapters.indexOf(chapter) + 1}
      </text>
    </svg>
  );
}
