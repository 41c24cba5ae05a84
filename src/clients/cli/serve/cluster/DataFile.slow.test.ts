import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { releasedSample } from '../../../../tooling/testing/releasedSample.ts';
import { TerminalLab } from '../../../../tooling/testing/TerminalLab.ts';
import { decodeSnapshot } from '../../../../worker/run/snapshot.ts';
import { DataFile } from './DataFile.ts';

/** Opens a data file of 1.1.0 whose journal has a POST of each body, one per second. */
function labAfter(...posts: readonly (readonly [path: string, body: object])[]): TerminalLab {
  const folder = mkdtempSync(join(tmpdir(), 'kubarium-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const snapshot = releasedSample('1.1.0.snapshot.gz');
  const { now } = decodeSnapshot(snapshot).cluster.sim;
  const after = (seconds: number) => ({ at: now + seconds * 1e6, seq: 0, step: 0 });
  const commands = posts.map(([path, body], i) => ({
    command: { do: 'request', method: 'POST', path, body },
    ...after(i + 1),
  }));
  const entry = JSON.stringify({ commands, until: after(30) });
  const path = join(folder, 'data');
  writeFileSync(path, `kubarium-data-1 old ${snapshot.length}\n${String(snapshot)}\n${entry}\n`);

  const lab = new TerminalLab();
  lab.driver.replace(new DataFile(path).read(() => undefined)!);
  return lab;
}

it('calls no webhook that the journal of an earlier release registers', async () => {
  const hook = {
    name: 'gone.example.com',
    sideEffects: 'None',
    admissionReviewVersions: ['v1'],
    clientConfig: { service: { namespace: 'default', name: 'gone' } },
    rules: [{ apiGroups: [''], apiVersions: ['v1'], operations: ['*'], resources: ['configmaps'] }],
  };
  const metadata = { name: 'early' };
  const lab = labAfter(
    [
      '/apis/admissionregistration.k8s.io/v1/mutatingwebhookconfigurations',
      { metadata, webhooks: [hook] },
    ],
    ['/api/v1/namespaces/default/configmaps', { metadata }],
  );
  expect(await lab.run('kubectl label configmap early a=b')).toBe('configmap/early labeled\n');
  await lab.run(
    'kubectl get mutatingwebhookconfiguration early -o yaml | kubectl replace --force -f -',
  );
  expect(await lab.run('kubectl delete configmap early')).toContain('service "gone" not found');
});

it('applies the rules of 1.1.0 up to the end of its journal', async () => {
  // HAProxy now fails without its configuration file.
  const containers = [{ name: 'proxy', image: 'haproxy:2.8' }];
  const body = { metadata: { name: 'early' }, spec: { containers } };
  const lab = labAfter(['/api/v1/namespaces/default/pods', body]);
  await lab.run('kubectl run late --image=haproxy:2.8; sleep 30');
  expect(await lab.run('kubectl get pod early')).toMatch(/1\/1 +Running +0 /);
  expect(await lab.run('kubectl get pod late')).toMatch(/Error|CrashLoopBackOff/);
});
