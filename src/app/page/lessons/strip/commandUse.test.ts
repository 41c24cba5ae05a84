import { expect, it } from 'vitest';
import { commandUse } from './commandUse.ts';

it.each([
  ['kubectl get pods', 'run'],
  ['kubectl exec client -- curl -sS web', 'run'],
  [`kubectl patch configmap settings -p '{"data":{"COLOR":"green"}}'`, 'run'],
  ['kubectl exec client -- curl -sS NAME', 'copy'],
  ['kubectl create configmap --from-literal', 'copy'],
  ['kubectl create quota --hard', 'copy'],
  ['ssh worker-1 systemctl status kubelet', 'run'],
  ['kubectl exec', undefined],
  ['kubectl set image', undefined],
  ['app=web', undefined],
])('`%s` in a task: %s', (code, use) => {
  expect(commandUse(code)).toBe(use);
});
