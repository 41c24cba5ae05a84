import { expect, it } from 'vitest';
import { bootedRun } from '../../tooling/testing/booted.ts';
import { TerminalLab } from '../../tooling/testing/TerminalLab.ts';
import { NEVER_STRICT } from '../api/strictFrom.ts';

const env = ['POSTGRES_PASSWORD', 'MARIADB_ROOT_PASSWORD'].map((name) => ({ name, value: 'x' }));
const volumeMounts = [{ name: 'data', mountPath: '/var/lib/postgresql/data' }];

/** Containers that were ready in 1.1.0, and are not on a real cluster. */
const CORRECTED = {
  'old-path': { image: 'postgres', volumeMounts },
  'as-root': { image: 'postgres:17', command: ['postgres'] },
  'read-only': {
    image: 'postgres:17',
    volumeMounts,
    securityContext: { readOnlyRootFilesystem: true },
  },
  'no-capabilities': { image: 'postgres:17', securityContext: { capabilities: { drop: ['ALL'] } } },
  'old-client': {
    image: 'mariadb:11',
    readinessProbe: { exec: { command: ['mysqladmin', 'ping'] } },
  },
  'no-config': { image: 'haproxy:2.8' },
  throttled: {
    image: 'registry.k8s.io/hpa-example',
    resources: { limits: { cpu: '10m' } },
    readinessProbe: { httpGet: { port: 80 } },
  },
};

function labUntil(strictFrom: (now: number) => number): TerminalLab {
  const lab = new TerminalLab();
  const { config, sim } = lab.driver.run.cluster;
  lab.driver.replace(bootedRun({ ...config, strictFrom: strictFrom(sim.now) }));
  return lab;
}

it('spares only the containers that are created before `strictFrom`', async () => {
  const lab = labUntil((now) => now + 90e6);
  for (const prefix of ['early', 'late']) {
    for (const [name, container] of Object.entries(CORRECTED)) {
      const spec = { containers: [{ name, env, ...container }], volumes: [{ name: 'data' }] };
      const pod = { apiVersion: 'v1', kind: 'Pod', metadata: { name: `${prefix}-${name}` }, spec };
      expect(await lab.run(`echo '${JSON.stringify(pod)}' | kubectl create -f -`)).toContain(
        'created',
      );
    }
    await lab.run('sleep 90');
  }
  expect((await lab.run('kubectl get pods')).match(/^\S+(?= +1\/1 +Running +0 )/gm)).toEqual(
    Object.keys(CORRECTED)
      .map((name) => `early-${name}`)
      .sort(),
  );
  expect(await lab.run('kubectl exec early-old-path -- ls /var/lib/postgresql/data')).not.toBe('');
});

it('keeps a Pod whose node has lost its label, and stops a program without a handler at once', async () => {
  const lab = labUntil(() => NEVER_STRICT);
  await lab.run(`kubectl label node worker-1 disk=ssd
    kubectl run app --image=python:3.12 --overrides='{"spec":{"nodeSelector":{"disk":"ssd"}}}' -- python -c 'import time; time.sleep(999)'
    sleep 40; kubectl label node worker-1 disk-; ssh worker-1 systemctl restart kubelet; sleep 20`);
  expect(await lab.run('kubectl get pod app')).toMatch(/1\/1 +Running/);
  expect(await lab.run('kubectl delete pod app --timeout=5s')).not.toContain('[exit');
});

it('gives a described image the current behavior', async () => {
  const lab = labUntil(() => NEVER_STRICT);
  await lab.run(`kubectl run web --image=nginx; sleep 20; image set nginx start=1s; sleep 20
    kubectl run proxy --image=haproxy:2.8; sleep 20`);
  expect(await lab.run('kubectl get pods')).toMatch(
    /proxy +1\/1 +Running +0 [^]*web +1\/1 +Running/,
  );
  await lab.run('image set haproxy:2.8 cpu=1ms; sleep 60');
  expect(await lab.run('kubectl get pod proxy')).toMatch(/Error|CrashLoopBackOff/);
});

it('boots to the same state, so that a stored boot can be used', () => {
  const hashOf = ({ driver }: TerminalLab) => driver.run.cluster.sim.hash();
  expect(hashOf(labUntil(() => NEVER_STRICT))).toEqual(hashOf(labUntil(() => 0)));
});
