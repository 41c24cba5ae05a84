import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { countGuesses } from '../../../course/lessons/class/countGuesses.ts';
import { readQuestions } from '../../../course/lessons/class/readQuestions.ts';
import type { CourseItem } from '../../../course/lessons/course/Syllabus.ts';
import { PHASES } from '../../../course/lessons/course/Syllabus.ts';
import type { Text } from '../../../course/lessons/Lesson.ts';
import { ANSWERS } from '../../../tooling/testing/experiments/experimentAnswers.ts';
import { BUILT_IN_COURSE } from './builtInSyllabus.ts';
import { itemSource } from './itemSource.ts';

const read = (path: string): string =>
  readFileSync(new URL(`../../../${path}`, import.meta.url), 'utf8');

/** Other tests compare these answers with what the engine does. */
function answerOf({ kind, id }: CourseItem, part: string): string | undefined {
  if (kind === 'experiment') return ANSWERS[id];
  const file = read(`course/scenarios/answers/${kind === 'lecture' ? 'lectures/' : ''}${id}.yaml`);
  const answer = (parse(file) as Record<string, string | { observed?: string }>)[part];
  return typeof answer === 'object' ? answer.observed : answer;
}

async function questionsIn(item: CourseItem) {
  const questions = await readQuestions(item.kind, await itemSource(BUILT_IN_COURSE, item));
  return [...questions].map(([part, { text, options }]) => ({
    key: item.key + part,
    text,
    options,
    answer: answerOf(item, part.slice(1)),
  }));
}

const items = BUILT_IN_COURSE.chapters.flatMap((chapter) =>
  PHASES.flatMap((phase) => chapter[phase]),
);
const ALL = (await Promise.all(items.map(questionsIn))).flat();

type Options = (typeof ALL)[number]['options'];

const wordsOf = (text: Text = '', language = 'en'): string =>
  typeof text === 'string' ? text : text[language]!;

function longest(options: Options, language: string): Options {
  const lengths = options.map(({ text, value }) => wordsOf(text ?? value, language).length);
  return options.filter((_, index) => lengths[index] === Math.max(...lengths));
}

const sayingNo = (options: Options): Options =>
  options.filter(({ text }) => /^No(,|$)/.test(wordsOf(text)));

/** Each returns the options among which it picks at random, or none to skip the question. */
const STRATEGIES: Record<string, (options: Options) => Options> = {
  'the first': (options) => options.slice(0, 1),
  'the last': (options) => options.slice(-1),
  'the longest in English': (options) => longest(options, 'en'),
  'the longest in Korean': (options) => longest(options, 'ko'),
  no: sayingNo,
};

describe.each([
  ['articles and experiments', ALL.filter(({ key }) => !key.startsWith('lesson/'))],
  ['lessons', ALL.filter(({ key }) => key.startsWith('lesson/'))],
])('in the %s', (_, questions) => {
  it.each(Object.entries(STRATEGIES))('choosing %s is within ten points of chance', (_, choose) => {
    const gains = questions.flatMap(({ options, answer }) => {
      const chosen = choose(options).map(({ value }) => value);
      return chosen.length > 0
        ? Number(chosen.includes(answer!)) / chosen.length - 1 / options.length
        : [];
    });
    const points = (100 * gains.reduce((sum, gain) => sum + gain)) / gains.length;
    expect(Math.abs(points)).toBeLessThanOrEqual(10);
  });

  it('a question that can be answered with no says so in an option, so that it is counted', () => {
    const closed = /(^|[.,] )(is|are|do|does|can|will) [^.]*\?$/i;
    const uncounted = questions.filter(
      ({ text, options }) => closed.test(wordsOf(text)) && sayingNo(options).length === 0,
    );
    expect(uncounted.map(({ key }) => key)).toEqual([]);
  });
});

it('counts a guess from 1.3.0 for a question with the same answer and the same wrong options', () => {
  for (const line of read('../e2e/recordings/released/1.3.0.questions.txt').trim().split(/\r?\n/)) {
    const [stored = '', result = '', ...wrong] = line.split(' | ');
    const [count] = countGuesses([{ guesses: { [stored]: { chosen: result, result } } }]);
    const { answer, options } = ALL.find(({ key }) => key === count!.key)!;
    expect(answer, stored).toBe(result);
    expect(new Set(options.map(({ value }) => value)), stored).toEqual(new Set([result, ...wrong]));
  }
});
