import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { openCluster } from '../../library/openCluster.ts';
import { ownApp } from '../../../tooling/testing/ownApp.ts';
import { checkManifests } from './checkManifests.ts';
import type { ManifestFile } from './readManifests.ts';
import { readManifests } from './readManifests.ts';
import { reportText } from './reportText.ts';

const templates = (...ids: string[]) =>
  readManifests(
    ids.map((id) => join(import.meta.dirname, `../../../course/scenarios/templates/${id}.yaml`)),
  ).then((m) => m.files);

async function check(files: readonly ManifestFile[], namespace = 'default') {
  return checkManifests(openCluster({ controlPlanes: 1 }), files, {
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
    expect(report).toMatchObject({ ok: true, problems: [] });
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
    const opened = openCluster({ controlPlanes: 1 });
    await opened.cluster.apply(text);
    await opened.cluster.advance('30s');
    const stuck = { name: 'web.yaml', text: text.replace('nginx:1.27', 'nginx:no-such-tag') };
    const report = await checkManifests(opened, [stuck], { ms: 60_000, namespace: 'default' });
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

  it('finds dead Services with file and line, and fails for them only if strict', async () => {
    const service = (name: string, app: string, port: number): string =>
      `apiVersion: v1\nkind: Service\nmetadata: {name: ${name}}\nspec:\n  selector: {app: ${app}}\n  ports:\n  - port: 80\n    targetPort: ${port}\n`;
    const text = `${service('typo', 'webb', 80)}---\n${service('port', 'web', 8080)}`;
    const files = [{ name: 'STDIN', text }, ...(await templates('deployment'))];
    const report = await check(files, 'shop');
    expect(report.ok).toBe(true);
    expect(
      report.problems
        .map(({ id, object, file, line }) => [id, object, file, line])
        .sort((a, b) => Number(a[3]) - Number(b[3])),
    ).toEqual([
      ['selector-matches-nothing', 'Service/shop/typo', 'STDIN', 5],
      ['target-port-closed', 'Service/shop/port', 'STDIN', 17],
    ]);
    expect(reportText(report)).toMatch(
      /^STDIN:5: Service\/shop\/typo: .*app=webb.* \[selector-matches-nothing]$/m,
    );
    const options = { ms: 30_000, namespace: 'shop', strict: true };
    expect((await checkManifests(openCluster({ controlPlanes: 1 }), files, options)).ok).toBe(
      false,
    );
  });

  it('says what a workload waits for, and a --for that is enough', async () => {
    const pod = (name: string, spec: string, container = ''): ManifestFile => ({
      name,
      text: `apiVersion: v1\nkind: Pod\nmetadata: {name: ${name}}\nspec: {${spec} containers: [{name: web, image: "nginx:1.27", ${container}}]}`,
    });
    const files = [
      pod('late', '', 'readinessProbe: {httpGet: {port: 80}, initialDelaySeconds: 180}'),
      pod('init', 'initContainers: [{name: wait, image: busybox, command: [sleep, "130"]}],'),
    ];
    const text = reportText(await check(files));
    expect(text).toMatch(
      /first readiness probe of web comes 3m0s after its start\.\n.* --for 4m\./,
    );
    expect(text).toMatch(/the init container wait has not ended\.\n.* --for 3m\./);
    expect(text).toContain('0 of 2. All with --for 4m.');
    const options = { ms: 240_000, namespace: 'default' };
    expect((await checkManifests(openCluster({ controlPlanes: 1 }), files, options)).ok).toBe(true);
    expect(reportText(await check([pod('gated', 'schedulingGates: [{name: a}],')]))).toMatch(
      /waits for the scheduling gate a\./,
    );
  });

  it('gives a true verdict on own code: its log, assumed success, and hosts', async () => {
    const code = `restartPolicy: Never, containers: [{name: c, image: "python:3", command: [alembic], env: [{name: DB_HOST, value: dbb}]}]`;
    const mysql = { image: 'mysql:8', port: 33_060, env: { MYSQL_ROOT_PASSWORD: 'a' } };
    const text = ownApp({
      api: { env: { REDIS_URL: 'redis://cache' } },
      db: { image: 'postgres:16', port: 5432 },
      mysql,
    });
    const report = await check([
      { name: 'app', text },
      batch('Job', 'migrate', `template: {spec: {${code}}}`),
    ]);
    expect(report.problems.map((p) => `${p.id} ${p.object}`).sort()).toEqual([
      'container-crashes Deployment/default/db',
      'name-not-resolved Job/default/migrate',
    ]);
    expect(reportText(report)).toMatch(/migrate +complete \(assumed/);
    expect(reportText(report)).toMatch(/log: .*POSTGRES_PASSWORD/);
    expect(reportText(report)).toContain('api: REDIS_URL names cache, which is no Service');
  });

  it('reports a probe on a file of the real image as assumed, and as no problem', async () => {
    const readinessProbe = { exec: { command: ['cat', '/var/run/nginx.pid'] } };
    const text = ownApp({ web: { image: 'nginx', port: 80, more: { readinessProbe } } });
    const report = await check([{ name: 'app', text }]);
    expect(report).toMatchObject({ ok: true, problems: [] });
    expect(reportText(report)).toMatch(/web .*\(assumed: a probe passes\)/);
  });

  it('advises the Ingress add-on only for a class that it serves', async () => {
    const spec =
      'ingressClassName: traefik, defaultBackend: {service: {name: kubernetes, port: {number: 443}}}';
    const text = `apiVersion: networking.k8s.io/v1\nkind: Ingress\nmetadata: {name: a}\nspec: {${spec}}`;
    expect(reportText(await check([{ name: 'a', text }]))).toMatch(
      /no-controller]\n.* add its IngressClass and its controller to the files\.\n/,
    );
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
