import { expect } from 'vitest';
import type { PictureFacts } from '../../app/base/picture/PictureEntry.ts';
import { readResult } from '../../app/page/lessons/result/readResult.ts';
import { liveResult, namedPicture } from '../../app/page/lessons/result/resultPictures.ts';
import { pictureName } from '../../app/page/pictures/pictureTable.ts';
import type { Attempt } from '../../course/lessons/Attempt.ts';
import { fill } from '../../course/lessons/variables.ts';
import { parseKey } from '../../protocol/keys.ts';
import type { LessonWorld } from './LessonWorld.ts';

/** Returns the keys of the objects that a picture's fields name. */
function namedKeys({ picture }: PictureFacts): readonly string[] {
  const named = 'scene' in picture ? [] : [picture.focus, picture.subject];
  return [picture.select, ...named].flat().flatMap((key) => (key?.includes('/') ? key : []));
}

/** Returns what a picture is drawn from. Only the map draws the rows of the whole cluster. */
function contentOf({ picture, facts }: PictureFacts): string {
  const { rows, ...rest } = Object(facts) as Record<string, unknown>;
  if ('view' in picture && picture.view === 'cluster') return JSON.stringify(rows);
  // These would name objects that the picture leaves out.
  const undrawn = rows ? ['map', 'shelf', 'picture'] : 'application' in rest ? ['pods'] : [];
  return JSON.stringify(Object.entries(rest).filter(([name]) => !undrawn.includes(name)));
}

/** A Pod is also found by the beginning of its generated name. */
function holds(picture: PictureFacts, key: string): boolean {
  const { name } = parseKey(key);
  const words = contentOf(picture).split(/[^\w.-]+/);
  return words.some((word) => `${word}-`.startsWith(`${name}-`));
}

async function expectPodsOverTime(world: LessonWorld, key: string, name: string): Promise<void> {
  let answer = await world.order({ ask: 'overTime', key });
  while (answer.progress < 1) answer = await world.order({ ask: 'overTime', key });
  expect.soft(answer.recording?.pods ?? [], `${name}: the Pods of ${key}`).not.toEqual([]);
}

/** Expects that Before and After of a task that was just solved can be read, differ, and hold their subject. */
export async function expectResult(
  world: LessonWorld,
  attempt: Attempt,
  index: number,
): Promise<void> {
  const task = attempt.lesson.tasks[index]!;
  const name = `${attempt.lesson.id}.${task.id}, the result`;
  const live = await world.order({ ask: 'inventory', kinds: [] });
  const { signal } = new AbortController();
  const { before, after } = await readResult(attempt, index, world.hidden, signal);
  expect.soft(await world.order({ ask: 'inventory', kinds: [] }), `${name} rewinds`).toEqual(live);
  const named = namedPicture(task);
  if (named) expect.soft(pictureName(after.picture), name).toBe(pictureName(named));
  if (task.result) expect.soft(contentOf(after) === contentOf(before), name).toBe(false);
  for (const key of named ? namedKeys(after) : []) {
    expect.soft(holds(after, key), `${name} holds ${key}`).toBe(true);
  }
  const effects = await world.order({ ask: 'effects', since: attempt.recordOf(index)!.begun.at });
  // Steps show a consequence in place of the object, and work on a node has effects anywhere.
  const acted = named?.do ? [] : (effects?.subject.filter((key) => !key.startsWith('Node/')) ?? []);
  const holdsAction = acted.some((key) => holds(after, key) || holds(before, key));
  expect.soft(holdsAction || acted.length === 0, `${name} holds one of ${acted.join()}`).toBe(true);
  const timed = liveResult(task)?.subject;
  const { vars } = attempt.recordOf(index)!;
  if (timed !== undefined) await expectPodsOverTime(world, fill(timed, vars), name);
}
