import { useEffect, useState } from 'react';
import { covers } from 'virtual:syllabus';
import type { Cover } from '../../../course/lessons/course/describeItem.ts';
import type {
  CourseChapter,
  CourseItem,
  Syllabus,
} from '../../../course/lessons/course/Syllabus.ts';

async function loadCover(course: string, { key, file }: CourseItem): Promise<Cover | undefined> {
  if (file !== undefined) return (await import('./savedCourses.ts')).savedCover(course, file);
  return (await covers[key]?.())?.default;
}

/** Returns the cover of a chapter's first lecture: undefined while it loads, and null if there is none. */
export function useCover({ id }: Syllabus, chapter: CourseChapter): Cover | null | undefined {
  const lecture = chapter.understand.find(({ kind }) => kind === 'lecture');
  const [loaded, setLoaded] = useState<{ key: string; cover: Cover | undefined }>();
  useEffect(() => {
    if (!lecture) return undefined;
    let isWanted = true;
    // The page is complete without its cover, so a failed download needs no notice.
    void loadCover(id, lecture)
      .catch(() => undefined)
      .then((cover) => isWanted && setLoaded({ key: lecture.key, cover }));
    return () => {
      isWanted = false;
    };
  }, [id, lecture]);
  if (!lecture) return null;
  return loaded?.key === lecture.key ? (loaded.cover ?? null) : undefined;
}
