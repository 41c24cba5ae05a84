import i18next from 'i18next';
import type { Lesson, Text } from '../../../course/lessons/Lesson.ts';
import type { Variables } from '../../../course/lessons/variables.ts';
import { fill } from '../../../course/lessons/variables.ts';
import { versionIn } from '../../base/i18n/versionIn.ts';
import type { TaskButton } from '../../base/stores/lessonStore.ts';

/** Returns the buttons that a task or an earlier one names, in the page's language. */
export function buttonsOf(lesson: Lesson, index: number, vars: Variables): readonly TaskButton[] {
  const written = lesson.tasks.slice(0, index + 1).findLast((task) => task.buttons)?.buttons ?? [];
  const say = (text: Text): string =>
    fill(versionIn(text, i18next.language, lesson.language).words, vars);
  return written.map(({ label, request, method, body, responses }) => ({
    label: say(label),
    request: fill(request, vars),
    method,
    body: body === undefined ? undefined : say(body),
    responses: Object.fromEntries(
      Object.entries(responses).map(([status, text]) => [status, say(text)]),
    ),
  }));
}
