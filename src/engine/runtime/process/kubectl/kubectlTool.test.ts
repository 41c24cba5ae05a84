import { expect, it } from 'vitest';
import { DEFINE_GREETING, INSTALL_GREETER } from '../../../../testing/greeterExample.ts';
import { TerminalLab } from '../../../../testing/TerminalLab.ts';

it("[KC28] watches, applies and patches with the rights of the Pod's account", async () => {
  const lab = new TerminalLab(1, 1);
  await lab.run(`${DEFINE_GREETING}\n${INSTALL_GREETER}`);
  const log = await lab.run('kubectl apply -f greeting.yaml; sleep 1; kubectl logs deploy/greeter');
  expect(log.split('\n').slice(1, 3)).toEqual([
    'deployment.apps/hello created',
    'greeting.example.com/hello patched',
  ]);
  expect(await lab.run('kubectl exec deploy/greeter -- kubectl label greeting hello a=b')).toMatch(
    /^Error from server \(Forbidden\): .*:greeter" cannot patch resource "greetings"/,
  );
});
