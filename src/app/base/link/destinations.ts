import type { DestinationName } from '../item/OpenItem.ts';
import type { Address } from './address.ts';
import { queryParameters, fragmentParameters } from './address.ts';

/** A kind of thing that the page opens. `page/frame/moves/destinations` has the code that enters each. */
export interface Destination {
  /** Matches the query and the fragment of its URLs. */
  readonly url: RegExp;
  /** The parameters that describe its item, and that the next item does not inherit. */
  readonly parameters: readonly string[];
  /** The files below `app/page` with which it begins. */
  readonly sources: readonly string[];
  /** The files that its picture needs after those. */
  readonly laterSources?: readonly string[];
  /** Whether the build has the page's cluster requested before it appears, after its text, or not at all. */
  readonly cluster: 'first' | 'later' | 'never';
  /** The scenario whose stored boot it most likely needs. */
  readonly boot?: string;
  /** Selects the element that gets the focus once it is drawn. */
  readonly heading: string;
}

/** A URL leads to the first that matches. The build reads this table too, so it is plain data. */
export const DESTINATIONS: Readonly<Record<DestinationName, Destination>> = {
  experiment: {
    url: /[?&#;]experiment(?:[=&#]|$)/,
    parameters: ['experiment', 'case', 'values', 'predict'],
    sources: ['frame/moves/destinations/experiment.tsx'],
    laterSources: ['experimentFiles/loadLinkedExperiment.ts', 'experiments/ExperimentView.tsx'],
    cluster: 'never',
    heading: 'main h2',
  },
  article: {
    url: /^(?=.*[?&#;]lecture=).*[?&#;]read=1(?:[&#]|$)/,
    parameters: ['lecture', 'step', 'read'],
    sources: ['frame/moves/destinations/article.ts', 'frame/reader/ReaderPage.tsx'],
    cluster: 'later',
    boot: 'lesson',
    heading: 'main',
  },
  slides: {
    url: /[?&#;]lecture=/,
    parameters: ['lecture', 'step'],
    sources: ['frame/moves/destinations/slides.ts', 'recorder/RecordableLectureView.tsx'],
    cluster: 'first',
    boot: 'default',
    heading: 'main',
  },
  lesson: {
    url: /^(?!.*#(?:.*&)?course=\d+\.).*[?&#;](?:lesson|course|exam)=/,
    parameters: ['lesson', 'course', 'exam'],
    sources: [
      'frame/moves/destinations/lesson.ts',
      'frame/lesson/LessonLayout.tsx',
      'lessons/task/TaskPane.tsx',
    ],
    cluster: 'first',
    boot: 'lesson',
    heading: '.task-pane h2',
  },
  course: {
    url: /[?&#;](?:panel=lessons|course=)/,
    parameters: [],
    sources: ['frame/moves/destinations/course.ts', 'course/Lessons.tsx'],
    cluster: 'later',
    heading: '[data-id="course/question"], .lessons:not(:has([data-id="course/question"])) h2',
  },
  playground: {
    url: /^/,
    parameters: [],
    sources: [],
    cluster: 'first',
    heading: 'main',
  },
};

/** The parameters of all kinds of items. */
export const ITEM_PARAMETERS = Object.values(DESTINATIONS).flatMap(({ parameters }) => parameters);

/** What a URL asks the page to open. */
interface Target {
  /** An embed that names an experiment has its own start, or else ignores it. */
  readonly destination: DestinationName;
  /** The kind of item that it names, and its name with that kind. They are '' for the user's own cluster. */
  readonly kind: string;
  readonly name: string;
  /** The fragment begins with an item or a course. */
  readonly isInFragment: boolean;
  /** The code of `#course=CODE`. */
  readonly courseCode: string | undefined;
  /** If false, its text can appear before the cluster has started. */
  readonly needsCluster: boolean;
}

/** Returns whether a query leaves the course page alone. Its other sections can start a cluster with one click. */
function isOnlyCoursePage(query: URLSearchParams): boolean {
  return [...query].every(([name, value]) =>
    name === 'section'
      ? /^(kubernetes|index)$/.test(value)
      : /^(panel|chapter|lang|theme|details|utm_\w+|\w+clid)$/.test(name),
  );
}

/** Returns what a URL asks the page to open. One that names nothing leads to the playground. */
export function classifyUrl({ search, hash }: Address): Target {
  const [query, fragment] = [queryParameters(search), fragmentParameters(hash)];
  const destination = (Object.keys(DESTINATIONS) as DestinationName[])
    .filter((name) => name !== 'experiment' || !query.has('embed'))
    .find((name) => DESTINATIONS[name].url.test(`?${query}${hash}`))!;
  const all = new Map([...query, ...fragment]);
  const kind = ['experiment', 'lecture', 'lesson'].find((name) => all.has(name)) ?? '';
  const courseCode = /^\d+\.[\w-]*/.exec(fragment.get('course') ?? '')?.[0];
  const isCoursePage = hash === '' ? query.get('panel') === 'lessons' : courseCode !== undefined;
  return {
    destination,
    kind,
    name: kind && `${kind}/${all.get(kind)}`,
    isInFragment: /^#(?:experiment|lecture|lesson|course)=/.test(hash),
    courseCode,
    needsCluster: destination !== 'article' && !(isCoursePage && isOnlyCoursePage(query)),
  };
}
