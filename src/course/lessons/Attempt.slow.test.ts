import { readFileSync } from 'node:fs';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { describe, expect, it, vi } from 'vitest';
import type { SendOrder } from '../../protocol/orders.ts';
import { LessonWorld } from '../../tooling/testing/LessonWorld.ts';
import { Attempt } from './Attempt.ts';
import { readLesson } from './readLesson.ts';

async function open(text: string) {
  const read = readLesson(text);
  if ('problems' in read) throw new Error(JSON.stringify(read.problems));
  const world = new LessonWorld();
  const attempt = await world.open(read.value);
  const phaseAfter = async (seconds: number): Promise<string> => {
    await world.advance(seconds);
    return (await attempt.check()).phase;
  };
  return { world, attempt, phaseAfter };
}

function lesson(task: string, steps = ''): string {
  return `{id: l, title: L, start: {cluster: small, steps: [${steps}]}, tasks: [{id: t, text: T, solution: [run: ${CREATE}], ${task}}]}`;
}

const CREATE = 'kubectl create configmap a';

describe('an attempt', () => {
  it('solves the examples of the manual and of the editor', async () => {
    const read = (path: string): string => readFileSync(new URL(path, import.meta.url), 'utf8');
    const examples = [
      ...read('../../docs/writing-lessons.md').matchAll(/^```(?:yaml|markdown)\n(.*?)^```/gms),
    ].flatMap(([, text]) => (text!.startsWith('buttons:') ? [] : text!));
    expect(examples).toHaveLength(2);
    for (const text of [...examples, read('../../app/page/curriculum/draft/example.yaml')]) {
      const { attempt, phaseAfter } = await open(text);
      expect(await phaseAfter(1)).toBe('open');
      await attempt.solve();
      expect((await attempt.fastForward()).phase).toBe('done');
    }
  });

  it.each([
    { check: '{get: configmap/b}', afterChange: false },
    { check: '{run: kubectl get configmap b}', afterChange: true },
    { check: '{get: configmap/b}, {run: kubectl get configmap b}', afterChange: false },
  ])('awaits time only while a change may still pass $check', async ({ check, afterChange }) => {
    const { world, attempt, phaseAfter } = await open(
      lesson(`check: [${check}], within: 5s, for: 2s`, 'run: kubectl create configmap start'),
    );
    const after = async (seconds: number) => [await phaseAfter(seconds), attempt.awaitsTime];
    expect(await after(0)).toEqual(['open', false]);
    await world.run('kubectl create configmap other');
    expect(await after(4)).toEqual(['open', afterChange]);
    expect(await after(2)).toEqual(['open', false]);
    await attempt.solve();
    expect(await after(4)).toEqual(['waiting', true]);
    await world.run('kubectl create configmap b');
    expect(await after(0)).toEqual(['holding', true]);
    expect(await after(2)).toEqual(['done', false]);
  });

  it('shares only the folder lesson with the terminal, and lets no check change it', async () => {
    const { world, attempt, phaseAfter } = await open(
      `{id: l, title: L, start: {cluster: small}, files: {lesson/a/b.txt: old}, tasks: [{id: t, text: T,
        check: [{run: 'cat lesson/a/b.txt; echo x > lesson/a/b.txt; rm -r lesson', equals: new}]}]}`,
    );
    world.files.write('own.txt', 'mine');
    const { output } = await attempt.solve([
      { run: 'ls; echo x > own.txt; rm own.txt; sed -i s/old/new/ lesson/a/b.txt' },
    ]);
    expect(output.split('\n').slice(1)).toEqual(['lesson']);
    expect(await phaseAfter(1)).toBe('done');
    expect(world.files.names().map(world.files.read)).toEqual(['new', 'mine']);
  });

  it('changes a machine in a step, and only reads it in a check', async () => {
    const { world, phaseAfter } = await open(
      lesson(
        `check: [{run: 'ssh worker-1 "cat /opt/a; rm /opt/a" 2>/dev/null; true', equals: x}]`,
        `run: 'ssh worker-1 "echo x > /opt/a"'`,
      ),
    );
    expect(await phaseAfter(1)).toBe('done');
    expect((await world.run('ssh worker-1 cat /opt/a')).output).toBe('x');
  });

  it('describes an image in its setup and in a solution, but not in a check', async () => {
    const { world, attempt, phaseAfter } = await open(
      `{id: l, title: L,
        start: {cluster: small, steps: [run: image set nginx exit=3, run: kubectl run a --image=nginx]},
        tasks: [{id: t, text: T, solution: [run: 'image set nginx /=200:"Hi all"'],
          check: [{run: 'image unset nginx; kubectl get pod a | grep 1/1'}]}]}`,
    );
    expect([await phaseAfter(30), await phaseAfter(30)]).toEqual(['open', 'open']);
    expect((await world.run('kubectl logs a')).output).toContain('exits with code 3');
    await attempt.solve();
    expect(await phaseAfter(10)).toBe('done');
    expect((await world.run('kubectl exec a -- curl -s localhost')).output).toBe('Hi all');
  });

  it('begins the time of a condition again after a break', async () => {
    const { world, phaseAfter } = await open(
      lesson('check: [get: cm/a], for: 5s', `run: ${CREATE}`),
    );
    expect([await phaseAfter(0), await phaseAfter(4)]).toEqual(['holding', 'holding']);
    await world.run('kubectl delete configmap a --wait=false');
    expect(await phaseAfter(0)).toBe('open');
    await world.run(CREATE);
    expect([await phaseAfter(0), await phaseAfter(4), await phaseAfter(1)]).toEqual([
      'holding',
      'holding',
      'done',
    ]);
  });

  it('counts a task when the page shows its result, and reopens it after Undo', async () => {
    const { world, attempt, phaseAfter } = await open(lesson('check: [get: cm/a]'));
    await world.advance(1);
    await world.run(CREATE);
    expect((await attempt.check(world.now - 1)).phase).toBe('holding');
    expect(await phaseAfter(0)).toBe('done');
    const reloaded = new Attempt(
      attempt.lesson,
      world,
      JSON.parse(JSON.stringify(attempt.records)),
    );
    expect((await reloaded.check(0)).phase).toBe('done');
    await world.undo();
    await world.run('kubectl create configmap b');
    expect(await phaseAfter(5)).toBe('open');
  });

  it('has its task before a check has ended, and names a check that does not end', async () => {
    const LOOP = 'while true; do sleep 1; done';
    const { attempt: opened, world } = await open(lesson(`check: [run: "${LOOP}"]`));
    // Like a worker, it answers in a later turn of the event loop.
    const order: SendOrder = (o) => nextTurn().then(() => world.order(o));
    const { transport, hurried, passive, files } = world;
    const port = {
      order,
      transport,
      hurried,
      passive,
      files,
      template: (id: string) => world.template(id),
    };
    const attempt = new Attempt(opened.lesson, port, opened.records);
    const named: string[] = [];
    attempt.onEndless = (command) => named.push(command);
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
    const forwarded = attempt.fastForward();
    expect(await attempt.unchecked()).toEqual({
      index: 0,
      phase: 'open',
      vars: {},
      hasActed: false,
      hasChanged: false,
    });
    while (vi.getTimerCount() < 2) await nextTurn();
    vi.advanceTimersByTime(5000);
    expect(named).toEqual([LOOP]);
    vi.advanceTimersByTime(55_000);
    vi.useRealTimers();
    expect((await forwarded).results?.[0]?.error).toBe(`did not end within 60 s: ${LOOP}`);
  });

  it('compares all output of a check, and shows the beginning of that of a step', async () => {
    const { attempt, phaseAfter } = await open(lesson('check: [{run: seq 9000, contains: 9000}]'));
    expect((await attempt.solve([{ run: 'seq 9000' }])).output).toMatch(
      /^\$ seq 9000\n1\n.*\n499\n…$/s,
    );
    expect(await phaseAfter(0)).toBe('done');
  });

  it('evaluates every check, also after one that does not pass', async () => {
    const { attempt } = await open(
      lesson('check: [run: kubectl get cm a, get: cm/a, get: nodes, run: echo]'),
    );
    const passed = async (depth: 'all' | 'verdict') =>
      (await attempt.check(Infinity, depth)).results?.map((r) => r?.passed);
    expect(await passed('all')).toEqual([false, false, true, true]);
    expect(await passed('verdict')).toEqual([undefined, false, undefined, undefined]);
  });

  it('compares an object and a value with those at the beginning of the task', async () => {
    const checks = '{get: cm/a, same: true}, {get: cm/a, jsonpath: "{.data.k}", same: true}';
    const { world, attempt } = await open(
      lesson(`check: [get: cm/b, ${checks}]`, `run: ${CREATE} --from-literal k=1`),
    );
    const findingsAfter = async (line: string) => {
      await world.run(line);
      const reloaded = new Attempt(attempt.lesson, world, structuredClone(attempt.records));
      return (await reloaded.check()).results?.slice(1).map((r) => r?.finding?.code);
    };
    expect(await findingsAfter(`kubectl patch cm a -p '{"data":{"k":"2"}}'`)).toEqual([
      undefined,
      'value',
    ]);
    expect(await findingsAfter('kubectl delete cm a --wait=false')).toEqual(['deleted', 'deleted']);
    expect(await findingsAfter(`${CREATE} --from-literal k=1`)).toEqual(['replaced', undefined]);
  });

  it('keeps Undo out of the steps of the start', async () => {
    const { world, phaseAfter } = await open(
      lesson('check: [{get: cm/a, fails: true}]', `run: ${CREATE}`),
    );
    await world.undo();
    expect(await phaseAfter(0)).toBe('open');
  });

  it('leaves no trace of its checks, and does not count a missing client as a failed request', async () => {
    const request = 'request: "http://10.0.0.21:30080", fails: true';
    const { world, attempt } = await open(
      lesson(`check: [run: ${CREATE}, {${request}}, {${request}, from: none}]`),
    );
    const hash = await world.order({ ask: 'hash' });
    expect((await attempt.check()).results).toMatchObject([
      { passed: true },
      { passed: true },
      { passed: false, finding: { code: 'noClient', values: { name: 'none' } } },
    ]);
    expect(await world.order({ ask: 'hash' })).toBe(hash);
  });

  it('names a step of the start that fails, and sends nothing after its end', async () => {
    await expect(open(lesson('check: [get: pods]', 'run: kubectl get pod x'))).rejects.toThrow(
      /\$ kubectl get pod x\n.*NotFound/,
    );
    const { world, attempt } = await open(lesson('check: [get: cm/a]'));
    const solving = attempt.solve();
    attempt.end();
    await expect(solving).rejects.toThrow('aborted');
    expect((await world.order({ ask: 'input' })).commands).toEqual([]);
  });
});
