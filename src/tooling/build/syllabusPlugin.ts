import { basename, join } from 'node:path';
import * as v from 'valibot';
import type { Plugin } from 'vite';
import type { CourseFile } from '../../course/lessons/course/CourseFile.ts';
import { CHAPTER_COURSE } from '../../course/lessons/course/CourseFile.ts';
import type { Cover } from '../../course/lessons/course/describeItem.ts';
import { coverIn, describeItem, ITEM_HEAD } from '../../course/lessons/course/describeItem.ts';
import { oneChapter } from '../../course/lessons/course/resolveCourse.ts';
import { filesBelow } from './filesBelow.ts';
import { readYaml } from './readYaml.ts';

const SCENARIOS = join(import.meta.dirname, '../../course/scenarios');
const INDEX = 'virtual:syllabus';
const COVER = 'virtual:syllabus/cover.';

const FOLDERS = [
  ['lecture', 'lectures'],
  ['experiment', 'experiments'],
  ['lesson', 'courses'],
] as const;

/** Released links name these lists of lessons in `section=`. */
const FORMER_COURSES = [
  'first',
  'concepts',
  'fix',
  'network',
  'config',
  'workloads',
  'tools',
  'cluster',
  'incidents',
];

type ReadYaml = (path: string) => unknown;

function formerCourse(index: CourseFile & { lessons: string[] }): CourseFile {
  return oneChapter(
    index,
    index.lessons.map((name) => `lesson/${basename(name, '.yaml')}`),
  );
}

function indexCode(read: ReadYaml): string {
  const all = FOLDERS.flatMap(([kind, folder]) =>
    filesBelow(join(SCENARIOS, folder))
      .filter((file) => file.endsWith('.yaml') && basename(file) !== 'course.yaml')
      .map((file) => ({ kind, head: v.parse(ITEM_HEAD, read(`${folder}/${file}`)) })),
  );
  const data = {
    course: v.parse(CHAPTER_COURSE, read('course.yaml')),
    firstEdition: v.parse(CHAPTER_COURSE, read('firstEdition.yaml')),
    formerCourses: FORMER_COURSES.map((id) =>
      formerCourse(read(`courses/${id}/course.yaml`) as Parameters<typeof formerCourse>[0]),
    ),
    items: all.map(({ kind, head }) => describeItem(kind, head)),
  };
  const covers = all
    .filter(({ head }) => coverIn(head))
    .map(({ head: { id } }) => `'lecture/${id}': () => import('${COVER}${id}.js')`);
  return Object.entries(data)
    .map(([name, value]) => `export const ${name} = ${JSON.stringify(value)};`)
    .concat(`export const covers = { ${covers.join()} };`)
    .join('\n');
}

function readCover(lecture: string, read: ReadYaml): Cover | undefined {
  return coverIn(v.parse(ITEM_HEAD, read(`lectures/${lecture}.yaml`)));
}

/** Lists the built-in course at build time, so that its page needs neither a parser nor any item's file. */
export function syllabusPlugin(): Plugin {
  return {
    name: 'syllabus',
    resolveId: { filter: { id: /^virtual:syllabus/ }, handler: (id) => `\0${id}` },
    load: {
      filter: { id: /^\0virtual:syllabus/ },
      handler(id) {
        const read: ReadYaml = (path) => {
          try {
            return readYaml(join(SCENARIOS, path));
          } catch (error) {
            return this.error(`scenarios/${path}: ${(error as Error).message}`);
          }
        };
        if (id === `\0${INDEX}`) return indexCode(read);
        return `export default ${JSON.stringify(readCover(id.split('.')[1]!, read))};`;
      },
    },
  };
}
