import { describe, expect, it } from 'vitest';
import { testCluster } from '../../../tooling/testing/usageCluster.ts';

const script = (text: string, resources: object = {}) => ({
  image: 'polinux/stress',
  command: ['sh', '-c', text],
  resources,
});
const NEVER = { restartPolicy: 'Never' };
const MOUNTED = { volumeMounts: [{ name: 'v', mountPath: '/v' }] };
const withVolume = (emptyDir: object) => ({ ...NEVER, volumes: [{ name: 'v', emptyDir }] });
const EVICTIONS =
  'get events --field-selector reason=Evicted --sort-by=.firstTimestamp --no-headers';

describe('usage of containers', () => {
  it('[US1] limits CPU by quota and divides the rest by request', async () => {
    const c = await testCluster(['metrics-server']);
    await c.pod('limited', script('while true; do :; done', { limits: { cpu: '400m' } }));
    await c.pod('large', script('stress --cpu 8', { requests: { cpu: '200m' } }));
    await c.pod('small', script('stress --cpu 8', { requests: { cpu: '100m' } }));
    await c.pod('memory', script('stress --vm 1 --vm-bytes 150M --vm-hang 1'));
    await c.advance('1m');
    expect(await c.run('top pods --sort-by=cpu')).toBe(
      [
        'NAME      CPU(cores)   MEMORY(bytes)   ',
        'large     2400m        0Mi             ',
        'small     1200m        0Mi             ',
        'limited   400m         0Mi             ',
        'memory    0m           150Mi           \n',
      ].join('\n'),
    );
    await c.run('delete pod large --now');
    await c.advance('40s');
    expect(await c.run('top pod small --containers --no-headers')).toMatch(/^small +c +3600m/);
    expect(await c.run('top nodes')).toMatch(/worker-1 +40\d\dm +10\d%/);
  });

  it('[US1] gives all BestEffort Pods together the weight 1, against that of all Burstable Pods', async () => {
    const c = await testCluster(['metrics-server']);
    const share = async (name: string): Promise<number> => {
      await c.advance('1m');
      return Number(/ (\d+)m/.exec(await c.run(`top pod ${name} --no-headers`))![1]);
    };
    await c.pod('asks', script('stress --cpu 4', { requests: { cpu: '100m' } }));
    await c.pod('first', script('stress --cpu 4'));
    const alone = await share('first');
    // With the cluster's own Pods, the class requests 400m, which is a weight of 16.
    expect(await c.run('describe node worker-1')).toMatch(/cpu +400m/);
    expect(alone).toBeCloseTo(4000 / 17, -1);
    await c.pod('second', script('stress --cpu 4'));
    expect(await share('first')).toBeCloseTo(alone / 2, -1);
    await c.pod('idle', script('sleep 1h', { requests: { cpu: '1' } }));
    expect(await share('first')).toBeCloseTo(4000 / 56 / 2, -1);
  });

  it('[US2] delays requests that exceed the quota', async () => {
    const c = await testCluster();
    const image = 'registry.k8s.io/hpa-example';
    await c.pod('free', { image });
    await c.pod('limited', { image, resources: { limits: { cpu: '50m' } } });
    await c.pod('client', { image: 'curlimages/curl', command: ['sleep', '1h'] });
    await c.advance('20s');
    const seconds = async (pod: string): Promise<number> => {
      const ip = await c.run(`get pod ${pod} -o jsonpath={.status.podIP}`);
      return Number(await c.run(`exec client -- curl -so /dev/null -w '%{time_total}' ${ip}`));
    };
    expect(await seconds('free')).toBeCloseTo(0.02, 2);
    // 20 ms of work need four or five periods with 5 ms each.
    expect(Math.abs((await seconds('limited')) - 0.3)).toBeLessThan(0.11);
  });

  it('[US3] ends a container above its memory limit or the memory of its node', async () => {
    const c = await testCluster();
    const limit = { limits: { memory: '100Mi' } };
    const write = { ...script('dd if=/dev/zero of=/v/f bs=1M count=150', limit), ...MOUNTED };
    await c.pod('allocates', script('stress --vm 1 --vm-bytes 250M', limit), NEVER);
    await c.pod('disk', write, withVolume({}));
    await c.pod('huge', script('stress --vm 1 --vm-bytes 20G'), NEVER);
    await c.pod('tmpfs', write, withVolume({ medium: 'Memory' }));
    await c.advance('20s');
    expect(await c.run("get pods -o jsonpath='{..terminated.reason} {..exitCode}'")).toBe(
      'OOMKilled Completed OOMKilled OOMKilled 137 0 137 137',
    );
  });

  it('[US3] applies Pod-level limits to the sum of the containers', async () => {
    const c = await testCluster(['metrics-server']);
    const sharing = (...scripts: readonly string[]) => ({
      ...NEVER,
      resources: { limits: { cpu: '300m', memory: '100Mi' } },
      containers: scripts.map((text, i) => ({ name: `c${i}`, ...script(text) })),
    });
    await c.pod('cpu', {}, sharing('stress --cpu 1', 'stress --cpu 1'));
    await c.pod(
      'memory',
      {},
      sharing(...['70M', '50M'].map((n) => `stress --vm 1 --vm-bytes ${n}`)),
    );
    await c.advance('1m');
    expect(await c.run('top pod cpu --containers')).toMatch(/c0 +150m.*\n.*c1 +150m/);
    expect(await c.run('get pod memory')).toMatch(/1\/2 +OOMKilled/);
    expect(await c.run('exec memory -c c1 -- cat /sys/fs/cgroup/memory.max')).toBe('104857600\n');
  });

  it('[US3] fills /dev/shm and an emptyDir in memory up to their sizes', async () => {
    const c = await testCluster();
    await c.pod(
      'p',
      { ...script('sleep 1h'), ...MOUNTED },
      withVolume({ medium: 'Memory', sizeLimit: '20Mi' }),
    );
    await c.advance('10s');
    const sh = (text: string) => c.run(`exec p -- sh -c '${text}'`);
    const full = 'No space left on device';
    expect(await sh('dd if=/dev/zero of=/dev/shm/f bs=1M count=99')).toContain(full);
    expect(await sh('dd if=/dev/zero of=/v/f bs=1M count=99')).toContain(full);
    expect(Number(await sh('cat /sys/fs/cgroup/memory.current')) >> 20).toBe(64 + 20);
    expect(await sh('echo a > /v/g; echo $?')).toMatch(/^1\n.*No space left/);
    expect(await sh('df -m /v')).toMatch(/tmpfs +20 +20 +0 +100%/);
    expect(await sh('rm /v/f && echo a > /v/g && cat /v/g')).toBe('a\n');
    expect(await c.run('get events')).not.toContain('NotModelled');
  });

  it('[US4] evicts the Pod above its request when memory runs out', async () => {
    const c = await testCluster();
    await c.pod(
      'within',
      script('stress --vm 1 --vm-bytes 6000M', { requests: { memory: '6Gi' } }),
    );
    await c.pod('above', script('stress --vm 1 --vm-bytes 1700M', { requests: { memory: '1Gi' } }));
    await c.advance('1m');
    expect(await c.run(EVICTIONS)).toMatch(
      /^.*pod\/above .*low on resource: memory.*request is 1Gi.*\n$/,
    );
    expect(await c.run('describe node worker-1')).toMatch(/MemoryPressure +True/);
  });

  it('[US4] evicts for limits of local storage and for a full disk', async () => {
    const c = await testCluster();
    const write = (path: string, resources = {}) =>
      script(`dd if=/dev/zero of=${path} bs=1M count=20; sleep 1h`, resources);
    await c.pod('volume', { ...write('/v/f'), ...MOUNTED }, withVolume({ sizeLimit: '10Mi' }));
    await c.pod('layer', write('/f', { limits: { 'ephemeral-storage': '5Mi' } }));
    await c.pod('asked', { resources: { requests: { 'ephemeral-storage': '1Gi' } } });
    await c.pod('unasked', {});
    await c.advance('30s');
    await c.fault({
      kind: 'pressure',
      target: 'worker-1',
      resource: 'ephemeral-storage',
      available: '12Gi',
    });
    await c.advance('30s');
    const events = await c.run(EVICTIONS);
    expect(events).toContain('Usage of EmptyDir volume "v" exceeds the limit "10Mi".');
    expect(events).toContain('exceeds the total limit of containers 5Mi.');
    expect(events).toMatch(
      /pod\/unasked .*16106128000, available: 12Gi. Container c was using 4Ki, request is 0.*\n.*pod\/asked/,
    );
  });
});

describe('metrics', () => {
  it('[US5] come from the kubelets and need a running metrics-server', async () => {
    const c = await testCluster(['metrics-server']);
    const unavailable = 'error: Metrics API not available\n';
    expect(await c.run('top nodes')).toBe(unavailable);
    await c.advance('8s');
    expect(await c.run('top nodes')).toBe('error: metrics not available yet\n');
    await c.advance('30s');
    expect(await c.run('top pods')).toBe('No resources found in default namespace.\n');
    expect(await c.run('top pods -A -l component=etcd')).toMatch(
      /kube-system +etcd-cp-1 +20m +45Mi/,
    );
    expect(await c.run('get nodemetrics worker-1')).toMatch(/WINDOW\nworker-1 .* 15s/);
    const raw = (path: string) => c.run(`get --raw /api/v1/nodes/cp-1/proxy/${path}`);
    expect(await raw('metrics/resource')).toContain(
      'pod_memory_working_set_bytes{namespace="kube-system",pod="etcd-cp-1"} 47185920 ',
    );
    expect(JSON.parse(await raw('stats/summary'))).toMatchObject({ node: { nodeName: 'cp-1' } });
    await c.fault({ kind: 'stop', target: 'cp-1/kubelet', how: 'kill' });
    await c.advance('16s');
    expect(await c.run('top nodes')).toMatch(/cp-1 +<unknown>/);
    await c.run('delete deployment metrics-server -n kube-system');
    await c.advance('5s');
    expect(await c.run('top pods')).toBe(unavailable);
  });
});

describe('autoscaling', () => {
  const replicas = 'get deployments -o jsonpath={.items[0].spec.replicas}';

  it('[HP2] follows the load of the walkthrough, also from a snapshot', async () => {
    const c = await testCluster(['autoscaling'], 2);
    await c.advance('1m');
    await c.run(
      'run load --image=busybox:1.28 -- /bin/sh -c "while sleep 0.01; do wget -q -O- http://php-apache; done"',
    );
    await c.advance('100s');
    const snapshot = await c.snapshot();
    await c.advance('20s');
    const hash = await c.hash();
    await c.restore(snapshot);
    await c.advance('20s');
    expect(await c.hash()).toBe(hash);
    // The load takes about 650m, which is within the tolerance for both counts.
    const peak = await c.run(replicas);
    expect(['6', '7']).toContain(peak);
    await c.run('delete pod load --now');
    await c.advance('280s');
    expect(await c.run(replicas)).toBe(peak);
    await c.advance('80s');
    expect(await c.run(replicas)).toBe('1');
  });

  it('[HP7] scales to zero and back, only with the feature gate', async () => {
    const c = await testCluster(['scale-to-zero']);
    await c.advance('70s');
    expect(await c.run(replicas)).toBe('0');
    expect(await c.run('describe hpa')).toMatch(/ScaledToZero +True/);
    await c.run('annotate configmap queue metrics.kubarium/messages=85 --overwrite');
    await c.advance('20s');
    expect(await c.run(replicas)).toBe('3');
    await c.run('scale deployment consumer --replicas=0');
    await c.advance('20s');
    expect(await c.run('describe hpa')).toContain('ScalingDisabled');
    const hpa = JSON.parse(await c.run('get hpa consumer -o json')) as object;
    await expect(c.apply({ ...hpa, metadata: { name: 'plain' } })).rejects.toThrow(
      'must be greater than or equal to 1',
    );
  });
});
