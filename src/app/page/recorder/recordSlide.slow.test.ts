import { readFileSync } from 'node:fs';
import { describe, expect, it, vi } from 'vitest';
import type { ClusterCommand } from '../../../engine/api/ClusterCommand.ts';
import { Prng } from '../../../engine/sim/Prng.ts';
import { applyText } from '../../../clients/kubectl/apply/applyText.ts';
import type { Transport } from '../../../clients/kubectl/client/Transport.ts';
import type { Lecture } from '../../../course/lessons/lecture/Lecture.ts';
import { lectureOutline } from '../../../course/lessons/lecture/outline.ts';
import { readLecture } from '../../../course/lessons/lecture/readLecture.ts';
import { LATEST } from '../../../course/lessons/lecture/timed/instants.ts';
import { startConfig } from '../../../course/lessons/startConfig.ts';
import type { NotedScript } from '../../../protocol/Script.ts';
import { Shell } from '../../../clients/terminal/Shell.ts';
import { LessonWorld } from '../../../tooling/testing/LessonWorld.ts';
import { sweep } from '../../../tooling/testing/sweep.ts';
import { Rehearsal } from '../lectures/Rehearsal.ts';
import { recordedEvidence, referenceTo, sourcesUntil } from './evidence/recordedEvidence.ts';
import { lectureSource } from './lectureSource.ts';
import type { Recording } from './Recording.ts';
import { hasMoment } from './Recording.ts';
import {
  newestId,
  withChange,
  withCopy,
  withMove,
  withNewSlide,
  withoutSlide,
  withRetake,
  withRun,
} from './operations.ts';
import { readRecording } from './readRecording.ts';
import { recordSlide } from './recordSlide.ts';
import { recoverRecording } from './recoverRecording.ts';
import type { Finding } from '../../../protocol/problems.ts';

const manifest = (replicas: number): string => `# 웹 서버
apiVersion: apps/v1
kind: Deployment
metadata: { name: web }
spec:
  replicas: ${replicas}
  selector: { matchLabels: { app: web } }
  template:
    metadata: { labels: { app: web } }
    spec: { containers: [{ name: nginx, image: 'nginx:1.27' }] }
---
apiVersion: v1
kind: Service
metadata: { name: web }
spec: { selector: { app: web }, ports: [{ port: 80 }] }
`;

const nextTask = () => new Promise((resolve) => setImmediate(resolve));

/** Uses a cluster like a person at the page: commands overlap, and the clock stops anywhere. */
class Teacher {
  readonly world = new LessonWorld();
  readonly hashes = new Map<string, string>();
  scripts: NotedScript[] = [];
  recording: Recording = {
    id: 'demo',
    title: 'Demo',
    language: 'en',
    added: 0,
    runs: [],
    slides: [],
  };
  #running = new AbortController();
  #sleepers: { until: number; wake: () => void }[] = [];
  readonly #transport: Transport = {
    ...this.world.passive,
    now: () => this.world.now,
    sleep: (us) => new Promise((wake) => this.#sleepers.push({ until: this.world.now + us, wake })),
  };

  async start(seed: number): Promise<void> {
    await this.interrupt();
    const config = startConfig({ cluster: 'mixed', seed });
    await this.world.order({ ask: 'start', config, paused: true });
  }

  async interrupt(): Promise<void> {
    this.#running.abort();
    this.#running = new AbortController();
    await nextTask();
  }

  async begin(is: NotedScript['is'], text: string): Promise<void> {
    const { world } = this;
    const { signal } = this.#running;
    const files = { 'web.yaml': manifest(4), 'private.txt': 'unused' };
    for (const [name, content] of Object.entries(files)) world.files.write(name, content);
    const noted = { is, text, namespace: 'default', files, from: world.now };
    this.scripts.push(noted);
    const io = { out: vi.fn(), err: vi.fn(), clear: vi.fn(), ask: async () => undefined };
    const work =
      is === 'line'
        ? new Shell(this.#transport, world).run(text, io, signal).then((code) => code === 0)
        : applyText(text, this.#transport, { namespace: 'default', signal }).then(Boolean);
    void work.catch(() => false).then((ok) => Object.assign(noted, { ok, until: world.now }));
    await vi.dynamicImportSettled();
  }

  async wait(us: number, times = 1): Promise<void> {
    for (let i = 0; i < times; i++) {
      await this.world.order({ ask: 'advance', us });
      for (const { until, wake } of this.#sleepers) if (until <= this.world.now) wake();
      await nextTask();
    }
  }

  get lecture(): Lecture {
    return (readLecture(lectureSource(this.recording)) as { value: Lecture }).value;
  }

  /** Opens a slide's cluster as on another day, when the journal is empty. */
  async open(id: string): Promise<void> {
    await this.interrupt();
    const { lecture, world } = this;
    const entry = lectureOutline(lecture).find(({ step }) => step.id === id)!;
    const chapter = lecture.chapters[entry.chapter]!;
    await world.order({ ask: 'start', config: startConfig(chapter.start), paused: true });
    const steps = await new Rehearsal(lecture, world, new AbortController().signal).run(chapter);
    await world.order({ ask: 'seek', at: steps[entry.index]![0]!.at, undo: true });
    this.scripts = [];
  }

  async addSlide({ index, retaken }: { index?: number; retaken?: string } = {}): Promise<void> {
    const { order } = this.world;
    await this.wait(0);
    await this.wait(0);
    const hash = order({ ask: 'hash' });
    const shown = { at: this.world.now, picture: { kind: 'tour' }, title: 'Look', text: '' };
    const sources = { order, scripts: structuredClone(this.scripts), retaken };
    const result = await recordSlide(this.recording, shown, sources);
    if (typeof result === 'string') throw new Error(result);
    expect(result.remark).not.toBe('inexact');
    const { moment, proposed } = result;
    const slide = { kind: 'moment', ...moment, ...proposed, proposed } as const;
    const recording = retaken
      ? withRetake(this.recording, retaken, result)
      : withNewSlide(withRun(this.recording, result), slide, index);
    this.recording = readRecording(JSON.stringify(recording))!;
    this.hashes.set(retaken ?? newestId(recording), await hash);
  }
}

/** Plays a lecture file, and returns the state hash or the error of each slide. */
async function play(source: string, world = new LessonWorld()): Promise<Map<string, string>> {
  const read = readLecture(source);
  if ('problems' in read) throw new Error(JSON.stringify(read.problems) + source);
  const hashes = new Map<string, string>();
  for (const chapter of read.value.chapters) {
    await world.order({ ask: 'start', config: startConfig(chapter.start), paused: true });
    const steps = await new Rehearsal(read.value, world, new AbortController().signal).run(chapter);
    for (const [i, [slide]] of steps.entries()) {
      if (!('do' in chapter.steps[i]!)) continue;
      await world.order({ ask: 'seek', at: slide!.at });
      await world.advance(0);
      hashes.set(chapter.steps[i]!.id, slide!.error ?? (await world.order({ ask: 'hash' })));
    }
  }
  return hashes;
}

const LINES = [
  'kubectl apply -f web.yaml',
  'kubectl set image deploy/web nginx=nginx:1.28 && kubectl rollout status deploy/web',
  'kubectl get pod missing',
  'kubectl get all',
  'kubectl rollout restart deploy/web',
  'kubectl exec deploy/web -- curl -s web',
  'kubectl exec -it deploy/web -- sh\ntouch /tmp/a\nexit',
  'kubectl delete pods -l app=web',
  'kubectl drain worker-2 --ignore-daemonsets',
  'kubectl get pods -w',
];

const CLICKS: readonly ClusterCommand[] = [
  { do: 'fault', fault: { kind: 'stop', target: 'worker-1', how: 'power' } },
  { do: 'proxyMode', mode: 'ipvs' },
  { do: 'addWorker', node: { cpu: 2 } },
  { do: 'traffic', from: { at: 'node', name: 'worker-3' }, command: ['curl', '10.96.0.10'] },
  {
    do: 'request',
    method: 'PATCH',
    path: '/apis/apps/v1/namespaces/default/deployments/web',
    headers: { 'content-type': 'application/json-patch+json' },
    body: [{ op: 'replace', path: '/spec/replicas', value: 5 }],
  },
];

async function actAtRandom(teacher: Teacher, prng: Prng): Promise<void> {
  const { order } = teacher.world;
  const pick = <T>(all: readonly T[]): T => all[prng.int(all.length)]!;
  const { slides } = teacher.recording;
  const roll = prng.int(24);
  if (roll < 7) await teacher.begin('line', pick(LINES));
  else if (roll < 9) await teacher.begin('manifest', manifest(prng.between(1, 5)));
  else if (roll < 12) await order({ ask: 'command', command: pick(CLICKS) });
  else if (roll < 18) await teacher.addSlide();
  else if (roll < 20 && slides.length > 0) {
    const { id } = pick(slides);
    teacher.recording = withoutSlide(teacher.recording, id);
    teacher.hashes.delete(id);
  } else if (roll < 22) {
    await teacher.interrupt();
    const at = await order({ ask: 'lastChange' });
    if (at > 0) await order({ ask: 'seek', at: at - 1, undo: prng.chance(1, 2) });
  } else if (roll < 23) teacher.scripts = [];
  else await teacher.begin('line', 'ssh worker-3 systemctl restart kubelet');
  await teacher.wait(prng.int(pick([3000, 60_000, 700_000])), prng.int(6));
  if (prng.chance(1, 2)) await order({ ask: 'step', n: prng.between(1, 30) });
}

async function reviseAtRandom(teacher: Teacher, prng: Prng): Promise<void> {
  const { recording, hashes } = teacher;
  const moments = recording.slides.filter(hasMoment);
  if (moments.length === 0) return teacher.addSlide();
  const { id, run, at, history, picture } = moments[prng.int(moments.length)]!;
  const index = prng.int(recording.slides.length + 1);
  const texts = { title: 'Look', text: '' };
  const question = {
    ...texts,
    run,
    at,
    history,
    picture,
    options: ['a', 'b'],
    answer: 0,
    explanation: '',
  };
  const copies = [
    withCopy(recording, id),
    withNewSlide(recording, { kind: 'question', ...question }, index),
  ];
  const others = [
    withMove(recording, id, index),
    withChange(recording, id, { chapter: id }),
    withNewSlide(recording, { kind: 'title', ...texts }, index),
    withNewSlide(recording, { kind: 'experiment', experiment: 'deploy', ...texts }, index),
  ];
  const roll = prng.int(12);
  teacher.recording = [...copies, ...others][roll] ?? recording;
  if (roll < copies.length) hashes.set(newestId(teacher.recording), hashes.get(id)!);
  if (roll === 6 || roll === 7) await teacher.open(id);
  if (roll >= 7) await teacher.addSlide(roll < 10 ? { retaken: id } : { index });
}

describe('a recorded lecture', { timeout: 240_000 }, () => {
  it.each(sweep([1, 2, 3, 4], [3]))(
    'has the recorded state on every slide (seed %i)',
    async (seed) => {
      const [teacher, prng] = [new Teacher(), new Prng(seed)];
      for (const actions of [40, 8]) {
        await teacher.start(seed);
        await teacher.begin('manifest', manifest(2));
        for (let i = 0; i < actions; i++) await actAtRandom(teacher, prng);
        await teacher.addSlide();
      }
      const source = lectureSource(teacher.recording);
      expect(await play(source), source).toEqual(teacher.hashes);
    },
  );

  it("plays on after a switch of kube-proxy's mode that was refused", async () => {
    const teacher = new Teacher();
    const { order } = teacher.world;
    await teacher.start(1);
    await teacher.begin('line', 'kubectl -n kube-system delete configmap kube-proxy');
    await teacher.wait(200_000, 3);
    const refused = order({ ask: 'command', command: { do: 'proxyMode', mode: 'ipvs' } });
    await expect(refused).rejects.toMatchObject({ code: 'NotSwitched' });
    await teacher.addSlide();
    await teacher.begin('manifest', manifest(2));
    await teacher.wait(500_000, 4);
    await teacher.addSlide();
    expect(await play(lectureSource(teacher.recording))).toEqual(teacher.hashes);
  });

  it.each(sweep([5, 6, 7], [5]))(
    'keeps the state of every slide through revisions (seed %i)',
    async (seed) => {
      const [teacher, prng] = [new Teacher(), new Prng(seed)];
      await teacher.start(seed);
      await teacher.begin('manifest', manifest(2));
      for (let i = 0; i < 30; i++) {
        await actAtRandom(teacher, prng);
        await reviseAtRandom(teacher, prng);
      }
      const source = lectureSource(teacher.recording);
      expect(await play(source), source).toEqual(teacher.hashes);
      expect(
        recoverRecording({ name: '', lecture: teacher.lecture, source }),
        source,
      ).toBeDefined();
      expect(lectureOutline(teacher.lecture).map(({ step }) => step.id)).toEqual(
        teacher.recording.slides.map(({ id }) => id),
      );
    },
  );

  it('needs another run only where the history differs, and keeps the typed lines there', async () => {
    const teacher = new Teacher();
    const cordon = async (node: number): Promise<void> => {
      await teacher.begin('line', `kubectl cordon worker-${node}`);
      await teacher.wait(100_000, 10);
    };
    const cordoned = () =>
      teacher.recording.runs.map(({ actions }) =>
        actions.map(({ script }) => script?.text.at(-1)).join(''),
      );
    await teacher.start(1);
    for (const node of [1, 2]) {
      await cordon(node);
      await teacher.addSlide();
      await teacher.wait(1e6);
    }
    await teacher.world.order({ ask: 'seek', at: teacher.world.now - 1.2e6 });
    await teacher.addSlide();
    await teacher.open('slide-1');
    await teacher.wait(500_000);
    await teacher.addSlide({ retaken: 'slide-1' });
    expect(cordoned()).toEqual(['12']);
    expect(teacher.recording.slides[0]).toMatchObject({ command: 'kubectl cordon worker-1' });

    await cordon(3);
    await teacher.addSlide({ retaken: 'slide-1' });
    await teacher.open('slide-2');
    await teacher.wait(1000);
    await cordon(3);
    await teacher.addSlide();
    expect(cordoned()).toEqual(['123', '13']);
    expect(teacher.lecture.order).toHaveLength(1);
    expect(await play(lectureSource(teacher.recording))).toEqual(teacher.hashes);
  });

  it('keeps a long run whole, and refuses what a lecture cannot replay', async () => {
    const teacher = new Teacher();
    await teacher.start(1);
    const { order, now } = teacher.world;
    const attempt = (at: number) =>
      recordSlide(
        teacher.recording,
        { at, picture: {}, title: '', text: '' },
        { order, scripts: [] },
      );
    expect(await attempt(now + 1e6)).toBe('changed');
    expect(await attempt(LATEST + 1)).toBe('old');

    for (let i = 0; i < 60; i++) await teacher.addSlide();
    expect(teacher.lecture.chapters.map(({ steps }) => steps.length)).toEqual([60]);
  });

  it('gives a slide the command that made its last change', async () => {
    const teacher = new Teacher();
    await teacher.start(1);
    for (const lines of [['cordon worker-1', 'get nodes'], [], ['create secret generic key']]) {
      for (const line of lines) {
        await teacher.begin('line', `kubectl ${line}`);
        await teacher.wait(100_000, 10);
      }
      await teacher.addSlide();
    }
    const commands = teacher.recording.slides.map((slide) => 'command' in slide && slide.command);
    expect(commands).toEqual(['kubectl cordon worker-1', '', '']);
    expect(lectureSource(teacher.recording)).toContain('command: kubectl cordon worker-1');
  });

  it('shares its player with a released lecture that has no times', async () => {
    const file = new URL(
      '../../../../e2e/recordings/released/b1485f92.lecture.yaml',
      import.meta.url,
    );
    const world = new LessonWorld();
    for (const hash of (await play(readFileSync(file, 'utf8'), world)).values())
      expect(hash).toMatch(/^[\da-f]{16}$/);
    const fields = '{.spec.template.spec.containers[0].image} {.status.readyReplicas}';
    expect((await world.run(`kubectl get deploy web -o jsonpath='${fields}'`)).output).toBe(
      'nginx:1.27 3',
    );
  });

  it('lists the lines that were typed, and only the files that they use', async () => {
    const teacher = new Teacher();
    await teacher.start(1);
    for (const line of LINES) {
      await teacher.begin('line', line);
      await teacher.wait(50_000);
      await teacher.addSlide();
      await teacher.wait(500_000, 50);
      await teacher.interrupt();
    }
    await teacher.addSlide();
    const source = lectureSource(teacher.recording);
    const { actions } = teacher.recording.runs[0]!;
    expect(
      actions.map(({ script }) => script?.text),
      source,
    ).toEqual(LINES);
    expect(source).toContain('# 웹 서버');
    expect(source).not.toContain('private');
    expect(await play(source)).toEqual(teacher.hashes);
  });

  it('recovers a manifest without the journal, and runs a command that was edited', async () => {
    const teacher = new Teacher();
    await teacher.start(1);
    await teacher.begin('manifest', manifest(2));
    await teacher.wait(100_000, 10);
    teacher.scripts = [];
    await teacher.begin('line', 'kubectl get nodes');
    await teacher.wait(1e6, 10);
    await teacher.addSlide();
    const source = lectureSource(teacher.recording);
    expect(source).not.toContain('request:');
    expect(await play(source)).toEqual(teacher.hashes);

    const world = new LessonWorld();
    await play(source.replace('get nodes', 'scale deploy/web --replicas=3'), world);
    expect((await world.run('kubectl get pods -o name')).output.split('\n')).toHaveLength(3);
    const failed = await play(source.replace('get nodes', 'get node missing'));
    expect(failed.get('slide-1')).toContain('NotFound');
  });
});

it('replays the descriptions of images, also from a line that goes on to use kubectl', async () => {
  const teacher = new Teacher();
  await teacher.start(1);
  for (const line of [
    'image set a:1 exit=1; kubectl run a --image=a:1',
    'image set a:1 /=200:"Hi all"',
  ]) {
    await teacher.begin('line', line);
    await teacher.wait(1e6, 10);
    await teacher.addSlide();
  }
  const source = lectureSource(teacher.recording);
  expect(source).toContain('Hi all');
  expect(await play(source)).toEqual(teacher.hashes);
});

describe('the evidence of a slide', { timeout: 120_000 }, () => {
  async function teach(...lines: readonly string[]): Promise<Teacher> {
    const teacher = new Teacher();
    await teacher.start(1);
    await teacher.begin('manifest', manifest(2));
    await teacher.wait(1e6, 30);
    for (const line of lines) {
      await teacher.begin('line', line);
      await teacher.wait(2e5, 20);
      await teacher.addSlide();
    }
    return teacher;
  }

  /** Returns the text of each slide's cards in a replay, which must be those of its preview. */
  async function cardsOf({ lecture, recording }: Teacher): Promise<string[]> {
    const [world, chapter] = [new LessonWorld(), lecture.chapters[0]!];
    await world.order({ ask: 'start', config: startConfig(chapter.start), paused: true });
    const steps = await new Rehearsal(lecture, world, new AbortController().signal).run(chapter);
    const cards = steps.map(([slide]) => slide!.evidence ?? []);
    const { actions } = recording.runs[0]!;
    expect(cards).toMatchObject(
      recording.slides.map((slide) => 'at' in slide && recordedEvidence(slide, actions)),
    );
    return cards.map((own) => own.flatMap(({ rows }) => rows.map(({ text }) => text)).join('\n'));
  }

  it('is the last output if that is the point, whatever happens to other slides', async () => {
    const expected = {
      'kubectl get pods -o wide': /NODE[^]*worker-/,
      "kubectl exec deploy/web -- sh -c 'echo env=$((1+1))'": /\nenv=2$/,
      'kubectl exec -it deploy/web -- sh\necho $((2+3))\nexit': /5/,
      'kubectl logs deploy/web': /start worker process/,
      'kubectl expose deploy web --name=out --port=80 --type=NodePort': /^$/,
      "curl -sI worker-1:$(kubectl get svc out -o jsonpath='{.spec.ports[0].nodePort}')": /200 OK/,
      'kubectl get secrets -A': /^$/,
      'kubectl create token default; kubectl get pod none': /^$/,
      'kubectl get secrets --as=student': /Forbidden/,
      'kubectl delete service out': /^$/,
      'kubectl delete deploy web --as=student': /Forbidden/,
    };
    const teacher = await teach(...Object.keys(expected));
    const cards = await cardsOf(teacher);
    expect(cards).toEqual(Object.values(expected).map((pattern) => expect.stringMatching(pattern)));
    teacher.recording = { ...teacher.recording, slides: teacher.recording.slides.slice(-1) };
    await teacher.wait(1e6);
    await teacher.addSlide({ retaken: teacher.recording.slides[0]!.id });
    await teacher.wait(1e6);
    await teacher.addSlide();
    expect(await cardsOf(teacher)).toEqual([cards.at(-1), '']);
  });

  it('returns to the preview when a slide from a file is retaken at its moment', async () => {
    const teacher = await teach('kubectl get pods');
    const { lecture, recording } = teacher;
    teacher.recording = recoverRecording({ name: '', lecture, source: lectureSource(recording) })!;
    await teacher.open('slide-1');
    await teacher.addSlide({ retaken: 'slide-1' });
    expect(await cardsOf(teacher)).toEqual([expect.stringContaining('Running')]);
  });

  it('can be the YAML that a file, a command or single requests have changed', async () => {
    const teacher = await teach(
      'kubectl apply -f web.yaml',
      'kubectl scale deploy/web --replicas=0',
    );
    await teacher.begin('line', 'kubectl set image deploy/web nginx=nginx:1.28');
    await teacher.wait(2e5, 20);
    // Without its line, the command is recorded as `kubectl edit` is.
    teacher.scripts = [];
    await teacher.addSlide();
    for (const slide of teacher.recording.slides.filter((one) => 'at' in one)) {
      const sources = sourcesUntil(teacher.recording.runs[0]!.actions, slide.at);
      slide.evidence = { callouts: [], fields: { yaml: referenceTo(sources.at(-1)!, sources) } };
    }
    expect(await cardsOf(teacher)).toEqual([
      'Deployment web\nspec:\n  replicas: 2\n  replicas: 4',
      'Deployment web\nspec:\n  replicas: 4\n  replicas: 0',
      expect.stringMatching(/containers:\n.*nginx:1.27\n.*nginx:1.28$/),
    ]);
  });
});

it('hides the unrelated problems in a picture that draws problems', async () => {
  const teacher = new Teacher();
  await teacher.start(1);
  const { world } = teacher;
  const hiddenOn = async (view: string, names: string[], unrelated = names) => {
    await teacher.wait(1000);
    const problems = names.map(
      (object) => ({ object, at: object, says: { en: '', ko: '' } }) as Finding,
    );
    const shown = { at: world.now, picture: { kind: 'tour', view }, title: 'Look', text: '' };
    const take = await recordSlide(teacher.recording, shown, {
      order: world.order,
      scripts: [],
      problems,
      unrelated,
    });
    if (typeof take === 'string') throw new Error(take);
    const slide = { kind: 'moment', ...take.moment, ...take.proposed } as const;
    teacher.recording = readRecording(
      JSON.stringify(withNewSlide(withRun(teacher.recording, take), slide)),
    )!;
    return take.moment.evidence?.fields.hide;
  };
  expect(await hiddenOn('cluster', ['old'])).toBeUndefined();
  expect(await hiddenOn('application', ['old', 'new'], ['old'])).toEqual(['old']);
  expect(await hiddenOn('application', ['old', 'new'], ['new'])).toEqual(['new']);
});
