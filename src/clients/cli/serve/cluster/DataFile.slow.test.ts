import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { releasedSample } from '../../../../tooling/testing/releasedSample.ts';
import { TerminalLab } from '../../../../tooling/testing/TerminalLab.ts';
import { decodeSnapshot } from '../../../../worker/run/snapshot.ts';
import { DataFile } from './DataFile.ts';

/** Opens a data file of 1.1.0 whose journal has a POST of each body, one per second. */
function labAfter(...posts: readonly (readonly [path: string, body: object])[]) {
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
  const file = new DataFile(path);
  lab.driver.replace(file.read(() => undefined)!);
  return { lab, file };
}

it('keeps what the journal of an earlier release has created behind a webhook that never answers', async () => {
  const hook = {
    name: 'gone.example.com',
    sideEffects: 'None',
    admissionReviewVersions: ['v1'],
    clientConfig: { service: { namespace: 'default', name: 'gone' } },
    rules: [{ apiGroups: [''], apiVersions: ['v1'], operations: ['*'], resources: ['configmaps'] }],
  };
  const metadata = { name: 'early' };
  const { lab, file } = labAfter(
    [
      '/apis/admissionregistration.k8s.io/v1/mutatingwebhookconfigurations',
      { metadata, webhooks: [hook] },
    ],
    ['/api/v1/namespaces/default/configmaps', { metadata }],
  );
  expect(file.changed).toEqual({ containers: true, webhooks: ['early'] });
  expect(await lab.run('kubectl get configmap early -o name')).toBe('configmap/early\n');
  expect(await lab.run('kubectl delete configmap early')).toContain('service "gone" not found');
});
