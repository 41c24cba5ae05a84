import { readExperiment } from '../../../../course/lessons/experiment/readExperiment.ts';
import { imageProblem } from '../../../../course/lessons/lecture/figureImage.ts';
import type { Lecture } from '../../../../course/lessons/lecture/Lecture.ts';

type Files = readonly (readonly [name: string, content: string])[];

/** Returns the files of an experiment that a slide has a copy of, in a folder with its id. */
export function experimentFiles(id: string, source: string): Files {
  const read = readExperiment(source);
  const files = 'value' in read ? Object.entries(read.value.files) : [];
  return files.map(([name, content]) => [`${id}/${name}`, content]);
}

/** Returns the files in a lecture except for images, by the names that its commands use, and whether it has requests with other data. */
export function lectureFiles({ chapters, files }: Lecture) {
  const steps = chapters.flatMap((chapter) => chapter.steps);
  const actions = steps.flatMap((step) => ('do' in step ? [...step.do] : []));
  const timed = actions.filter((action) => 'at' in action);
  const names = timed.flatMap((action) => Object.entries(action.files ?? {}));
  const experiments = steps.flatMap((step) => (step.kind === 'experiment' ? step.experiment : []));
  const contents = Object.entries(files).flatMap(([id, content]): Files => {
    if (experiments.includes(id)) return experimentFiles(id, content);
    if (!imageProblem(content)) return [];
    const own = names.flatMap(([name, other]) => (other === id ? name : []));
    return (own.length > 0 ? own : [id]).map((name) => [name, content]);
  });
  return {
    contents,
    experiments,
    hasRequests: timed.some(
      ({ body, command }) =>
        body !== undefined || /^(?:request|writeFile)$/.test(command?.do ?? ''),
    ),
  };
}
