import { create } from 'zustand';
import type { Problem, Read } from '../../../course/lessons/readDocument.ts';
import { queryParameters, STEP_NAMES } from '../../base/link/address.ts';
import { navigate } from '../../base/screen/navigate.ts';
import { chooseSection, useView } from '../../base/stores/viewStore.ts';

/** Why the last file or link could not be opened. */
export const useFileProblems = create<readonly Problem[]>(() => []);

/** What the user can do with another version of a saved course. */
export const COURSE_ANSWERS = ['replace', 'both', 'mine'] as const;

/** One of `COURSE_ANSWERS`. */
export type CourseAnswer = (typeof COURSE_ANSWERS)[number];

interface CourseQuestion {
  /** The titles of the version that comes in, and of the saved one. */
  readonly name: string;
  readonly original: string;
  readonly advised: CourseAnswer;
  readonly answer: (answer: CourseAnswer) => Promise<void>;
}

/** The courses that are neither saved nor opened until the user has chosen a version. */
export const useCourseQuestions = create<readonly CourseQuestion[]>(() => []);

/** Asks on the course page which version of a course to keep. */
export function askAboutCourse(question: CourseQuestion): void {
  useCourseQuestions.setState((earlier) => [...earlier, question], true);
  showIndex();
}

/** Answers the first of those questions. */
export async function answerAboutCourse(answer: CourseAnswer): Promise<void> {
  const [question, ...later] = useCourseQuestions.getState();
  useCourseQuestions.setState(later, true);
  await question?.answer(answer);
}

/** Opens the page Lessons. */
export function showIndex(section = useView.getState().section): void {
  navigate({ panel: 'lessons', section });
}

/** Shows the mistakes of a file or link in the panel. */
export function showProblems(read: Read<unknown>): void {
  useFileProblems.setState('problems' in read ? read.problems : [], true);
  showIndex();
}

/** Turns to a page of the index, without the mistakes of the last file. */
export function turnToPage(page: string): void {
  useFileProblems.setState([], true);
  chooseSection(page);
}

/** Returns the page's address with other parameters for lesson, course and exam. */
export function addressWith(parameters: Readonly<Record<string, string>>): string {
  const url = new URL(window.location.href);
  url.search = String(queryParameters(url.search));
  for (const name of ['course', 'lesson', 'exam', ...STEP_NAMES]) url.searchParams.delete(name);
  for (const [name, value] of Object.entries(parameters)) url.searchParams.set(name, value);
  url.hash = '';
  return url.href;
}
