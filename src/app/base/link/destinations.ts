import type { Address } from './address.ts';
import { queryParameters, fragmentParameters } from './address.ts';

/** A kind of thing that the page opens. `page/frame/moves/destinations` has the code that enters each. */
export interface Destination {
  /** Matches the query and the fragment of its URLs. */
  readonly url: RegExp;
  /** The parameters that describe its item, and that the next item does not inherit. The first names it. */
  readonly parameters: readonly string[];
  /** The files below `app/page` with which it begins. */
  readonly sources: readonly string[];
  /** The files that its picture needs after those. */
  readonly laterSources?: readonly string[];
  /** Whether the page's cluster starts before it appears, after its text, or not for it. */
  readonly cluster: 'first' | 'later' | 'never';
  /** The scenario whose stored boot it most likely needs. */
  readonly boot?: string;
  /** What it takes over from the item before. Everything else is released. */
  readonly keeps: readonly ('frame' | 'lesson')[];
  /** Selects an element that exists once it has its picture, and the one that then gets the focus. */
  readonly drawn: string;
  readonly heading: string;
}

export type DestinationName =
  | 'experiment'
  | 'article'
  | 'slides'
  | 'lesson'
  | 'course'
  | 'playground';

/** A URL leads to the first that matches. The build reads this table too, so it is plain data. */
export const DESTINATIONS: Readonly<Record<DestinationName, Destination>> = {
  experiment: {
    url: /[?&#;]experiment(?:[=&#]|$)/,
    parameters: ['experiment', 'case', 'values', 'predict'],
    sources: ['frame/moves/destinations/experiment.tsx'],
    laterSources: ['experimentFiles/loadLinkedExperiment.ts', 'experiments/ExperimentView.tsx'],
    cluster: 'never',
    keeps: [],
    drawn: '.experiment[aria-busy=false], .experiment-missing',
    heading: 'main h2',
  },
  article: {
    url: /^(?=.*[?&#;]lecture=).*[?&#;]read=1(?:[&#]|$)/,
    parameters: ['lecture', 'step', 'read'],
    sources: ['frame/moves/destinations/article.ts', 'frame/reader/ReaderPage.tsx'],
    cluster: 'later',
    boot: 'lesson',
    keeps: [],
    drawn: '.reader-picture[aria-busy=false]',
    heading: 'main',
  },
  slides: {
    url: /[?&#;]lecture=/,
    parameters: ['lecture', 'step'],
    sources: ['frame/moves/destinations/slides.ts', 'recorder/RecordableLectureView.tsx'],
    cluster: 'first',
    boot: 'default',
    keeps: [],
    drawn: '.lecture[aria-busy=false]',
    heading: 'main',
  },
  lesson: {
    url: /^(?!.*#(?:.*&)?course=\d+\.).*[?&#;](?:lesson|course|exam)=/,
    parameters: ['lesson', 'course', 'exam'],
    sources: [
      'frame/moves/destinations/lesson.ts',
      'frame/lesson/LessonRoom.tsx',
      'lessons/task/TaskPane.tsx',
    ],
    cluster: 'first',
    boot: 'lesson',
    keeps: ['frame', 'lesson'],
    drawn: '.task-pane:not([data-phase=preparing])',
    heading: '.task-pane h2',
  },
  course: {
    url: /[?&#;](?:panel=lessons|course=)/,
    parameters: [],
    sources: ['frame/moves/destinations/course.ts', 'course/Lessons.tsx'],
    cluster: 'later',
    keeps: ['frame', 'lesson'],
    drawn: '.lessons',
    heading: '[data-id="course/question"], .lessons:not(:has([data-id="course/question"])) h2',
  },
  playground: {
    url: /^/,
    parameters: [],
    sources: [],
    cluster: 'first',
    keeps: ['frame'],
    drawn: 'main',
    heading: 'main',
  },
};

/** The parameters of all kinds of items. */
export const ITEM_PARAMETERS = Object.values(DESTINATIONS).flatMap(({ parameters }) => parameters);

/** Returns where a URL leads. An embed that names an experiment has its own start, or else ignores it. */
export function destinationOf({ search, hash }: Address): DestinationName {
  const query = queryParameters(search);
  return (Object.keys(DESTINATIONS) as DestinationName[])
    .filter((name) => name !== 'experiment' || !query.has('embed'))
    .find((name) => DESTINATIONS[name].url.test(`?${query}${hash}`))!;
}

/** Returns the experiment, lecture or lesson that a URL names, or '' for the user's own cluster. */
export function itemOf({ search, hash }: Address): string {
  const all = new Map([...queryParameters(search), ...fragmentParameters(hash)]);
  const kind = Object.values(DESTINATIONS)
    .flatMap(({ parameters }) => parameters[0] ?? [])
    .find((name) => all.has(name));
  return kind ? `${kind}/${all.get(kind)}` : '';
}

/** Returns the code of `#course=CODE`, if a URL has one. */
export function courseCode({ hash }: Address): string | undefined {
  return /^\d+\.[\w-]*/.exec(fragmentParameters(hash).get('course') ?? '')?.[0];
}

/** Returns whether a URL asks for the course page, and for nothing that needs a cluster. */
export function namesCoursePage({ search, hash }: Address): boolean {
  const query = queryParameters(search);
  // The other sections can start a cluster with one click.
  if (/^(kubernetes|index)$/.test(query.get('section') ?? '')) query.delete('section');
  const isPlain = [...query.keys()].every((name) =>
    /^(panel|chapter|lang|theme|details|utm_\w+|\w+clid)$/.test(name),
  );
  return (
    isPlain &&
    (hash === '' ? query.get('panel') === 'lessons' : courseCode({ search, hash }) !== undefined)
  );
}
