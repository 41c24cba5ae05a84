import { describe, expect, it } from 'vitest';
import { testCluster } from '../../tooling/testing/usageCluster.ts';

const ON_NODE = { nodeName: 'worker-1' };
const asking = (cpu: string) => ({ resources: { requests: { cpu } } });

function resize(pod: string, container: object): string {
  const patch = JSON.stringify({ spec: { containers: [{ name: 'c', ...container }] } });
  return `patch pod ${pod} --subresource resize -p '${patch}'`;
}

const show = (pod: string, path: string): string => `get pod ${pod} -o jsonpath='${path}'`;

describe('an in-place resize', () => {
  it('[KU14] is deferred until the node has room, also after a restart of the kubelet', async () => {
    const c = await testCluster();
    await c.pod('big', asking('2'));
    await c.pod('web', asking('1'));
    await c.advance('10s');
    await c.run(resize('web', asking('3')));
    await c.advance('3s');
    const state = show(
      'web',
      '{.status.containerStatuses[0].resources.requests.cpu} {.status.conditions[*].reason}',
    );
    expect(await c.run(state)).toBe('1 Deferred');
    expect(await c.run('get events')).toMatch(
      /ResizeDeferred .* Pod resize OutOfcpu: .*requested: 3000/,
    );
    await c.fault({ kind: 'stop', target: 'worker-1/kubelet' });
    await c.fault({ kind: 'start', target: 'worker-1/kubelet' });
    await c.advance('15s');
    expect(await c.run(state)).toBe('1 Deferred');
    await c.run('delete pod big');
    await c.advance('5s');
    expect(await c.run(state)).toBe('3 ');
  });

  it('[KU14] is deferred under disk pressure, and tried again every three minutes', async () => {
    const c = await testCluster();
    await c.run('create priorityclass kept --value 1');
    await c.pod('evicted', { image: 'busybox', args: ['sleep', '1d'] });
    await c.pod('web', asking('1'), { priorityClassName: 'kept' });
    await c.advance('10s');
    const pressure = {
      kind: 'pressure',
      target: 'worker-1',
      resource: 'ephemeral-storage',
    } as const;
    await c.fault({ ...pressure, available: '1Gi' });
    await c.run('wait pod/evicted --for=condition=DisruptionTarget');
    await c.fault(pressure);
    await c.advance('10s');
    await c.run(resize('web', asking('2')));
    await c.advance('330s');
    const state = show('web', '{.status.allocatedResources.cpu} {.status.conditions[*].message}');
    expect(await c.run(state)).toBe('1 The node had condition: [DiskPressure]. ');
    await c.advance('40s');
    expect(await c.run(state)).toBe('2 ');
  });

  it('[KU14] that frees room lets an older deferred one start', async () => {
    const c = await testCluster();
    const sized = (cpu: string, memory: string) => ({ resources: { requests: { cpu, memory } } });
    await c.pod('gone', sized('100m', '4Gi'));
    await c.pod('first', sized('1', '1Gi'));
    await c.pod('second', sized('2', '1Gi'));
    await c.advance('10s');
    await c.run(resize('first', sized('3', '1Gi')));
    await c.advance('2s');
    await c.run(resize('second', sized('100m', '5Gi')));
    await c.advance('2s');
    const allocated = "get pod first second -o jsonpath='{..status.allocatedResources.cpu}'";
    expect(await c.run(allocated)).toBe('1 2');
    await c.run('delete pod gone');
    await c.advance('5s');
    expect(await c.run(allocated)).toBe('3 100m');
  });

  it('[KU14] keeps the memory limit while the usage is above the new one', async () => {
    const c = await testCluster();
    const limited = (memory: string) => ({
      resources: { requests: { memory: '10Mi' }, limits: { memory } },
    });
    const command = ['stress', '--vm', '1', '--vm-bytes', '100M', '--vm-hang', '0'];
    await c.pod('hog', { image: 'polinux/stress', command, ...limited('200Mi') });
    await c.advance('10s');
    await c.run(resize('hog', limited('50Mi')));
    await c.advance('20s');
    const state = show(
      'hog',
      '{..restartCount} {.status.containerStatuses[0].resources.limits.memory} {.status.conditions[*].message}',
    );
    expect(await c.run(state)).toMatch(
      /^0 200Mi cannot decrease memory limits: \[attempting to set pod memory limit \(52428800\)/,
    );
    await c.run(resize('hog', limited('150Mi')));
    await c.advance('5s');
    expect(await c.run(state)).toBe('0 150Mi ');
  });
});

describe('the kubelet', () => {
  it('[KU7] runs init containers and all others again for RestartAllContainers', async () => {
    const c = await testCluster();
    const script = (name: string, text: string) => ({
      name,
      image: 'busybox:1.36',
      command: ['sh', '-c', text],
      volumeMounts: [{ name: 'v', mountPath: '/v' }],
    });
    const watcher = {
      ...script('watcher', 'sleep 3; [ $(wc -l < /v/runs) = 3 ] || exit 88; sleep 1000'),
      restartPolicy: 'Never',
      restartPolicyRules: [
        { action: 'RestartAllContainers', exitCodes: { operator: 'In', values: [88] } },
      ],
    };
    const spec = {
      restartPolicy: 'Never',
      volumes: [{ name: 'v', emptyDir: {} }],
      initContainers: [script('init', 'echo run >> /v/runs')],
      containers: [script('main', 'sleep 1000'), watcher],
    };
    await c.pod('job', {}, spec);
    await c.advance('40s');
    expect(await c.run(show('job', '{.status.phase} {..restartCount}'))).toBe('Running 2 2 2');
    expect(await c.run('describe pod job')).toMatch(
      /RestartingAllContainers[^]*AllContainersRestarting +False/,
    );
    expect(await c.run('get events')).not.toContain('SandboxChanged');
  });

  it('[KU11] rejects Pods by system, host port and taint, and counts no rejected Pod', async () => {
    const c = await testCluster();
    const port = (hostIP: string) => ({ ports: [{ containerPort: 80, hostPort: 8080, hostIP }] });
    await c.pod('a', asking('3'), { ...ON_NODE, os: { name: 'windows' } });
    await c.pod('b', { ...asking('3'), ...port('0.0.0.0') }, ON_NODE);
    await c.pod('c', port('127.0.0.1'), ON_NODE);
    await c.advance('2s');
    await c.run('taint node worker-1 a=b:NoExecute');
    await c.pod('d', {}, ON_NODE);
    await c.advance('2s');
    const path = '{range .items[*]}{.involvedObject.name}:{.reason} {end}';
    expect(await c.run(`get events --field-selector type=Warning -o jsonpath='${path}'`)).toBe(
      'a:PodOSNotSupported c:NodePorts d:TaintToleration ',
    );
  });

  it('resolves the ports and variables of probes, and explains failed hooks', async () => {
    const c = await testCluster();
    await c.pod('typo', { livenessProbe: { httpGet: { port: 'htpp' }, periodSeconds: 1 } });
    await c.pod('variable', {
      env: [{ name: 'FILE', value: '/etc/hosts' }],
      readinessProbe: { exec: { command: ['cat', '$(FILE)'] } },
    });
    await c.pod('http', { lifecycle: { postStart: { httpGet: { port: 81, path: 'up' } } } });
    await c.pod('tcp', { lifecycle: { postStart: { tcpSocket: { port: 80 } } } });
    let messages = '';
    for (let i = 0; i < 20; i++) {
      await c.advance(500);
      messages += await c.run(show('http tcp', '{..waiting.message}'));
    }
    expect(messages).toMatch(/error: Get "http:\/\/[\d.]+:81\/up": dial tcp .* connection refused/);
    expect(messages).toContain('Cannot run handler: invalid handler');
    expect(await c.run(show('typo variable', '{..ready} {..restartCount}'))).toBe('true true 0 0');
    expect(await c.run('get events')).toContain('unknown state: strconv.Atoi: parsing "htpp"');
  });
});

describe('node affinity', () => {
  it.each([
    ['1.5', 'Failed NodeAffinity', 'Pending'],
    ['2', 'Running', 'Running'],
  ])('[KU11] kubelet and scheduler agree whether %s is greater than 1', async (n, bound, free) => {
    const c = await testCluster();
    await c.run(`label node worker-1 n=${n}`);
    await c.advance('2s');
    const nodeSelectorTerms = [{ matchExpressions: [{ key: 'n', operator: 'Gt', values: ['1'] }] }];
    const affinity = {
      nodeAffinity: { requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms } },
    };
    await c.pod('bound', {}, { affinity, ...ON_NODE });
    await c.pod('free', {}, { affinity });
    await c.advance('20s');
    expect(await c.run(show('bound', '{.status.phase} {.status.reason}'))).toContain(bound);
    expect(await c.run(show('free', '{.status.phase}'))).toBe(free);
  });
});
