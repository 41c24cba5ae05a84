import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { createCluster } from '../../library/library.ts';
import { checkManifests } from './checkManifests.ts';
import type { ManifestFile } from './readManifests.ts';
import { readManifests } from './readManifests.ts';
import { reportText } from './reportText.ts';

const templates = (...ids: string[]) =>
  readManifests(ids.map((id) => join(import.meta.dirname, `../../scenarios/templates/${id}.yaml`)));

async function check(files: readonly ManifestFile[], namespace = 'default') {
  return checkManifests(await createCluster({ controlPlanes: 1 }), files, {
    ms: 120_000,
    namespace,
  });
}

const jobSpec = (command: string): string =>
  `backoffLimit: 0, template: {spec: {restartPolicy: Never, containers: [{name: c, image: "busybox:1.36", command: ["${command}"]}]}}`;
const batch = (kind: string, name: string, spec: string): ManifestFile => ({
  name,
  text: `apiVersion: batch/v1\nkind: ${kind}\nmetadata: {name: ${name}}\nspec: {${spec}}`,
});

describe('kubarium run', () => {
  it('passes healthy workloads in a new namespace', async () => {
    const report = await check(
      await templates('nginx', 'deployment', 'statefulset', 'daemonset', 'job'),
      'shop',
    );
    expect(reportText(report)).toContain('Workloads available after 2m0s: 5 of 5.');
    expect(report.ok).toBe(true);
  });

  it('fails each broken workload with its reason', async () => {
    const report = await check(
      await templates('ubuntu', 'crash', 'bad-image', 'too-large', 'job-fails', 'liveness'),
    );
    expect(report.workloads.filter((w) => w.available)).toEqual([]);
    expect(report.ok).toBe(false);
    for (const reason of ['BackOff', 'Failed to pull', 'Insufficient', 'Liveness probe failed']) {
      expect(reportText(report)).toContain(reason);
    }
  });

  it('fails a rollout that is stuck while the old Pods are still available', async () => {
    const { text } = (await templates('deployment'))[0]!;
    const cluster = await createCluster({ controlPlanes: 1 });
    await cluster.apply(text);
    await cluster.advance('30s');
    const stuck = { name: 'web.yaml', text: text.replace('nginx:1.27', 'nginx:no-such-tag') };
    const report = await checkManifests(cluster, [stuck], { ms: 60_000, namespace: 'default' });
    expect(report.workloads).toMatchObject([
      { available: false, status: '3/3 available, 3 not updated' },
    ]);
    expect(report.ok).toBe(false);
  });

  it('assesses deleted Jobs by their last state and CronJobs by their Jobs', async () => {
    const files = ['true', 'false'].flatMap((command) => [
      batch('Job', `job-${command}`, `ttlSecondsAfterFinished: 0, ${jobSpec(command)}`),
      batch(
        'CronJob',
        `cron-${command}`,
        `schedule: "* * * * *", jobTemplate: {spec: {${jobSpec(command)}}}`,
      ),
    ]);
    expect((await check(files)).workloads.map((w) => w.available)).toEqual([
      true,
      true,
      false,
      false,
    ]);
  });

  it('fails a refused object with file and line, and input without objects', async () => {
    const report = await check([
      { name: 'a.yaml', text: 'apiVersion: v1\nkind: Pot\nmetadata: {name: x}' },
    ]);
    expect(report.ok).toBe(false);
    expect(reportText(report)).toMatch(/^a\.yaml:2: .*"a\.yaml".*no matches for kind "Pot"/);
    await expect(check([{ name: 'empty.yaml', text: '# nothing\n' }])).rejects.toThrow(
      'no objects',
    );
  });
});
