import { expect, it } from 'vitest';
import { BUILT_IN_COURSES } from '../../../../course/lessons/builtInCourses.ts';
import { commandUse } from './commandUse.ts';

it.each([
  ['kubectl get pods', 'run'],
  ['kubectl exec client -- curl -sS web', 'run'],
  [`kubectl patch configmap settings -p '{"data":{"COLOR":"green"}}'`, 'run'],
  ['kubectl exec client -- curl -sS NAME', 'copy'],
  ['kubectl create configmap --from-literal', undefined],
  ['kubectl create configmap NAME --from-literal=KEY=VALUE', 'copy'],
  ['kubectl create configmap --help', 'run'],
  ['kubectl create secret generic', undefined],
  ['kubectl create role --verb --resource', undefined],
  ['kubectl set env --from', undefined],
  ['kubectl set env deployment/web --from=configmap/NAME', 'copy'],
  [`kubectl patch configmap settings -p '{"data":{"COLOR":"VALUE"}}'`, 'copy'],
  ['kubectl create quota --hard', undefined],
  ['ssh worker-1 systemctl status kubelet', 'run'],
  ['kubectl exec', undefined],
  ['kubectl set image', undefined],
  ['app=web', undefined],
])('`%s` in a task: %s', (code, use) => {
  expect(commandUse(code)).toBe(use);
});

it('finds no built-in hint that names the options of a command without its syntax', () => {
  const tasks = BUILT_IN_COURSES.flatMap(({ lessons }) => lessons).flatMap(
    (lesson) => lesson.tasks,
  );
  const hints = JSON.stringify(tasks.map((task) => task.hints));
  const commands = hints.match(/(?<=`)kubectl [^`]* --[^`]*/g) ?? [];
  expect(commands).not.toEqual([]);
  expect(commands.filter((command) => !commandUse(command))).toEqual([]);
});
