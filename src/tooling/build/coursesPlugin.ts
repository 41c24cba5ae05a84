import { join, posix } from 'node:path';
import type { Plugin } from 'vite';
import { normalizePath } from 'vite';
import { filesBelow } from './filesBelow.ts';

const COURSES = normalizePath(join(import.meta.dirname, '../../course/scenarios/courses'));
const INDEX = 'virtual:courses';
const COURSE = 'virtual:courses/course.';

const filesOf = (folder: string): readonly string[] =>
  filesBelow(join(COURSES, folder)).filter((file) => file.endsWith('.yaml'));

function indexCode(): string {
  const folders = new Set(filesOf('.').map((file) => posix.dirname(file)));
  const entries = [...folders].map(
    (folder) =>
      `{ files: ${JSON.stringify(filesOf(folder))}, load: () => import('${COURSE}${folder}.js') }`,
  );
  return `export default [${entries.join()}];`;
}

function courseCode(folder: string): string {
  const files = filesOf(folder);
  const imports = files.map(
    (file, index) =>
      `import text${index} from ${JSON.stringify(`${COURSES}/${folder}/${file}?raw`)};`,
  );
  const entries = files.map((file, index) => `${JSON.stringify(file)}: text${index}`);
  return `${imports.join('')}export default { ${entries.join()} };`;
}

/** Makes each built-in course a download of its own, so that a link to a lesson needs only one. */
export function coursesPlugin(): Plugin {
  return {
    name: 'courses',
    resolveId: { filter: { id: /^virtual:courses/ }, handler: (id) => `\0${id}` },
    load: {
      filter: { id: /^\0virtual:courses/ },
      handler: (id) => (id === `\0${INDEX}` ? indexCode() : courseCode(id.split('.')[1]!)),
    },
  };
}
