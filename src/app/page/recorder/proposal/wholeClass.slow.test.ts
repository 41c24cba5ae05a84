import { readFileSync } from 'node:fs';
import { beforeAll, expect, it, vi } from 'vitest';
import { parse } from 'yaml';
import { sweep } from '../../../../tooling/testing/sweep.ts';
import { DIAGRAM, loadProposalTexts, MAP, Teacher } from '../../../../tooling/testing/Teacher.ts';
import type { ViewFields } from '../../../base/picture/ViewProps.ts';
import { comparedStates } from '../../../views/application/still/comparedStates.ts';
import { entry } from '../../../views/application/still/definition.ts';
import { stillsOf } from '../../../views/application/still/stillsOf.ts';

vi.setConfig({ testTimeout: 240_000 });

interface Subject {
  readonly subject: string;
  readonly do: readonly string[];
  readonly seconds?: number;
}

const SUBJECTS = parse(
  readFileSync(new URL('wholeClass.yaml', import.meta.url), 'utf8'),
) as Subject[];
const FIRST = 10;

/** Teaches some subjects without ever choosing a view, and returns their slides as text. */
async function teach(teacher: Teacher, subjects: readonly Subject[], shown: typeof MAP) {
  let slides = '';
  for (const { subject, do: steps, seconds = 30 } of subjects) {
    for (const [i, step] of steps.entries()) {
      const wait = i === steps.length - 1 ? seconds : 10;
      await (step.startsWith('kubectl') ? teacher.type(step, wait) : teacher.apply(step, wait));
    }
    const { picture, translations } = await teacher.add(shown, { before: shown, isClicked: false });
    const { kind: _, ...fields } = picture;
    slides +=
      [subject, JSON.stringify(fields), translations?.['en'], translations?.['ko']].join('\n  ') +
      '\n';
  }
  return slides;
}

beforeAll(loadProposalTexts);

it('proposes a picture and a caption of each subject, in a cluster that grows through a class', async () => {
  const teacher = Teacher.start();
  await expect(await teach(teacher, SUBJECTS.slice(0, FIRST), DIAGRAM)).toMatchFileSnapshot(
    'wholeClass.first.txt',
  );
  for (const rest of sweep([SUBJECTS.slice(FIRST)], []))
    await expect(await teach(teacher, rest, MAP)).toMatchFileSnapshot('wholeClass.rest.txt');
});

it('draws nothing of the previous slide or of another Namespace on a slide that has its own subject', async () => {
  const teacher = Teacher.start();
  const { order } = teacher.world;
  const readFacts = async (fields: object) => {
    const { now } = teacher.world;
    const picture = { view: 'application', light: [], ...fields } as unknown as ViewFields;
    const ended = await entry.end!({ picture, order, before: undefined });
    const action = { at: now, requests: [], ...ended };
    const times = { now, beganAt: now, firstRow: 0, output: '', before: undefined };
    return {
      picture,
      facts: await entry.read({ picture, order, keep: order, action, ...times } as never),
    };
  };
  await teacher.type('kubectl create ns team; kubectl create quota small --hard=pods=1 -n team', 2);
  await teacher.type(
    'kubectl create deploy api --image=nginx --replicas=2 -n team; kubectl expose deploy api --port=80 -n team; kubectl run client --image=busybox -- sleep 9999',
  );
  await teacher.type('kubectl exec client -- wget -qO- api.team', 1);
  const earlier = await readFacts(
    (await teacher.add(MAP, { before: MAP, isClicked: false })).picture,
  );
  expect(earlier.facts.journey).toBeDefined();
  expect(earlier.facts.rules.blocking).toHaveLength(1);

  await teacher.type('kubectl create job pi --image=busybox -- true');
  const { picture, facts } = await readFacts((await teacher.add(DIAGRAM)).picture);
  for (const other of [undefined, earlier.facts]) {
    const compared = comparedStates(facts, other, { picture, isAlone: true });
    const { subject, focus, ruleRoom } = stillsOf(picture, compared, '');
    expect([subject, focus, ruleRoom?.framed]).toEqual([
      ['Job/default/pi'],
      ['Job/default/pi'],
      [],
    ]);
  }
});

it('keeps a view that the teacher has chosen, if it shows the subject', async () => {
  const teacher = Teacher.start();
  const pictureOf = async (
    shown: Record<string, unknown>,
    before: typeof shown,
    isClicked = false,
  ) => (await teacher.propose(shown, { before, isClicked })).picture;
  await teacher.type('kubectl create deployment web --image=nginx:1.27');
  expect(await pictureOf(MAP, MAP)).toEqual({
    ...DIAGRAM,
    light: [expect.stringMatching(/^ReplicaSet\/default\/web-/)],
  });
  expect(await pictureOf(MAP, DIAGRAM, true)).toEqual(MAP);
  expect(await pictureOf(DIAGRAM, DIAGRAM)).toEqual(DIAGRAM);
  await teacher.type('kubectl scale deployment web --replicas=2');
  expect(await pictureOf(MAP, MAP)).toEqual(MAP);
  await teacher.type('kubectl set image deployment/web nginx=nginx:1.28');
  expect(await pictureOf(MAP, MAP)).toMatchObject({ scene: 'rollout' });
  expect(await pictureOf(MAP, DIAGRAM, true)).toEqual(MAP);
  const time = { ...DIAGRAM, show: 'time', subject: 'Deployment/default/web' };
  expect(await pictureOf(time, time)).toEqual(time);

  await teacher.type('kubectl cordon worker-1', 1);
  const nodes = { ...MAP, show: 'workers', light: ['Node/worker-1'] };
  expect(await pictureOf(time, DIAGRAM)).toEqual(time);
  expect(await pictureOf(time, time)).toEqual(nodes);
  expect(await pictureOf(DIAGRAM, MAP, true)).toEqual(nodes);
  await teacher.add(MAP);
  expect(await pictureOf(DIAGRAM, MAP, true)).toEqual(DIAGRAM);
});
