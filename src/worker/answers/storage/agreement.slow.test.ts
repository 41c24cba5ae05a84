import { expect, it } from 'vitest';
import type { PersistentVolumeClaim } from '../../../engine/api/core/persistentvolumeclaim/fields.ts';
import { Prng } from '../../../engine/sim/Prng.ts';
import type { WhatIfEvent } from '../../../protocol/storage.ts';
import {
  claim,
  claimSpec,
  on,
  pod,
  storageClass,
  StorageLab,
  volume,
} from '../../../tooling/testing/StorageLab.ts';
import { sweep } from '../../../tooling/testing/sweep.ts';
import { claimBoard } from './claimBoard.ts';
import { SourceLookup } from './SourceLookup.ts';

type Pick = <T>(...choices: readonly T[]) => T;

function picker(seed: number): Pick {
  const random = new Prng(seed);
  return (...choices) => choices[random.int(choices.length)]!;
}

const EBS = 'ebs.csi.aws.com';
const MANUAL = 'kubernetes.io/no-provisioner';
const [RWO, RWX] = ['ReadWriteOnce', 'ReadWriteMany'];

function onlyOn(node: string) {
  const matchExpressions = [{ key: 'kubernetes.io/hostname', operator: 'In', values: [node] }];
  return { nodeAffinity: { required: { nodeSelectorTerms: [{ matchExpressions }] } } };
}

/** Returns a claim with a class and volumes of its own, and perhaps a Pod. */
function randomClaim(pick: Pick, name: string) {
  const seldom = (fields: object) => pick(fields, {}, {}, {}, {}, {}, {});
  const volumes = ['a', 'b', 'c'].map((letter) => ({
    ...volume('', {
      storageClassName: pick(name, name, name, 'other'),
      capacity: { storage: pick('1Gi', '2G', '2Gi', '5Gi') },
      accessModes: pick([RWO], [RWX], [RWO, RWX]),
      hostPath: { path: '/mnt' },
      ...pick<object>({}, onlyOn('worker-1'), onlyOn('worker-2')),
      ...seldom({ volumeMode: 'Block' }),
      ...seldom({
        claimRef: {
          namespace: 'default',
          ...pick({ name }, { name: 'else' }, { name, uid: 'gone' }),
        },
      }),
    }),
    metadata: { name: `${name}-${letter}`, labels: { tier: pick('gold', 'iron') } },
  }));
  const mode = { volumeBindingMode: pick('Immediate', 'WaitForFirstConsumer') };
  const ownClass = storageClass(name, pick(MANUAL, MANUAL, EBS, 'example.com/none'), mode);
  const user = pod(
    name,
    { data: name },
    pick<object>({}, on('worker-1'), on('worker-2'), { nodeName: 'worker-1' }),
  );
  const wanted = claim(name, {
    storageClassName: name,
    accessModes: pick([RWO], [RWO], [RWX]),
    resources: { requests: { storage: pick('1Gi', '2Gi', '3Gi') } },
    ...seldom({ selector: { matchLabels: { tier: 'gold' } } }),
    ...seldom({ volumeName: `${name}-${pick('a', 'b', 'z')}` }),
  });
  const others = [...volumes, ...pick([], [ownClass], [ownClass]), ...pick([], [user], [user])];
  return { name, others, wanted: { ...wanted, metadata: { name, namespace: 'default' } } };
}

it.each(sweep([1, 2, 3, 4, 5], [1]))(
  'the board predicts what the binder does, seed %i',
  async (seed) => {
    const [lab, pick] = [new StorageLab(), picker(seed)];
    const cases = Array.from({ length: 40 }, (_, i) => randomClaim(pick, `c${i}`));
    await lab.create(
      cases.flatMap(({ others }) => others),
      20,
    );
    const lookup = new SourceLookup(lab.source);
    const boards = cases.map(({ wanted }) => claimBoard(lookup, wanted as PersistentVolumeClaim));
    await lab.create(
      cases.map(({ wanted }) => wanted),
      40,
    );
    const reported = lab
      .findings()
      .flatMap(({ id, storage }) => (id === 'claim-cannot-bind' ? [storage] : []));
    for (const [i, { state, rows, provisioning }] of boards.entries()) {
      const key = `PersistentVolumeClaim/default/${cases[i]!.name}`;
      const about = JSON.stringify(cases[i]);
      const {
        claims,
        volumes: [bound],
      } = lab.storage(key);
      expect
        .soft(claims[0]!.board?.state ?? 'bound', about)
        .toBe(state === 'binding' ? 'bound' : state);
      expect.soft(reported.includes(key), about).toBe(state === 'stuck');
      const fitting = rows.flatMap((row) => (row.failures.length === 0 ? row.volume.name : []));
      if (bound?.isProvisioned) expect.soft(provisioning.verdict, about).toBe('creates');
      else if (bound) expect.soft(fitting, about).toContain(bound.name);
    }
    expect(new Set(boards.map(({ state }) => state)).size).toBeGreaterThan(1);
  },
);

/** Returns a Pod's volume, and the objects that it needs. */
function randomVolume(pick: Pick, name: string): readonly [object | string, ...object[]] {
  const [hostPath, nfs] = [{ path: `/mnt/${name}` }, { server: 'nas', path: `/${name}` }];
  const provisioner = pick(
    EBS,
    'kubarium/local-path',
    'efs.csi.aws.com',
    'k8s-sigs.io/nfs-subdir-external-provisioner',
  );
  const ownClass = storageClass(name, provisioner, { reclaimPolicy: pick('Delete', 'Retain') });
  const spec = { storageClassName: name };
  const source = pick<object>({ hostPath }, { nfs }, { csi: { driver: EBS, volumeHandle: name } });
  const policy = pick('Retain', 'Delete', 'nfs' in source ? 'Recycle' : 'Delete');
  return pick<ReturnType<typeof randomVolume>>(
    [pick<object>({ emptyDir: {} }, { emptyDir: { medium: 'Memory' } }, { hostPath }, { nfs })],
    [{ ephemeral: { volumeClaimTemplate: { spec: claimSpec(spec) } } }, ownClass],
    [name, ownClass, claim(name, spec)],
    [
      name,
      volume(name, { ...spec, ...source, persistentVolumeReclaimPolicy: policy }),
      claim(name, spec),
    ],
  );
}

/** Returns the machines that store a file, read without the picture. An ended container's layer is out of anyone's reach. */
function placesOf(lab: StorageLab, file: string): readonly string[] {
  const found: string[] = [];
  for (const { machine, containerd } of lab.driver.run.cluster.runtimes)
    containerd.files.disk.entries.forEach((_, key) => {
      const layer = /^layer:([^/]+)/.exec(key)?.[1];
      if (key.endsWith(`/${file}`) && (!layer || containerd.container(layer)?.state === 'running'))
        found.push(machine);
    });
  return found;
}

const EVENTS: readonly WhatIfEvent[] = ['container', 'pod', 'node', 'claim'];
const TRIALS = sweep([0, 4, 8], [0]).flatMap((first) =>
  EVENTS.map((event, i) => [event, first + i] as const),
);

it.each(TRIALS)('What if… %s agrees with the files that remain, seed %i', async (event, seed) => {
  const [lab, pick] = [new StorageLab(), picker(seed)];
  const tolerations = [
    {
      key: 'node.kubernetes.io/unreachable',
      operator: 'Exists',
      effect: 'NoExecute',
      tolerationSeconds: 1,
    },
  ];
  const names = ['p', 'q', 'r', 's'];
  const objects = names.flatMap((name) => {
    const volumes = ['a', 'b', 'c', 'd'].map(
      (path) => [path, ...randomVolume(pick, name + path)] as const,
    );
    const sources = Object.fromEntries(volumes.map(([path, source]) => [path, source]));
    const sharer = pod(`${name}-too`, { a: sources['a']! }, on('worker-2'));
    const own = pod(name, sources, { ...on('worker-2'), tolerations });
    return [...volumes.flatMap(([, , ...needed]) => needed), own, ...pick([], [sharer])];
  });
  await lab.create(objects, 40);
  for (const name of names) {
    const files = ['tmp', 'a', 'b', 'c', 'd'].map((path) => `/${path}/file-${name}${path}`);
    expect(await lab.type(`kubectl exec ${name} -- touch ${files.join(' ')}`)).toBe('');
  }
  const answers = names.map((name) => lab.storage(`Pod/default/${name}`));
  const predicted = answers.flatMap(({ disks, whatIf }) => {
    const outlook = whatIf.find((one) => one.event === event);
    for (const command of outlook?.commands ?? []) lab.driver.command(command);
    return (outlook ? disks : []).map((disk) => ({ disk, verdict: outlook!.fates[disk.id] }));
  });
  await lab.type(`wait ${event === 'container' ? 5 : 70}s`);
  if (event === 'node') {
    lab.driver.command({ do: 'fault', fault: { kind: 'start', target: 'worker-2' } });
    await lab.type('wait 60s');
  }
  expect(predicted.length).toBeGreaterThan(14);
  for (const { disk, verdict } of predicted) {
    const places = placesOf(lab, disk.files!.first[0]!.path.replace('/tmp/', ''));
    const isCutOff = event === 'node' && (places.includes('worker-2') || disk.zone !== '');
    const outcome = places.length === 0 ? 'lost' : isCutOff ? 'outOfReach' : 'kept';
    expect.soft(outcome, `${disk.id} ${verdict?.why}`).toBe(verdict?.fate);
  }
});
