import { zipSync } from 'fflate/browser';
import i18next from 'i18next';
import { toBytes } from '../../../../engine/go/bytes.ts';
import { projectFiles } from '../../../../course/lessons/project.ts';
import { download } from '../../../base/kit/download.ts';
import { safeNames, UNIX_FILES } from '../../../panels/editor/opening/zipNames.ts';
import { EDITOR_FILES } from '../../../panels/terminal/editorFiles.ts';
import type { Entry } from '../../curriculum/catalogue.ts';
import { buttonsOf } from '../buttonsOf.ts';
import { usePlayer } from '../playerStore.ts';
import { realClusterSteps } from './realClusterSteps.ts';
import { courseProjects, earlierLessons, savedFiles } from './savedProject.ts';

/** Returns the newest buttons of each project, up to the open task. */
function projectButtons(entry: Entry) {
  const { index = 0, vars = {} } = usePlayer.getState().status ?? {};
  const all = [...earlierLessons(entry), entry].map(({ lesson }) => {
    const last = lesson === entry.lesson ? index : lesson.tasks.length;
    return [lesson.project!, buttonsOf(lesson, last, vars)] as const;
  });
  return new Map(all.filter(([, buttons]) => buttons.length > 0));
}

/** Saves a zip of the open lesson's folder and the course's other projects, with the steps for a real cluster. */
export function downloadProjects(entry: Entry): void {
  const projects = new Map(courseProjects(entry));
  const { project = '', tasks } = entry.lesson;
  const { status } = usePlayer.getState();
  // A finished lesson opens at its start again.
  const earlier = status?.index === 0 && status.hasChanged === false && savedFiles(entry);
  projects.set(project, earlier || projectFiles(EDITOR_FILES, project));
  const files = [...projects.values()].flatMap((folder) => Object.entries(folder));
  files.push([
    'README.md',
    realClusterSteps(
      projects,
      i18next.getFixedT(null, 'project'),
      new Map([[project, tasks.at(-1)!.visit]]),
      projectButtons(entry),
    ),
  ]);
  const names = safeNames(files.map(([name]) => name));
  const named = files.map(([, text], n) => [names[n]!, toBytes(text)] as const);
  const bytes = zipSync(Object.fromEntries(named), UNIX_FILES);
  download(`${[...projects.keys()].join('-')}.zip`, new Blob([bytes.slice()]));
}
