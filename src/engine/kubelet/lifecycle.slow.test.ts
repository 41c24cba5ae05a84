import { describe, expect, it } from 'vitest';
import { testCluster } from '../../tooling/testing/usageCluster.ts';

const statefulSet = (name: string, policy: string): string => `
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: ${name}}
spec:
  replicas: 2
  persistentVolumeClaimRetentionPolicy: {${policy}}
  selector: {matchLabels: {app: ${name}}}
  template:
    metadata: {labels: {app: ${name}}}
    spec: {containers: [{name: c, image: "nginx:1.27"}]}
  volumeClaimTemplates:
  - {metadata: {name: d}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}`;

describe('the StatefulSet controller', () => {
  it('deletes claims as the retention policy specifies', async () => {
    const c = await testCluster();
    await c.apply(statefulSet('both', 'whenScaled: Delete, whenDeleted: Delete'));
    await c.apply(statefulSet('deleted', 'whenDeleted: Delete'));
    await c.apply(statefulSet('scaled', 'whenScaled: Delete'));
    const claimsAfter = async (line: string): Promise<string> => {
      await c.run(line);
      await c.advance('40s');
      return c.run('get pvc -o jsonpath={.items[*].metadata.name}');
    };
    await c.advance('40s');
    expect((await claimsAfter('delete pod both-1 scaled-1')).split(' ')).toHaveLength(6);
    expect(await claimsAfter('scale sts --all --replicas=1')).toBe(
      'd-both-0 d-deleted-0 d-deleted-1 d-scaled-0',
    );
    expect(await claimsAfter('delete sts --all')).toBe('d-scaled-0');
    expect(await c.run('get events')).toContain('Create Claim d-both-0 Pod both-0');
  });
});

describe('the kubelet', () => {
  it('starts the Pods of a Deployment at different times', async () => {
    const c = await testCluster();
    await c.run('create deployment web --image=nginx:1.27');
    await c.advance('10s');
    await c.run('scale deployment web --replicas=20');
    const counts = new Set<string>();
    for (let i = 0; i < 30; i++) {
      await c.advance(100);
      counts.add(await c.run('get deployment web -o jsonpath={.status.readyReplicas}'));
    }
    expect(counts.size).toBeGreaterThan(3);
    expect(counts).toContain('20');
  });

  it('restarts a container only for a resize whose policy requires it', async () => {
    const c = await testCluster();
    await c.pod('web', {
      resizePolicy: [{ resourceName: 'memory', restartPolicy: 'RestartContainer' }],
      resources: { requests: { cpu: '100m', memory: '64Mi' } },
    });
    const restartsAfter = async (requests: object): Promise<string> => {
      const patch = JSON.stringify({
        spec: { containers: [{ name: 'c', resources: { requests } }] },
      });
      await c.run(`patch pod web --subresource resize -p '${patch}'`);
      await c.advance('5s');
      return c.run('get pod web -o jsonpath={.status.containerStatuses[0].restartCount}');
    };
    await c.advance('10s');
    expect(await restartsAfter({ cpu: '200m' })).toBe('0');
    expect(await restartsAfter({ memory: '96Mi' })).toBe('1');
    expect(await restartsAfter({ memory: '128Mi' })).toBe('2');
    expect(await c.run('get events')).toContain('Container c resize requires restart\n');
  });

  it('reports slow probes, failed hooks and deadlines as upstream does', async () => {
    const c = await testCluster();
    await c.pod('hook', { lifecycle: { postStart: { exec: { command: ['false'] } } } });
    const waiting = '{.status.containerStatuses[0].state.waiting';
    await c.run(`wait pod/hook --for=jsonpath=${waiting}.reason}=PostStartHookError`);
    expect(await c.run(`get pod hook -o jsonpath=${waiting}.message}`)).toMatch(
      /^Exec lifecycle hook \(\[false\]\) for Container "c" in Pod "hook_default\(.+\)" failed - error: command 'false' exited with 1: , message: ""$/,
    );
    await c.pod('slow', { livenessProbe: { exec: { command: ['sleep', '10'] } } });
    await c.pod('http', { lifecycle: { postStart: { httpGet: { port: 80, path: '/absent' } } } });
    await c.pod('late', {}, { activeDeadlineSeconds: 5 });
    await c.advance('20s');
    expect(await c.run('get events')).toContain(
      'Liveness probe failed: command timed out: "sleep 10" timed out after 1s',
    );
    expect(await c.run('get pod http')).toMatch(/Running +0/);
    expect(
      await c.run('get events --field-selector reason=DeadlineExceeded -o jsonpath={..count}'),
    ).toBe('4');
  });

  it('stops the containers of a Pod that was deleted in its absence', async () => {
    const c = await testCluster();
    await c.pod('web', {});
    await c.advance('10s');
    await c.fault({ kind: 'stop', target: 'worker-1/kubelet', how: 'kill' });
    await c.run('delete pod web --force');
    await c.fault({ kind: 'start', target: 'worker-1/kubelet' });
    await c.advance('10s');
    expect(await c.run('get events')).toMatch(/Killing +pod\/web +Stopping container c/);
  });
});
