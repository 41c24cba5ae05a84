import { readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import type { ExperimentCase } from '../../../course/lessons/experiment/Experiment.ts';
import type { Lecture, LectureStep } from '../../../course/lessons/lecture/Lecture.ts';
import { listedSlides } from '../../../course/lessons/lecture/outline.ts';
import { proseAt, sentenceAt, splitHeadline } from '../../../course/lessons/lecture/prose.ts';
import type { Lesson, Text } from '../../../course/lessons/Lesson.ts';
import { plainText } from '../../../protocol/markup.ts';
import { TEMPLATES } from '../../../course/scenarios/templates.ts';
import type {
  SearchCase,
  SearchEntry,
  SearchLanguage,
  Translated,
} from '../../../help/search/SearchEntry.ts';
import { filesBelow } from '../filesBelow.ts';
import { listedExperiments } from '../listedExperiments.ts';
import { readManual } from '../manual/readManual.ts';
import { readYaml } from '../readYaml.ts';

const SRC = join(import.meta.dirname, '../../..');

/** A translated page begins with a link to its other version. */
const TRANSLATION_LINK = /^(English|한국어)\s/;

/** These pages mention almost every topic without explaining it. */
const LISTING_PAGES = new Set([
  'index',
  'changes',
  'contributing',
  'testing',
  'credits',
  'dependencies',
  'korean',
  'measured',
]);

/** When the words match equally well, a picture or a lesson is a better answer than a reference. */
const WEIGHTS = {
  paragraph: 1.15,
  picture: 1.08,
  introduction: 1.05,
  /** The chapters explain the same topics in full sentences. */
  lecture: 0.8,
  template: 0.85,
  manual: 0.95,
  listing: 0.65,
};

/** A chapter's title only poses its question, and a question is usually about a special case. */
const STEP_WEIGHTS: Partial<Record<LectureStep['kind'], number>> = { title: 0.95, question: 1.08 };

/** The contents of `keywords.yaml` for one kind of entry. */
type Keywords = Readonly<Record<string, string>>;

/** An item of `pictures.yaml`. */
type Picture = Pick<SearchEntry, 'title' | 'text' | 'keywords'> & { readonly url?: string };

/** Returns the title of the course's chapter that lists an item, such as `lesson/dns`. */
type ChapterOf = (item: string) => Text | undefined;

function readData(path: string): unknown {
  return readYaml(join(SRC, path));
}

/** Fails the build if a renamed heading, step, lesson or template has left its keywords behind. */
function checkKeys(keywords: Keywords, known: readonly string[]): void {
  const unknown = Object.keys(keywords).filter((key) => !known.includes(key));
  if (unknown.length > 0)
    throw new Error(
      `Rename or remove these keys in src/tooling/build/search/keywords.yaml: ${unknown.join(', ')}`,
    );
}

function yamlFiles(folder: string): readonly string[] {
  return filesBelow(join(SRC, folder))
    .filter((file) => file.endsWith('.yaml'))
    .map((file) => `${folder}/${file}`);
}

/** Joins the texts of a lesson or lecture, without their markup and variables. */
function translated(...texts: readonly (Text | undefined)[]): Translated {
  const inLanguage = (language: SearchLanguage): string =>
    texts
      .flatMap((text) => (typeof text === 'object' ? text[language] : text) ?? [])
      .map((text) => plainText(text.replace(/\$\{\{.*?\}\}/g, '…')))
      .join(' ');
  return { en: inLanguage('en'), ko: inLanguage('ko') };
}

function inBothLanguages(...texts: readonly (Text | undefined)[]): string {
  return Object.values(translated(...texts)).join(' ');
}

function searchCase(
  url: string,
  { question, lead, search = {} }: Partial<ExperimentCase>,
): SearchCase {
  const title = translated(question);
  return {
    url,
    title,
    ...(lead && { text: translated(lead) }),
    questions: [...Object.values(title), ...Object.values(search).flat()],
  };
}

function experimentEntries(): readonly SearchEntry[] {
  return listedExperiments().map(({ id, lead, cases = [], ...experiment }) => {
    const own = searchCase(`?experiment=${id}`, experiment);
    return {
      kind: 'experiment',
      page: `experiment/${id}`,
      url: own.url,
      title: own.title,
      text: translated(lead),
      cases: [own, ...cases.map((each) => searchCase(`${own.url}&case=${each.id}`, each))],
      keywords: 'experiment',
    };
  });
}

function pictureEntries(lectures: readonly Lecture[]): readonly SearchEntry[] {
  const pictures = readData('tooling/build/search/pictures.yaml') as Record<string, Picture>;
  const slides = lectures.flatMap(({ id, chapters }) =>
    chapters.flatMap(({ steps }) =>
      steps.map((step) => ({ step, url: `?lecture=${id}&step=${step.id}` })),
    ),
  );
  return Object.entries(pictures).map(([name, picture]) => {
    const url =
      picture.url ?? slides.find(({ step }) => step.kind === 'scene' && step.scene === name)?.url;
    if (!url) throw new Error(`Add a url to "${name}" in src/tooling/build/search/pictures.yaml.`);
    const kind = url.startsWith('?lecture=') ? 'lecture' : 'example';
    return { ...picture, kind, page: `picture/${name}`, url, weight: WEIGHTS.picture };
  });
}

/** Returns names such as ReadWriteOnce from a lesson's manifests, hints and solutions. */
function apiNames(lesson: Lesson): string {
  const source = JSON.stringify(lesson).replaceAll('\\n', ' ');
  return [...new Set(source.match(/\b[A-Za-z]*[a-z][A-Z][A-Za-z]+/g))].join(' ').toLowerCase();
}

function lessonEntries(keywords: Keywords, chapterOf: ChapterOf): readonly SearchEntry[] {
  const courses = yamlFiles('course/scenarios/courses').filter((path) =>
    path.endsWith('/course.yaml'),
  );
  return courses.flatMap((path) => {
    const course = readData(path) as { title: Text; lessons: string[] };
    return course.lessons.map((file): SearchEntry => {
      const lesson = readData(posix.join(path, '..', file)) as Lesson;
      const { id, title, about, tasks } = lesson;
      return {
        kind: 'lesson',
        page: `lesson/${id}`,
        url: `?lesson=${id}`,
        title: translated(title),
        context: translated(chapterOf(`lesson/${id}`) ?? course.title),
        text: translated(about),
        keywords: keywords[id] ?? '',
        weight: /\/(first|concepts)\//.test(path) ? WEIGHTS.introduction : 1,
        details: `${inBothLanguages(...tasks.flatMap(({ text, after }) => [text, after]))} ${apiNames(lesson)}`,
      };
    });
  });
}

/** Each slide is an entry, so a chapter opens at the slide that matches best. */
function lectureEntries(lecture: Lecture): readonly SearchEntry[] {
  return lecture.chapters.flatMap((chapter, index) => {
    const { en, ko } = translated(chapter.title);
    return chapter.steps.map((step, at): SearchEntry => ({
      kind: 'lecture',
      page: `lecture/${lecture.id}/${index}`,
      url: `?lecture=${lecture.id}&step=${step.id}`,
      title: { en: en.replace(/^\d+ /, ''), ko: ko.replace(/^\d+ /, '') },
      context: translated(lecture.title),
      text: translated((step.kind === 'title' && step.about) || step.text),
      keywords: index + at === 0 ? inBothLanguages('lecture', lecture.title) : '',
      details: inBothLanguages(step.notes),
      weight: WEIGHTS.lecture,
    }));
  });
}

/** Applies a function to each translation of a text. */
function mapText(text: Text, change: (words: string) => string): Text {
  if (typeof text === 'string') return change(text);
  return Object.fromEntries(Object.entries(text).map(([id, words]) => [id, change(words)]));
}

/** Returns the terms that a paragraph explains, which it puts in bold. */
function boldTerms(text: Text = ''): readonly string[] {
  const words = typeof text === 'string' ? text : Object.values(text).join(' ');
  return (words.match(/\*\*.+?\*\*/g) ?? []).map((term) => plainText(term));
}

function headlineOf(sentence: Text): Text {
  return mapText(sentence, (words) => splitHeadline(words, true)[0]);
}

/** An answer often makes no sense alone, so its title is the question. */
function paragraphTexts(step: LectureStep, slide: number, keywords = '') {
  const sentence = sentenceAt(step, slide, slide === listedSlides(step) - 1) ?? step.text;
  const answer = step.kind === 'question' ? headlineOf(sentence) : undefined;
  const prose = proseAt(step, slide);
  const lead = answer && proseAt(step, 0);
  const terms = [...boldTerms(lead), ...boldTerms(prose)];
  const comparisons = keywords.split(', ').filter((phrase) => phrase.endsWith(' difference'));
  return {
    title: translated(headlineOf(answer ? step.text : sentence)),
    text: translated(answer, prose),
    introduces: [...new Set([...terms, ...boldTerms(keywords), ...comparisons])],
    keywords: [...terms, ...Object.values(translated(answer)), keywords].filter(Boolean).join(', '),
    details: inBothLanguages(lead ?? mapText(sentence, (words) => splitHeadline(words, false)[1])),
  };
}

function paragraphKey(lecture: string, step: LectureStep): string {
  return `${lecture.replace(/^(chapter|more)-/, '')}/${step.id}`;
}

/** Returns the paragraphs of a chapter's article, without its closing summary. A question opens at its answer. */
function paragraphEntries(
  { id, chapters }: Lecture,
  title: Text,
  keywords: Keywords,
): readonly SearchEntry[] {
  return chapters.flatMap(({ steps }, section) =>
    steps
      .filter((step) => step.kind !== 'recap' || step !== steps.at(-1))
      .flatMap((step) =>
        Array.from({ length: listedSlides(step) }, (_, slide): SearchEntry => ({
          kind: 'paragraph',
          page: `lecture/${id}/${section}`,
          url: `?lecture=${id}&read=1&step=${step.id}${slide > 0 ? `.${slide + 1}` : ''}`,
          context: translated(title),
          weight: STEP_WEIGHTS[step.kind] ?? WEIGHTS.paragraph,
          ...paragraphTexts(step, slide, keywords[paragraphKey(id, step)]),
        })).slice(step.kind === 'question' ? 1 : 0),
      ),
  );
}

function templateEntries(keywords: Keywords): readonly SearchEntry[] {
  const [en, ko] = ['en', 'ko'].map(
    (language) =>
      readData(`app/panels/editor/templates/templates.${language}.json`) as Record<string, string>,
  );
  const text = (key: string): Translated => translated({ en: en![key]!, ko: ko![key]! });
  return TEMPLATES.map(({ id, group }) => ({
    kind: 'example',
    page: `template/${id}`,
    url: `?details=0#template=${id}`,
    title: text(`${id}.title`),
    context: text(`group.${group}`),
    text: text(`${id}.about`),
    keywords: `template example YAML ${keywords[id] ?? ''}`,
    weight: WEIGHTS.template,
  }));
}

/** Returns what the home pages say about a page, which gives English pages a Korean description too. */
function descriptions(page: string): string {
  return ['index.md', 'index.ko.md']
    .flatMap((home) => readFileSync(join(SRC, 'docs', home), 'utf8').split('\n'))
    .filter((line) => line.startsWith('- ') && line.includes(`](${page}.`))
    .join(' ')
    .replace(/\]\(.*?\)/g, '');
}

function manualEntries(keywords: Keywords): readonly SearchEntry[] {
  const pages = readManual();
  const keys = new Map(
    pages
      .filter(({ language }) => language === 'en')
      .map(({ name, sections }) => [
        name,
        sections.map(({ anchor }, at) => (at === 0 ? name : `${name}#${anchor}`)),
      ]),
  );
  checkKeys(keywords, [...keys.values()].flat());
  return pages.flatMap(({ name, language, title, url, sections }) => {
    // A translated section gets the keywords of the English section in the same position.
    const sectionKeys = keys.get(name);
    if (sectionKeys?.length !== sections.length)
      throw new Error(`src/docs/${name}.${language}.md must have the same sections as ${name}.md.`);
    return sections.map(({ anchor, heading, text }, at): SearchEntry => ({
      kind: 'manual',
      page: `manual/${name}`,
      url: at === 0 ? url : `${url}#${anchor}`,
      language,
      title: { [language]: at === 0 ? title : heading },
      text: { [language]: text.replace(TRANSLATION_LINK, '').replace(/\s+/g, ' ') },
      keywords: keywords[sectionKeys[at]!] ?? '',
      weight: LISTING_PAGES.has(name) ? WEIGHTS.listing : WEIGHTS.manual,
      ...(at === 0 ? { details: descriptions(name) } : { context: { [language]: title } }),
    }));
  });
}

/** Reads everything that the search can find from the sources. */
export function searchEntries(): readonly SearchEntry[] {
  const keywords = readData('tooling/build/search/keywords.yaml') as Record<
    'paragraph' | 'lesson' | 'template' | 'manual',
    Keywords
  >;
  const lectures = yamlFiles('course/scenarios/lectures').map((path) => readData(path) as Lecture);
  const { chapters } = readData('course/scenarios/course.yaml') as { chapters: { title: Text }[] };
  const chapterOf: ChapterOf = (item) =>
    chapters.find((chapter) => Object.values(chapter).flat().includes(item))?.title;
  const lessons = lessonEntries(keywords.lesson, chapterOf);
  checkKeys(
    keywords.lesson,
    lessons.map(({ page }) => posix.basename(page)),
  );
  checkKeys(
    keywords.template,
    TEMPLATES.map(({ id }) => id),
  );
  checkKeys(
    keywords.paragraph,
    lectures.flatMap(({ id, chapters }) =>
      chapters.flatMap(({ steps }) => steps.map((step) => paragraphKey(id, step))),
    ),
  );
  const otherLectures = lectures.filter(({ id }) => !chapterOf(`lecture/${id}`));
  return [
    ...experimentEntries(),
    ...pictureEntries(otherLectures),
    ...lessons,
    // The order of the course decides which paragraph introduces a term.
    ...chapters.flatMap(({ title }) =>
      lectures
        .filter(({ id }) => chapterOf(`lecture/${id}`) === title)
        .flatMap((lecture) => paragraphEntries(lecture, title, keywords.paragraph)),
    ),
    ...otherLectures.flatMap(lectureEntries),
    ...templateEntries(keywords.template),
    ...manualEntries(keywords.manual),
  ];
}
