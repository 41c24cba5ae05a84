import { describe, expect, it, onTestFinished } from 'vitest';
import { releasedSample } from '../../../tooling/testing/releasedSample.ts';
import { TerminalLab } from '../../../tooling/testing/TerminalLab.ts';
import { Run } from '../../../worker/run/Run.ts';
import { decodeSnapshot } from '../../../worker/run/snapshot.ts';
import { continueFrom } from '../../../worker/run/versions/continueFrom.ts';
import { Cluster } from '../../Cluster.ts';
import { SECOND } from '../../sim/time.ts';

const apply = (object: object): string => `echo '${JSON.stringify(object)}' | kubectl apply -f -`;
const REQUEST = {
  storageClassName: 'cloud',
  accessModes: ['ReadWriteOnce'],
  resources: { requests: { storage: '1Gi' } },
};
const ATTACHED = 'kubectl get volumeattachments';

function claim(name = 'data', more: object = {}): string {
  const spec = { ...REQUEST, ...more };
  return apply({ apiVersion: 'v1', kind: 'PersistentVolumeClaim', metadata: { name }, spec });
}

const claimed = (claimName: string): object => ({ persistentVolumeClaim: { claimName } });

function pod(
  name: string,
  worker: number,
  source = claimed('data'),
  container: object = { args: ['sleep', '1d'] },
): string {
  const volumeMounts = [{ name: 'data', mountPath: '/data' }];
  const spec = {
    nodeSelector: { 'kubernetes.io/hostname': `worker-${worker}` },
    terminationGracePeriodSeconds: 1,
    volumes: [{ name: 'data', ...source }],
    containers: [{ name, image: 'busybox:1.36', volumeMounts, ...container }],
  };
  return apply({ apiVersion: 'v1', kind: 'Pod', metadata: { name }, spec });
}

const grow = (storage: string): string =>
  `kubectl patch pvc data -p '{"spec":{"resources":{"requests":{"storage":"${storage}"}}}}'`;

class DiskLab {
  readonly terminal = new TerminalLab();

  constructor() {
    onTestFinished(() => expect(this.cluster.sim.faults).toEqual([]));
  }

  get cluster(): Cluster {
    return this.terminal.driver.run.cluster;
  }

  run(...lines: readonly string[]): Promise<string> {
    return this.terminal.run(lines.join('; '));
  }

  statusAfter(seconds: number, name: string): Promise<string> {
    return this.run(`sleep ${seconds}`, `kubectl get pod ${name} --no-headers`);
  }
}

/** The two workers share a zone. */
async function withClass(
  provisioner = 'ebs.csi.aws.com',
  volumeBindingMode = 'WaitForFirstConsumer',
): Promise<DiskLab> {
  const lab = new DiskLab();
  const type = { apiVersion: 'storage.k8s.io/v1', kind: 'StorageClass' };
  await lab.run(
    'kubectl label node worker-1 worker-2 topology.kubernetes.io/zone=near --overwrite',
    apply({
      ...type,
      metadata: { name: 'cloud' },
      provisioner,
      volumeBindingMode,
      allowVolumeExpansion: true,
    }),
  );
  return lab;
}

async function withFile(provisioner?: string): Promise<DiskLab> {
  const lab = await withClass(provisioner);
  await lab.run(claim(), pod('old', 1), 'sleep 20');
  expect(await lab.run('kubectl exec old -- sh -c "echo kept > /data/note"')).toBe('');
  return lab;
}

describe('a ReadWriteOnce disk', () => {
  it('[PV5] serves the Pods of one node, and moves within its zone when they are gone', async () => {
    const lab = await withFile();
    lab.cluster.command({ do: 'addWorker' });
    await lab.run(pod('beside', 1), pod('new', 2), pod('far', 3));
    expect(await lab.statusAfter(150, 'beside')).toContain('Running');
    expect(await lab.statusAfter(0, 'new')).toContain('ContainerCreating');
    expect(await lab.run('kubectl events --for pod/new --types Warning --no-headers')).toMatch(
      /^\w+ +Warning +FailedAttachVolume .* is already used by pod\(s\) old, beside\n$/,
    );
    expect(await lab.run('kubectl describe pod far')).toMatch(/PersistentVolume's node affinity/);
    expect(await lab.run(ATTACHED)).toMatch(
      /^NAME +ATTACHER +PV +NODE +ATTACHED +AGE\ncsi-\w{64} +ebs.csi.aws.com +pvc-\S+ +worker-1 +true +\w+\n$/,
    );
    await lab.run('kubectl delete pod old beside far', 'sleep 25');
    expect(await lab.run('kubectl exec new -- cat /data/note')).toBe('kept\n');
    expect(await lab.run('kubectl describe volumeattachments')).toMatch(/Node Name: +worker-2/);
    await lab.run('kubectl delete pod/new pvc/data', 'sleep 20');
    expect(await lab.run(`${ATTACHED},pv`)).toBe('No resources found\n');
    expect(await lab.run('kubectl get nodes -o yaml')).not.toMatch(/volumes(InUse|Attached)/);
  });

  it('[PV5] stays through restarts, and continues from a keyframe in a handover', async () => {
    const lab = await withFile();
    const { cluster } = lab;
    for (const process of [...cluster.controllerManagers, ...cluster.kubelets]) {
      cluster.sim.stop(process, 'kill');
      cluster.sim.start(process);
    }
    await lab.run(pod('new', 2));
    expect(await lab.statusAfter(50, 'new')).toContain('ContainerCreating');
    expect(await lab.statusAfter(0, 'old')).toMatch(/1\/1 +Running +0/);
    await lab.run('kubectl delete pod old');
    const copy = new Cluster(cluster.config);
    copy.load(cluster.save());
    for (const { sim } of [cluster, copy]) sim.runUntil(sim.now + 25 * SECOND);
    expect(copy.sim.hash()).toBe(cluster.sim.hash());
    expect(await lab.statusAfter(0, 'new')).toContain('Running');
  });

  async function onDeadNode(): Promise<DiskLab> {
    const lab = await withFile();
    lab.cluster.stopMachine('worker-1', 'power');
    await lab.run(pod('new', 2), 'sleep 60');
    return lab;
  }

  it('[PV6] stays on a dead node until six minutes after its Pod is deleted by force', async () => {
    const lab = await onDeadNode();
    const disk = await lab.run('kubectl get node worker-1 -o jsonpath={.status.volumesInUse[0]}');
    const { attachDetach } = lab.cluster.controllerManagers.find((m) => m.elector.leading)!;
    expect(await lab.statusAfter(310, 'old')).toContain('Terminating');
    expect(await lab.statusAfter(400, 'old')).toContain('Terminating');
    expect(attachDetach.forcedDetachAt(disk, 'worker-1')).toBeUndefined();
    await lab.run('kubectl delete pod old --force');
    expect(await lab.statusAfter(355, 'new')).toContain('ContainerCreating');
    const leftUs = attachDetach.forcedDetachAt(disk, 'worker-1')! - lab.cluster.sim.now;
    expect(leftUs / SECOND).toBeCloseTo(5, 0);
    expect(await lab.run('sleep 30', 'kubectl exec new -- cat /data/note')).toBe('kept\n');
  });

  it('[PV6] leaves a node that is out of service without either wait', async () => {
    const lab = await onDeadNode();
    await lab.run('kubectl taint node worker-1 node.kubernetes.io/out-of-service=down:NoExecute');
    expect(await lab.statusAfter(35, 'new')).toContain('Running');
  });

  it('[PV7] fills up, and grows only while a Pod has mounted it', async () => {
    const lab = await withFile();
    const fill = 'kubectl exec old -- dd if=/dev/zero of=/data/big bs=1M count=1500';
    expect(await lab.run(fill)).toContain('No space left on device');
    expect(await lab.run('kubectl exec old -- df -h /data')).toMatch(/1.0G +1.0G +0 +100%/);
    expect(await lab.run(grow('2Gi'), 'sleep 100')).toBe('persistentvolumeclaim/data patched\n');
    const events = await lab.run('kubectl describe pvc data');
    for (const reason of ['ExternalExpanding', 'Resizing', 'ResizeRequired', 'ResizeSuccessful'])
      expect(events).toContain(reason);
    expect(await lab.run(fill)).not.toContain('No space');
    await lab.run('kubectl delete pod old', grow('3Gi'), grow('4Gi'), 'sleep 100');
    expect(await lab.run('kubectl describe pvc data')).toMatch(
      /Capacity: +2Gi[^]*FileSystemResizePending/,
    );
    await lab.run(pod('new', 1), 'sleep 15');
    expect(await lab.run('kubectl exec new -- df -h /data')).toMatch(/4.0G +1.5G/);
  });

  it('[PV7] that is full is an error of the programs on it, not of the engine', async () => {
    const lab = await withFile();
    await lab.run('kubectl exec old -- fallocate -l 2G /data/big');
    const env = ['POSTGRES', 'MYSQL_ROOT'].map((name) => ({
      name: `${name}_PASSWORD`,
      value: 'x',
    }));
    const folders = {
      'postgres:17': '/var/lib/postgresql/data',
      mysql: '/var/lib/mysql',
      mongo: '/data/db',
      redis: '/data',
      nginx: '/var/log/nginx',
    };
    for (const [image, mountPath] of Object.entries(folders)) {
      const subPath = image.split(':')[0]!;
      const volumeMounts = [{ name: 'data', mountPath, subPath }];
      await lab.run(pod(subPath, 1, claimed('data'), { image, env, volumeMounts }));
    }
    await lab.run(
      'sleep 90',
      'kubectl exec redis -- sh -c "redis-cli set a b; redis-cli save"',
      'kubectl exec nginx -- curl localhost',
    );
    expect(await lab.run('kubectl logs postgres')).toContain('No space left on device');
    expect(await lab.run('kubectl logs mysql')).toContain('No space left on device');
    expect(await lab.run('kubectl delete pods --all', 'kubectl get pods')).toContain(
      'No resources',
    );
  });
});

describe('[AD23] the provisioner', () => {
  it('creates zonal disks for an in-tree name, also as Block, but not for several nodes', async () => {
    const lab = await withClass('kubernetes.io/aws-ebs', 'Immediate');
    await lab.run(
      claim('raw', { volumeMode: 'Block' }),
      claim('many', { accessModes: ['ReadWriteMany'] }),
      'sleep 3',
    );
    expect(await lab.run('kubectl get pvc')).toMatch(/many +Pending[^]*raw +Bound/);
    expect(await lab.run('kubectl describe pv')).toMatch(/zone in \[[^]*Driver: +ebs.csi.aws.com/);
    expect(await lab.run('kubectl describe pvc many')).toMatch(
      /ProvisioningFailed.*Volume capabilities not supported/,
    );
  });

  it.each(['k8s-sigs.io/nfs-subdir-external-provisioner', 'efs.csi.aws.com', 'driver.longhorn.io'])(
    'gives each claim of %s an unlimited folder that all nodes reach, and attaches nothing',
    async (provisioner) => {
      const lab = await withFile(provisioner);
      await lab.run(pod('far', 2), claim('other'), pod('other', 1, claimed('other')), 'sleep 10');
      expect(
        await lab.run('kubectl exec far -- sh -c "fallocate -l 3G /data/big; cat /data/note"'),
      ).toBe('kept\n');
      expect(await lab.run('kubectl exec other -- ls /data')).toBe('');
      const mounts = await lab.run('kubectl exec far -- df /data');
      expect(mounts.includes(':/export/')).toBe(provisioner.includes('nfs'));
      const { parts } = lab.cluster.sim.find('client/local-path-provisioner')!;
      expect(parts.get('attachments')!.state['running']).toBe(false);
      for (const { parts } of lab.cluster.controllerManagers)
        expect(parts.get('persistentvolume-attach-detach-controllerQueue')!.state['seq']).toBe(0);
      await lab.run('kubectl delete pods,pvc --all', 'sleep 5');
      expect(lab.cluster.runtimes[0]!.containerd.state.disk.keys().join()).not.toContain('remote:');
    },
  );
});

it('[PV8] an ephemeral volume is a claim that goes with its Pod', async () => {
  const lab = await withClass();
  const source = { ephemeral: { volumeClaimTemplate: { spec: REQUEST } } };
  expect(await lab.run(pod('job', 1, source), 'sleep 20')).toBe('pod/job created\n');
  expect(await lab.run('kubectl get pvc')).toMatch(/job-data +Bound/);
  expect(await lab.run('kubectl exec job -- df -h /data')).toContain('1.0G');
  await lab.run(
    pod('early', 1, source),
    pod('done', 1, source, { args: ['true'] }).replace('"volumes"', '"restartPolicy":"Never",$&'),
    'sleep 20',
  );
  await lab.run('kubectl delete pvc done-data --wait=false', 'sleep 5');
  expect(await lab.run('kubectl get pod/done pvc/done-data')).toMatch(/Completed[^]*Terminating/);
  await lab.run('kubectl delete pod done --cascade=foreground --wait=false');
  await lab.run('kubectl delete pvc/early-data pod/early pod/job', 'sleep 20');
  expect(await lab.run('kubectl get pvc,pv -o name')).toBe('');
});

it('keeps every file and every running Pod of a cluster with disks that 1.2.0 saved', async () => {
  const lab = new DiskLab();
  const stored = decodeSnapshot(releasedSample('1.2.0-disks.snapshot.gz'));
  lab.terminal.driver.replace(new Run(stored.config, stored));
  // Opening saved work loads its keyframe a second time, as a rewind does.
  continueFrom(lab.cluster, stored.cluster);
  expect(lab.cluster.controllerManagers[0]!.state.working).toBe(true);
  expect(await lab.run('sleep 420', 'kubectl get pods --no-headers')).toMatch(
    /^(\S+ +1\/1 +Running +0 .*\n){7}$/,
  );
  await lab.run('kubectl delete pod overfull');
  await lab.run(
    pod('overfull', 2, claimed('overfull')),
    pod('unused', 1, claimed('unused')),
    pod('third', 3, claimed('twice')),
  );
  expect(await lab.statusAfter(30, 'third')).toContain('ContainerCreating');
  for (const name of 'overfull unused twice-1 twice-2 many files other in-tree'.split(' '))
    expect(await lab.run(`kubectl exec ${name} -- cat /data/${name}.txt`)).toBe(`${name}\n`);
  for (const file of ['big', 'overfull.txt'])
    expect(await lab.run(`kubectl exec overfull -- sh -c "echo more >> /data/${file}"`)).toContain(
      'No space',
    );
  expect(
    await lab.run(
      'kubectl exec overfull -- sh -c "mv /data/big /data/moved; stat -c %s /data/moved; cat /data/*.txt"',
    ),
  ).toBe('3221225472\noverfull\n');
});
