import { expect, it } from 'vitest';
import { parseAllDocuments } from 'yaml';
import { isYamlName } from '../../clients/kubectl/manifest/isManifest.ts';
import { LessonWorld } from '../../tooling/testing/LessonWorld.ts';
import { BUILT_IN_COURSES } from './builtInCourses.ts';
import type { ProjectFiles } from './project.ts';
import { referenceFiles, withSupplied } from './project.ts';
import { stringsIn } from './readLesson.ts';

const LESSONS = BUILT_IN_COURSES.flatMap(({ lessons }) => lessons).filter((l) => l.project);
const TASKS = LESSONS.flatMap((lesson) =>
  lesson.tasks.map((task, index) => ({ lesson, task, index, id: `${lesson.id}/${task.id}` })),
);

/** The keys of these maps are the author's own words. */
const FREE_KEY = /(?<=\.(?:labels|matchLabels|data|stringData|selector))\.(?!matchLabels).*/;

/** The learner chooses these values. */
const CHOSEN = ['Corner Books', 'password', 'practice-only', 'data', 'shop'];

/** Returns each value in some YAML with its field, such as `Service.spec.ports.port`. A Pod's `spec` counts as that of a template, and an excerpt has no kind. */
function valuesIn(...texts: readonly string[]) {
  return texts
    .flatMap((text) => parseAllDocuments(text, { schema: 'failsafe' }))
    .map((document) => document.toJS() as { kind?: string } | null)
    .flatMap((object) => [...stringsIn(object, [object?.kind ?? ''])])
    .map(([value, path]) => ({
      value,
      field: path
        .filter((step) => typeof step === 'string')
        .join('.')
        .replace(/^Pod(?=\.spec)/, 'Deployment.spec.template')
        .replace(FREE_KEY, ''),
    }));
}

const manifestsIn = (files: ProjectFiles = {}): readonly string[] =>
  Object.entries(files).flatMap(([name, text]) => (isYamlName(name) ? text : []));

const isWhole = (example: string): boolean =>
  example.startsWith('apiVersion') && !example.includes('…');

const wholeExampleOf = ({ task: { example = '', fullExample } }: (typeof TASKS)[number]) =>
  fullExample ?? (isWhole(example) ? example : undefined);

it.each(TASKS.filter(({ task }) => manifestsIn(task.writes).length > 0))(
  '$id shows every field and value that its solution needs, without a hint',
  (each) => {
    const { lesson, task, index } = each;
    const files = manifestsIn(withSupplied(referenceFiles(lesson, index), task));
    const shown = valuesIn(task.example ?? '', task.fullExample ?? '', ...files);
    const needed = valuesIn(...manifestsIn(task.writes));
    const isShown = (field: string): boolean =>
      shown.some((one) => (one.field[0] === '.' ? field.endsWith(one.field) : field === one.field));
    expect(needed.map(({ field }) => field).filter((field) => !isShown(field))).toEqual([]);

    for (const text of Object.values(task.text)) {
      const known = [text, ...CHOSEN, ...shown.map(({ value }) => value)].join('\n');
      // An image and its tag may be in different places.
      const parts = needed.flatMap(({ value }) => value.split(':'));
      expect(parts.filter((part) => !known.includes(part))).toEqual([]);
    }

    const kindsIn = (texts: readonly string[]) => texts.join('\n').match(/^kind: .*/gm) ?? [];
    expect(kindsIn([wholeExampleOf(each) ?? '', ...files])).toEqual(
      expect.arrayContaining([...new Set(kindsIn(manifestsIn(task.writes)))]),
    );
  },
);

it('an excerpt has only fields of its solution, and no example has the name of one of its objects', () => {
  for (const { id, task } of TASKS) {
    const solved = valuesIn(...manifestsIn(task.writes));
    const unknown = valuesIn(task.example ?? '').filter(
      ({ field, value }) => value !== '…' && !solved.some((one) => one.field.endsWith(field)),
    );
    const copied = valuesIn(task.fullExample ?? '').filter(
      ({ field, value }) =>
        field.endsWith('.metadata.name') && solved.some((one) => one.value === value),
    );
    expect([...unknown, ...copied], id).toEqual([]);
  }
});

it('an example has `---` before each kind that its solution adds below another object', () => {
  const kindsBelow = (text = '') => text.match(/(?<=^---\n(?:#.*\n)*.*\n)kind: .*/gm) ?? [];
  const added = TASKS.flatMap(({ lesson, task, index, id }) => {
    const files = withSupplied(referenceFiles(lesson, index), task);
    return Object.entries(task.writes ?? {})
      .filter(([name]) => files[name])
      .flatMap(([name, text]) => kindsBelow(text).filter((kind) => !files[name]!.includes(kind)))
      .map((kind) => ({ id, kind, shown: kindsBelow(task.fullExample) }));
  });
  expect(added.length).toBeGreaterThan(3);
  for (const { id, kind, shown } of added) expect(shown, id).toContain(kind);
});

it('the cluster accepts every whole example, and its Pods get ready', async () => {
  const world = new LessonWorld();
  world.boot(LESSONS[0]!.start);
  for (const text of LESSONS.flatMap(({ files }) => manifestsIn(files)))
    if (text.includes('kind: CustomResourceDefinition'))
      await world.run(`kubectl apply -f - <<'END'\n${text}\nEND\nsleep 1`);
  for (const [n, example] of TASKS.flatMap((each) => wholeExampleOf(each) ?? []).entries()) {
    const { ok, output } = await world.run(
      `kubectl create namespace example-${n} && kubectl apply -n example-${n} -f - <<'END'\n${example}\nEND`,
    );
    expect({ ok, output }, example).toEqual({
      ok: true,
      output: expect.not.stringMatching(/Warn/),
    });
  }
  await world.advance(45);
  const { output } = await world.run('kubectl get pods -A --no-headers | grep ^example-');
  const pods = output.split('\n').filter((line) => line.startsWith('example-'));
  expect(pods.length).toBeGreaterThan(8);
  expect(pods.filter((line) => !/ 1\/1 +Running +0 /.test(line))).toEqual([]);
});
