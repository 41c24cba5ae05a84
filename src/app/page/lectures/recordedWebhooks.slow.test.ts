import { expect, it } from 'vitest';
import { chapterConfig } from '../../../course/lessons/lecture/chapterConfig.ts';
import { readLecture } from '../../../course/lessons/lecture/readLecture.ts';
import { createIngress, NGINX_URL } from '../../../tooling/testing/ingressAtOnce.ts';
import { LessonWorld } from '../../../tooling/testing/LessonWorld.ts';
import { Rehearsal } from './Rehearsal.ts';

const APPLY = `kubectl apply -f ${NGINX_URL}`;

it.each([
  ['1.4 has recorded a manifest', {}, APPLY, 'ingress.networking.k8s.io/web'],
  [
    '1.4 has recorded the add-on',
    {},
    'minikube addons enable ingress',
    'ingress.networking.k8s.io/web',
  ],
  ['1.5 has recorded the refusal', { webhooksFrom: 0 }, APPLY, ''],
  ['a later release has recorded the refusal', { version: 'v1.36.3' }, APPLY, ''],
])('keeps the result of an early Ingress when %s', async (_, fields, install, ingresses) => {
  const actions = [
    { run: install, at: `10s${' +20ms'.repeat(40)}` },
    { run: createIngress(), at: '11.5s', mayFail: true },
  ];
  const steps = [{ id: 'a', kind: 'tour', text: 'T', at: '30s', do: actions }];
  const recorded = { engine: 'other', ...fields };
  const read = readLecture(
    JSON.stringify({ id: 'l', title: 'T', chapters: [{ title: 'T', recorded, steps }] }),
  );
  if ('problems' in read) throw new Error(JSON.stringify(read.problems));
  const [world, chapter] = [new LessonWorld(), read.value.chapters[0]!];
  await world.order({ ask: 'start', config: chapterConfig(chapter), paused: true });
  await new Rehearsal(read.value, world, new AbortController().signal).run(chapter);
  expect((await world.run('kubectl get ingress -o name')).output).toBe(ingresses);
});
