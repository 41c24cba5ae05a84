import { stringify } from 'yaml';
import type { Text } from '../Lesson.ts';
import type { Path } from '../readDocument.ts';
import { isPayload, normalized } from '../readDocument.ts';
import { stringsIn } from '../readLesson.ts';
import { unusedId } from './unusedId.ts';
import type { WrittenLecture } from './writtenLecture.ts';
import { writtenLecture } from './writtenLecture.ts';

/** The most points of a `recap` step. */
const POINTS_MAX = 6;

/** What the class on one chapter consists of. */
export interface ClassPlan {
  readonly id: string;
  readonly title: Text;
  readonly question?: Text | undefined;
  /** The texts of the chapter's lectures. */
  readonly lectures: readonly string[];
  /** Only the teacher's own experiments have a `source`. */
  readonly votes: readonly {
    readonly id: string;
    readonly title: Text;
    readonly predict: boolean;
    readonly source?: string;
  }[];
  /** The titles of the chapter's lessons. */
  readonly labs: readonly Text[];
  /** Opens the lab for students. */
  readonly link: string | undefined;
  readonly headings: { readonly votes: Text; readonly lab: Text; readonly more: Text };
}

function namesFile(path: Path): boolean {
  const [parent = '', field = ''] = path.slice(-2).map(String);
  if (isPayload(path) || ['labels', 'values'].includes(parent)) return false;
  return ['apply', 'file', 'experiment'].includes(field) || ['file', 'files'].includes(parent);
}

function renameFile({ chapters }: WrittenLecture, from: string, to: string): void {
  for (const [text, path] of stringsIn(chapters, [])) {
    if (text !== from || !namesFile(path)) continue;
    let parent: object = chapters;
    for (const key of path.slice(0, -1)) parent = Reflect.get(parent, String(key)) as object;
    Reflect.set(parent, String(path.at(-1)), to);
  }
}

/** Joins lectures into one. Steps and files whose names are taken get a number. */
function joined(lectures: readonly WrittenLecture[]): WrittenLecture {
  const files = new Map<string, string>();
  const ids: string[] = [];
  const order = lectures.flatMap((lecture) => {
    const own = lecture.files ?? {};
    for (const [name, content] of Object.entries(own)) {
      const isFree = (files.get(name) ?? content) === content;
      const unused = isFree ? name : unusedId(name, [...files.keys(), ...Object.keys(own)]);
      if (!isFree) renameFile(lecture, name, unused);
      files.set(unused, content);
    }
    const sections =
      lecture.order ??
      lecture.chapters.map(({ title, steps }) => ({ title, steps: steps.map(({ id }) => id) }));
    const renamed = new Map<string, string>();
    for (const step of lecture.chapters.flatMap(({ steps }) => steps)) {
      const id = unusedId(step.id, ids);
      renamed.set(step.id, id);
      ids.push(id);
      step.id = id;
      step.recalls &&= renamed.get(step.recalls) ?? step.recalls;
    }
    return sections.map(({ title, steps }) => ({
      // The only chapter of a recorded lecture has no name of its own.
      title: (sections.length === 1 && lecture.title) || title,
      steps: steps.map((id) => renamed.get(id)!),
    }));
  });
  const chapters = lectures.flatMap((lecture) => lecture.chapters);
  return { language: lectures[0]?.language, order, chapters, files: Object.fromEntries(files) };
}

function votesOf({ votes, headings }: ClassPlan): WrittenLecture {
  const files: Record<string, string> = {};
  const steps = votes.map(({ id, title, predict, source }, i) => {
    const step = `vote-${i + 1}`;
    if (source !== undefined) files[step] = normalized(source);
    const experiment = source === undefined ? id : step;
    return {
      id: step,
      kind: 'experiment',
      text: title,
      takes: '5m',
      experiment,
      ...(predict && { predict }),
    };
  });
  return { chapters: steps.length > 0 ? [{ title: headings.votes, steps }] : [], files };
}

function labOf({ labs, link, headings }: ClassPlan): WrittenLecture {
  const points =
    labs.length > POINTS_MAX ? [...labs.slice(0, POINTS_MAX - 1), headings.more] : labs;
  const steps = [{ id: 'lab', kind: 'recap', text: headings.lab, points, link }];
  return { chapters: labs.length > 0 ? [{ title: headings.lab, steps }] : [] };
}

/** Returns a lecture file with a chapter's lectures, its predictions as votes, and the link to its lab. */
export function classLecture(plan: ClassPlan): string {
  const { id, title, question } = plan;
  const steps = [{ id: 'title', kind: 'title', text: question ?? title, about: question && title }];
  const opening =
    plan.lectures.length > 0
      ? plan.lectures.map(writtenLecture)
      : [{ chapters: [{ title, steps }] }];
  const lecture = { id, title, ...joined([...opening, votesOf(plan), labOf(plan)]) };
  return stringify(lecture, { aliasDuplicateObjects: false, lineWidth: 0 });
}
