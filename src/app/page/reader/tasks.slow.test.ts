import { expect, it } from 'vitest';
import { chapterConfig } from '../../../course/lessons/lecture/chapterConfig.ts';
import { readLecture } from '../../../course/lessons/lecture/readLecture.ts';
import { LessonWorld } from '../../../tooling/testing/LessonWorld.ts';
import { builtInLectureSource } from '../lectures/builtInLecture.ts';
import { Rehearsal } from '../lectures/Rehearsal.ts';
import { isTaskDone } from './isTaskDone.ts';
import { taskOf } from './passages.ts';

const FIRST_POD = '$(kubectl get pods -o name | head -1)';

// Each command does what a button of the picture does.
it.each([
  ['chapter-why', 'kubectl scale deploy web --replicas=1', 'kubectl scale deploy web --replicas=3'],
  [
    'chapter-pods',
    'kubectl run typo --image=nginx:1.277',
    'kubectl delete pod typo --wait=false; kubectl run web --image=nginx:1.27',
  ],
  [
    'chapter-controllers',
    `kubectl exec ${FIRST_POD} -- sh -c 'kill 1'`,
    `kubectl delete ${FIRST_POD} --wait=false`,
  ],
  [
    'chapter-services',
    'kubectl delete pod web --wait=false',
    'kubectl delete pod -l app=catalog --wait=false',
  ],
  [
    'chapter-extending',
    'kubectl create deployment hello --image=nginx:1.27',
    `echo '{"apiVersion":"example.com/v1","kind":"Greeting","metadata":{"name":"hi"},"spec":{"text":"Hi"}}' | kubectl apply -f -`,
  ],
])(
  '%s has a task right after its cover, which only the right action finishes',
  async (id, wrong, right) => {
    const read = readLecture((await builtInLectureSource(id))!);
    if ('problems' in read) throw new Error(JSON.stringify(read.problems));
    const chapter = read.value.chapters[0]!;
    const steps = chapter.steps.slice(0, 2);
    const world = new LessonWorld();
    const { signal } = new AbortController();
    await world.order({ ask: 'start', config: chapterConfig(chapter), paused: true });
    const [, slides] = await new Rehearsal(read.value, world, signal).run({ ...chapter, steps });
    const task = taskOf({ written: steps[1]! })!;
    async function isDoneAfter(line: string): Promise<boolean> {
      expect(await world.run(line)).toMatchObject({ ok: true });
      await world.advance(10);
      return isTaskDone(task, { order: world.order, vars: slides![0]!.vars, signal });
    }
    expect([await isDoneAfter('true'), await isDoneAfter(wrong), await isDoneAfter(right)]).toEqual(
      [false, false, true],
    );
  },
);
