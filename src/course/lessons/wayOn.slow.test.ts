import { describe, expect, it } from 'vitest';
import { Shell } from '../../clients/terminal/Shell.ts';
import { LessonWorld } from '../../tooling/testing/LessonWorld.ts';
import { takeWayOn } from '../../tooling/testing/takeWayOn.ts';
import { Attempt } from './Attempt.ts';
import { BUILT_IN_COURSES } from './builtInCourses.ts';
import { listedConditions, saysFinding } from './conditions.ts';
import { requestObject } from './requestObject.ts';
import { holdAttempt, wayOn } from './wayOn.ts';

const LESSONS = BUILT_IN_COURSES.flatMap((c) => c.lessons);

async function open(id: string, task = 0) {
  const world = new LessonWorld();
  const lesson = LESSONS.find((l) => l.id === id)!;
  const attempt = await world.open(lesson, task);
  /** Types lines at a keyboard, and returns what the terminal shows. */
  const type = async (lines: string): Promise<string> => {
    let output = '';
    const write = (text: string): void => void (output += text);
    const io = { out: write, err: write, clear: () => undefined, ask: async () => undefined };
    const shell = new Shell(world.transport, { order: world.order, files: world.files });
    await shell.run(lines, io, new AbortController().signal);
    shell.close();
    await world.advance(1);
    return output;
  };
  const said = async (): Promise<string> => {
    const { results = [], hasActed = false, phase } = await attempt.check();
    if (phase === 'done') return phase;
    const listed = listedConditions(lesson.tasks[task]!.check, results, false);
    const findings = listed
      .filter((c) => saysFinding(c, listed, hasActed))
      .map((c) => c.result!.finding!);
    return findings
      .map(({ code, values = {} }) => [code, ...Object.values(values)].join(' '))
      .join();
  };
  return { world, lesson, attempt, type, said };
}

describe('a task that asks for a request', () => {
  it('requires a response in every built-in lesson', () => {
    const checks = LESSONS.flatMap((l) => l.tasks).flatMap((t) => t.check);
    expect(checks.filter((c) => c.sent && !c.response)).toEqual([]);
  });

  it('stays open after failures and a reload, and passes from a shell in the Pod', async () => {
    const { world, type, said } = await open('first-service', 1);
    expect(await type('kubectl exec client -- wget -q0- web')).toMatch(
      /^wget: invalid option -- '0'\nUsage: .*exit code 1\n$/s,
    );
    expect(await said()).toBe('unanswered');
    await type('kubectl exec client -- wget -qO- web/none');
    expect(await said()).toBe('status 404');
    world.reload();
    expect(
      await type('kubectl exec -it client -- sh\nkubectl get pods\necho wget web\nexit'),
    ).toMatch(/not found\nhint: .*"exit"/);
    expect(await said()).toBe('unanswered');
    await type('kubectl exec -it client -- sh\nsleep 2; wget -qO- web\nexit');
    expect(await said()).toBe('done');
  });

  it('counts no dry run, and remembers a drain after a reload and from release 1.3', async () => {
    const { world, lesson, attempt, type } = await open('join', 1);
    const index = lesson.tasks[1]!.check.findIndex((c) => c.sent);
    const isDrained = async (records: unknown) =>
      (await new Attempt(lesson, world, JSON.parse(JSON.stringify(records))).check()).results![
        index
      ]!.passed;
    await type('kubectl drain worker-1 --ignore-daemonsets --dry-run=server');
    expect(await isDrained(attempt.records)).toBe(false);
    await type('kubectl drain worker-1 --ignore-daemonsets');
    await attempt.check();
    world.reload();
    expect(await isDrained(attempt.records)).toBe(true);
    expect(
      await isDrained(attempt.records.map(({ responses: _, objects: _objects, ...old }) => old)),
    ).toBe(true);
  });
});

it('catches up with a task that began after the restored moment', async () => {
  const { world, lesson, attempt } = await open('first-pod');
  const { begun, ...record } = attempt.records[0]!;
  const later = { ...record, begun: { ...begun, at: begun.at + 5_000_000 } };
  const resumed = new Attempt(lesson, world, [later]);
  expect((await resumed.check()).phase).toBe('stuck');
  expect(await resumed.catchUp()).toBe(true);
  expect((await resumed.check()).phase).toBe('open');
  expect(await resumed.catchUp()).toBe(false);
});

describe('a goal', () => {
  it('is quiet at first, and then names a near name and another namespace', async () => {
    const { type, said } = await open('first-pod');
    await type('kubectl get pods');
    expect(await said()).toBe('');
    await type('kubectl run wbe --image=nginx:1.27');
    expect(await said()).toBe('misnamed Pod web wbe');
    await type('kubectl run web --image=nginx:1.27 -n kube-public');
    expect(await said()).toBe('elsewhere Pod web default kube-public');
  });

  it('reports a deleted object, and not a namesake that the lesson has set up', async () => {
    const { attempt, type, said } = await open('namespaces');
    expect((await attempt.check()).results![0]!.finding!.code).toBe('missing');
    await type('kubectl delete pod web --force');
    expect(await said()).toBe('missing web,deleted Pod web');
  });
});

it('names a wrong namespace and a deleted object that no goal reads', async () => {
  const { attempt, type } = await open('ingress', 1);
  const after = async (line: string) => {
    await type(line);
    return (await attempt.check()).mistake?.code;
  };
  expect(await after('kubectl create ingress cart --rule=a/=cart:80 -n kube-public')).toBe(
    'otherNamespace',
  );
  expect(await after('kubectl delete ingress cart -n kube-public')).toBeUndefined();
  expect(await after('kubectl delete service cart')).toBe('deleted');
  expect(await after('kubectl expose deployment cart --port=80')).toBeUndefined();
});

describe('the way on', () => {
  it.each([
    ['endpoints', 'kubectl expose deployment web --port=80 --target-port=8080'],
    ['ingress', 'kubectl create ingress shop --class=nginx --rule=shop.example.com/=front:80'],
  ])('is a reset after a wrong value in %s, which a warning explains', async (id, line) => {
    const { attempt, type } = await open(id);
    await type(line);
    const status = await attempt.check();
    expect([status.warning, wayOn(status)]).toEqual([0, 'reset']);
  });

  it('needs no reset after solutions, calls, and a change that was undone', async () => {
    const { world, attempt, type } = await open('endpoints');
    await takeWayOn(world, attempt, 'nothing');
    await attempt.next();
    await type('kubectl exec client -- curl web:8080; sleep 1; kubectl create configmap a');
    await world.undo();
    expect(wayOn(await attempt.check())).toBe('solve');
  });

  it('gets past a typo that was corrected in an earlier task', async () => {
    const { world, attempt, type } = await open('first-rollout');
    for (const tag of ['1.288', '1.28'])
      await type(`kubectl set image deploy/web nginx=nginx:${tag}`);
    await attempt.fastForward();
    await attempt.next();
    expect(wayOn(await attempt.check())).toBe('reset');
    await type('kubectl rollout undo deploy/web');
    expect((await attempt.check()).warning).toBe(0);
    const finished = await takeWayOn(world, attempt, 'a typo');
    expect(await finished.check()).toMatchObject({ index: 1, phase: 'done' });
  });

  it('can be undone, with the lesson’s folder and the past of the cluster', async () => {
    const { world, lesson, attempt, type } = await open('helm');
    world.files.write('lesson/mine.yaml', 'mine');
    expect(wayOn(await attempt.check())).toBe('reset');
    await type('sleep 1; kubectl create configmap mine');
    const hash = await world.order({ ask: 'hash' });
    const undo = await holdAttempt(attempt, world);
    await world.open(lesson);
    expect(world.files.read('lesson/mine.yaml')).toBeUndefined();
    expect(await undo()).toEqual(attempt.records);
    expect([await world.order({ ask: 'hash' }), world.files.read('lesson/mine.yaml')]).toEqual([
      hash,
      'mine',
    ]);
    await world.undo();
    expect(await type('kubectl get configmap mine')).toContain('NotFound');
  });
});

it("needs no reset after the learner has only opened the shop's page", async () => {
  const { world, attempt } = await open('write-config');
  const page = { host: 'deployment/web', port: 9898, path: '/' };
  const response = await requestObject(
    page,
    { method: 'GET', headers: {} },
    world,
    new AbortController().signal,
  );
  expect(response).toMatchObject({ status: 200 });
  expect(wayOn(await attempt.check())).toBe('solve');
});
