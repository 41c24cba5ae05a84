import { beforeAll, describe, expect, it } from 'vitest';
import { PodLab } from '../../../tooling/testing/PodLab.ts';

const SLEEPER = 'image: busybox, args: [sleep, 1d]';

let lab: PodLab;
beforeAll(async () => {
  lab = await PodLab.create();
});

const read = async (pod: string, directory: string): Promise<readonly string[]> =>
  (await lab.sh(pod, `cd ${directory} && cat cpu.weight cpu.max memory.max`)).split('\n');

async function resize(pod: string, spec: object): Promise<void> {
  await lab.kubectl(`patch pod ${pod} --subresource resize -p '${JSON.stringify({ spec })}'`);
  await lab.cluster.advance('3s');
}

describe('[US6] the files of cgroups', () => {
  it('show the size of a container and of its Pod, and follow a resize', async () => {
    await lab.start(
      'sized',
      `{ ${SLEEPER}, volumeMounts: [{ name: sys, mountPath: /node }],
        resources: { requests: { cpu: 100m, memory: 1Gi }, limits: { cpu: 200m, memory: 2Gi } } }`,
      'volumes: [{ name: sys, hostPath: { path: /sys/fs/cgroup } }]',
    );
    const uid = (await lab.field('sized', '.metadata.uid')).replaceAll('-', '_');
    const slice = await lab.sh('sized', `find /node -name '*${uid}*'`);
    expect(slice).toBe(
      `/node/kubepods.slice/kubepods-burstable.slice/kubepods-burstable-pod${uid}.slice`,
    );
    expect(await read('sized', '/sys/fs/cgroup')).toEqual(['17', '20000 100000', '2147483648']);
    expect(await read('sized', slice)).toEqual(['4', '20000 100000', '2147483648']);
    const resources = { requests: { cpu: '1' }, limits: { cpu: '1005m', memory: '3G' } };
    await resize('sized', { containers: [{ name: 'main', resources }] });
    expect(await read('sized', '/sys/fs/cgroup')).toEqual(['100', '101000 100000', '2999996416']);
    expect(await read('sized', slice)).toEqual(['39', '101000 100000', '2999996416']);
    expect(await lab.sh('sized', `cat ${slice}/*.scope/cpu.weight`)).toBe('100');
    expect(await lab.sh('sized', `cat ${slice}/io.max`)).toContain('not modelled: the file');
    expect(await lab.sh('sized', `echo 1 > ${slice}/cpu.max`)).toContain('not modelled');
    expect(await lab.sh('sized', 'cat /proc/1/oom_score_adj')).toBe('875');
  });

  it('follow a resize of Pod-level limits', async () => {
    await lab.start(
      'whole',
      `{ ${SLEEPER} }`,
      'resources: { requests: { cpu: 100m }, limits: { cpu: 1, memory: 64Mi } }',
    );
    await resize('whole', { resources: { limits: { cpu: '2', memory: '128Mi' } } });
    const [, ...limits] = await read('whole', '/sys/fs/cgroup');
    expect(limits).toEqual(['200000 100000', '134217728']);
    expect(await lab.events('whole')).toMatch(/ResizeStarted.*ResizeCompleted/s);
  });

  it('have no limits in a BestEffort Pod, whose processes are killed first', async () => {
    await lab.start('free', `{ ${SLEEPER} }`);
    expect(await read('free', '/sys/fs/cgroup')).toEqual(['1', 'max 100000', 'max']);
    expect(await lab.sh('free', 'mount -t cgroup2')).toMatch(/^cgroup on \/sys\/fs\/cgroup /);
    expect(await lab.sh('free', 'cat /proc/1/oom_score_adj')).toBe('1000');
  });
});
