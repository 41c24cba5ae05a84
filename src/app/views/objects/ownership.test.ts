import { expect, it } from 'vitest';
import type { ObjectRow, PodRow } from '../../../protocol/rows.ts';
import { familyOf } from './familyOf.ts';
import { ownershipOf } from './ownership.ts';

const object = (kind: string, name: string, owner = '', revision = '') =>
  ({ uid: name, kind, name, namespace: 'default', owner, revision }) as ObjectRow;
const pod = (name: string, owner: string) => ({ name, namespace: 'default', owner }) as PodRow;

it('puts the Pods of a rollout under their own ReplicaSets, the oldest first', () => {
  const { families } = ownershipOf(
    [
      object('ReplicaSet', 'new', 'web', '10'),
      object('ReplicaSet', 'old', 'web', '9'),
      object('ReplicaSet', 'empty', 'web', '8'),
      object('Deployment', 'web'),
      object('StatefulSet', 'db'),
    ],
    [pod('a', 'new'), pod('b', 'old'), pod('c', 'old'), pod('db-0', 'db'), pod('bare', '')],
  );
  const rows = families.flatMap(({ top, branches }) =>
    branches.map(({ via, pods }) => [top, via, ...pods].flatMap((o) => o?.name ?? []).join(' ')),
  );
  expect(rows).toEqual(['web old b c', 'web new a', 'db db-0', 'bare']);
});

it.each([
  ['new', ['new']],
  ['empty', ['empty', 'new']],
  ['report', ['2', '3', '4', '5']],
  ['1', ['1', '3', '4', '5']],
  ['web', undefined],
  ['alone', undefined],
  ['unstarted', undefined],
])('the picture of %s has the rows %j', (name, rows) => {
  const jobs = ['1', '2', '3', '4', '5'];
  const objects = [
    object('Deployment', 'web'),
    object('ReplicaSet', 'empty', 'web', '1'),
    object('ReplicaSet', 'new', 'web', '2'),
    object('CronJob', 'report'),
    object('CronJob', 'unstarted'),
    object('Job', 'alone'),
    ...jobs.map((job) => object('Job', job, 'report')),
  ];
  const pods = ['new', ...jobs].map((owner) => pod(`${owner}-a`, owner));
  const family = familyOf(
    objects.find(({ uid }) => uid === name)!,
    objects,
    pods,
  );
  expect(family?.branches.map(({ via }) => via?.name)).toEqual(rows);
});
