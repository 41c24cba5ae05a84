import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { applyText } from '../../../clients/kubectl/apply/applyText.ts';
import { clusterEdits } from '../../../clients/kubectl/apply/clusterEdits.ts';
import { writtenObjects } from '../../../clients/kubectl/apply/fieldPlace.ts';
import { editable } from '../../../engine/kubectl/apply/editableText.ts';
import type { Attempt } from '../../../course/lessons/Attempt.ts';
import { BUILT_IN_COURSES } from '../../../course/lessons/builtInCourses.ts';
import type { Lesson } from '../../../course/lessons/Lesson.ts';
import { isInFolder } from '../../../course/lessons/lessonFolder.ts';
import { readLesson } from '../../../course/lessons/readLesson.ts';
import { runCommand } from '../../../course/lessons/runCommand.ts';
import { LessonWorld } from '../../../tooling/testing/LessonWorld.ts';
import { sweep } from '../../../tooling/testing/sweep.ts';
import {
  activateFileNamed,
  activeFile,
  openFile,
  setText,
  useEditor,
} from '../../base/stores/editorStore.ts';
import { setSituations } from '../../base/stores/permissions.ts';
import { isPlainManifest } from '../../panels/editor/change/findObject.ts';
import { handIn } from '../../base/session/handedIn.ts';
import { EDITOR_FILES } from '../../panels/terminal/editorFiles.ts';
import { solveInEditor } from './solveInEditor.ts';

// An embed has no trash, so overwriting a file needs no database.
setSituations({ embed: true });
handIn({ isBlock: true } as Parameters<typeof handIn>[0]);

class EditorWorld extends LessonWorld {
  override readonly files = EDITOR_FILES;
}

const world = new EditorWorld();
const LESSONS = BUILT_IN_COURSES.flatMap((course) => course.lessons);
const RELEASED = new URL(
  '../../../../e2e/recordings/released/b1485f92.lesson.yaml',
  import.meta.url,
);
const released = (readLesson(readFileSync(RELEASED, 'utf8')) as { value: Lesson }).value;

const shown = () => activeFile(useEditor.getState());
const named = (id: string): Lesson => LESSONS.find((lesson) => lesson.id === id)!;
const litText = (): readonly string[] =>
  useEditor.getState().lit.map((line) => shown().text.split('\n')[line - 1]!.trim());

async function openTask(attempt: Attempt, index: number): Promise<void> {
  const { open } = attempt.lesson.tasks[index]!;
  if (open && isInFolder(open, attempt.lesson.project)) activateFileNamed(open);
  else if (open) openFile(open, await attempt.manifest(open));
}

async function begin(lesson: Lesson, index = 0): Promise<Attempt> {
  useEditor.setState({ files: [{ id: 1, name: 'scratch.yaml', text: '' }], active: 1, lit: [] });
  const attempt = await world.open(lesson, index);
  await openTask(attempt, index);
  return attempt;
}

/** Asks the API server, which knows nothing of our comparison, whether Apply would change anything. */
async function expectSameAsCluster(text: string): Promise<void> {
  // The scheduler would otherwise bind a new Pod in the middle of the dry run.
  await world.advance(1);
  const options = { namespace: 'default', dryRun: true };
  for (const { key, verb, message, before, after } of await applyText(
    text,
    world.transport,
    options,
  )) {
    expect(verb, message).not.toBe('failed');
    if (!before) continue;
    expect(editable(after!)).toEqual(editable(before));
    expect(clusterEdits(writtenObjects(text, 'default').get(key)!.info, before)).toEqual([]);
  }
}

describe('after Do it for me', () => {
  // In the other lessons no manifest is ever in the editor or in a solution.
  const withFiles = LESSONS.filter(({ tasks }) =>
    tasks.some(({ open, solution }) => open ?? solution.some(({ apply }) => apply)),
  );
  const lessons = sweep(
    withFiles,
    withFiles.filter((_, n) => n % 4 === 0),
  );
  it.each([...lessons, released])('the editor agrees with the cluster in $id', async (lesson) => {
    const attempt = await begin(lesson);
    for (const [index, { solution }] of lesson.tasks.entries()) {
      await openTask(attempt, index);
      const { outcome, files } = await solveInEditor(attempt, index);
      expect(outcome.ok, outcome.output).toBe(true);
      if (solution.some(({ apply, mayFail }) => apply && !mayFail)) expect(files).not.toEqual([]);
      if (files.some(({ file, text }) => file.text !== text)) expect(litText()).not.toEqual([]);
      if (isPlainManifest(shown())) await expectSameAsCluster(shown().text);
      if (index === lesson.tasks.length - 1) break;
      expect((await attempt.fastForward()).phase).toBe('done');
      await attempt.next();
    }
  });

  it.each([
    ['policy-ingress', 1, ['- podSelector:', 'matchLabels:', 'run: client']],
    ['node-port', 0, ['type: NodePort', 'nodePort: 30080']],
    ['taint', 0, ['tolerations:', '- key: dedicated', 'value: batch', 'effect: NoSchedule']],
  ])('%s highlights its solution, without defaults', async (id, index, lines) => {
    const attempt = await begin(named(id), index);
    setText(shown().id, `# mine\n${shown().text}`);
    await solveInEditor(attempt, index);
    expect(litText()).toEqual(lines);
    expect(shown().text).toMatch(/^# mine\n/);
  });

  it('the terminal has the Helm repository that the solution has added', async () => {
    await solveInEditor(await begin(named('helm-repository')), 0);
    const { output } = await runCommand(
      'helm search repo nginx',
      world,
      new AbortController().signal,
    );
    expect(output).toContain('example/nginx');
    expect(shown().name).toBe('scratch.yaml');
  });

  it('an unreadable draft is kept, and the solution opens beside it', async () => {
    const attempt = await begin(named('node-port'));
    setText(shown().id, 'kind: [Service');
    await solveInEditor(attempt, 0);
    expect(shown().text).toContain('type: NodePort');
    expect(useEditor.getState().files.map(({ text }) => text)).toContain('kind: [Service');
  });

  it('a draft of an object that the solution does not write is kept', async () => {
    const attempt = await begin(named('first-repair'));
    const draft = shown().text.replace('port: 80', 'port: 81');
    setText(shown().id, draft);
    await solveInEditor(attempt, 0);
    expect(shown().text).toBe(draft);
  });
});
