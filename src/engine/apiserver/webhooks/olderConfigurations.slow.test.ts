import { expect, it } from 'vitest';
import { createIngress, NGINX_URL } from '../../../tooling/testing/ingressAtOnce.ts';
import { releasedSample } from '../../../tooling/testing/releasedSample.ts';
import { TerminalLab } from '../../../tooling/testing/TerminalLab.ts';
import { QUESTIONS } from '../../../worker/questions.ts';
import { Run } from '../../../worker/run/Run.ts';
import { decodeSnapshot } from '../../../worker/run/snapshot.ts';
import { bootedOrigin } from '../../../tooling/testing/booted.ts';

const CONFIGURATION = 'validatingwebhookconfiguration ingress-nginx-admission';

function restore(lab: TerminalLab, bytes: Uint8Array): void {
  const snapshot = decodeSnapshot(bytes);
  lab.driver.replace(new Run(snapshot.config, snapshot));
}

it('a saved cluster of an earlier release behaves as before, until the configuration is recreated', async () => {
  const lab = new TerminalLab();
  restore(lab, releasedSample('1.1.0-shop.snapshot.gz'));
  await lab.run('kubectl delete service -n ingress-nginx --all');
  restore(lab, QUESTIONS.snapshot(lab.driver.run));
  await lab.run(`kubectl label ${CONFIGURATION} changed=yes`);
  expect(await lab.run(createIngress('a'))).not.toMatch(/Warning|error/);
  expect(await lab.run(createIngress('b', 'a'))).toContain(
    'is already defined in ingress default/a',
  );

  await lab.run(`kubectl get ${CONFIGURATION} -o yaml | kubectl replace --force -f -`);
  expect(await lab.run(createIngress('c'))).toContain(
    '"ingress-nginx-controller-admission" not found',
  );
});

it('a recording of an earlier release creates its Ingress at once, and keeps its configuration', async () => {
  const lab = new TerminalLab();
  const { config } = lab.driver.run.cluster;
  await lab.run(`kubectl apply -f ${NGINX_URL}`);
  expect(await lab.run(createIngress('a'))).toContain('failed calling webhook');

  const { commands } = lab.driver.run;
  const until = lab.driver.run.stamp();
  const run = new Run({ ...config, webhooksFrom: until.at }, bootedOrigin(config));
  run.repeat(commands, until, true);
  run.goTo({ ...until, commands: Infinity }, () => false);
  run.finishRepeat();
  lab.driver.replace(run);
  expect(await lab.run(createIngress('b'))).not.toMatch(/Warning|error/);
  expect(await lab.run('kubectl get ingress -o name')).toMatch(/\/a\n.*\/b\n/);
});
