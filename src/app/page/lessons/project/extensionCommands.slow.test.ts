import { expect, it } from 'vitest';
import { BUILT_IN_COURSES } from '../../../../course/lessons/builtInCourses.ts';
import type { ProjectFiles } from '../../../../course/lessons/project.ts';
import { referenceFiles } from '../../../../course/lessons/project.ts';
import { LessonWorld } from '../../../../tooling/testing/LessonWorld.ts';
import type { Translate } from '../../../base/kit/translate.ts';
import { realClusterSteps } from './realClusterSteps.ts';

const t = ((key: string) => key) as Translate<'project'>;

const lessonNamed = (id: string) =>
  BUILT_IN_COURSES.flatMap(({ lessons }) => lessons).find((lesson) => lesson.id === id)!;

function resultOf(id: string): ProjectFiles {
  return referenceFiles(lessonNamed(id), lessonNamed(id).tasks.length);
}

function commandsFor(id: string, files = resultOf(id)): readonly string[] {
  const { project, tasks } = lessonNamed(id);
  const readme = realClusterSteps(
    new Map([[project!, files]]),
    t,
    new Map([[project!, tasks.at(-1)!.visit]]),
  );
  return /readme\.run\n\n```sh\n(.*?)\n```/s.exec(readme)![1]!.split('\n');
}

it.each([
  ['write-controller', 'kubectl get greeting bye -o jsonpath={.status}', /"ready":1/],
  ['webhook', 'kubectl run test --image=nginx:1.27 -o yaml', /added-label/],
])('the commands in the download of %s set up an empty cluster', async (id, probe, result) => {
  const world = new LessonWorld();
  world.boot({ cluster: 'small', seed: 1 });
  for (const [name, text] of Object.entries(resultOf(id))) world.files.write(name, text);
  for (const line of commandsFor(id).filter((one) => !one.includes('port-forward'))) {
    // This cluster has no watch to wait with.
    if (line.includes('rollout status')) await world.advance(40);
    expect(await world.run(line), line).toEqual(expect.objectContaining({ ok: true }));
  }
  await world.advance(3);
  expect((await world.run(probe)).output).toMatch(result);
});

it('the download has no key, and waits for the Deployment that it forwards', () => {
  expect(JSON.stringify(resultOf('webhook'))).not.toMatch(/PRIVATE KEY|kind: Secret/);
  expect(commandsFor('write-controller').slice(-2)).toEqual([
    'kubectl rollout status deployment/bye',
    'kubectl port-forward deployment/bye 8081:5678',
  ]);
});

it.each(['greeter/bye.yaml', 'greeter/operator.yaml'])(
  'without %s, nothing waits for the Deployment of the last task',
  (missing) => {
    const files = Object.entries(resultOf('write-controller')).filter(([name]) => name !== missing);
    expect(commandsFor('write-controller', Object.fromEntries(files)).join()).not.toContain(
      'deployment/bye',
    );
  },
);

it('forwards what a lesson visits only in its own project', () => {
  const projects = new Map([
    ['labeler', resultOf('webhook')],
    ['greeter', resultOf('write-controller')],
  ]);
  const readme = realClusterSteps(projects, t, new Map([['greeter', 'deployment/bye:5678']]));
  expect(readme.match(/port-forward .*/g)).toEqual(['port-forward deployment/bye 8082:5678']);
});

it.each([
  ['webhook', 'secretName: labeler'],
  ['webhook', 'namespace: webhooks'],
  ['webhook', 'name: labeler'],
  ['write-controller', 'name: greeter'],
  ['write-controller', 'name: greetings.example.com'],
  ['write-controller', 'greeter/crd'],
])('in %s, an invalid `%s` gets into no command', (id, field) => {
  const changed = JSON.stringify(resultOf(id)).replaceAll(field, `${field};reboot`);
  expect(changed).toContain('reboot');
  expect(commandsFor(id, JSON.parse(changed) as ProjectFiles).join()).not.toContain('reboot');
});
