import { expect, it } from 'vitest';
import type { Application } from '../../../../../protocol/application.ts';
import type { Effects } from '../../../../../protocol/effects.ts';
import { drawAll } from '../../../../../tooling/testing/diagramFaults.ts';
import { named, shop, workload } from '../../../../../tooling/testing/shopApplication.ts';
import type { Setting } from '../layout/Drawing.ts';
import { changesSince, subjectOf } from './lastAction.ts';

const NOTHING = { at: 1, targets: [], created: [], deleted: [], written: [], rulings: [] };
const effectsOf = (some: Partial<Effects>): Effects => ({ ...NOTHING, subject: [], ...some });
const touched = (kind: string, name: string) => ({
  ...named(kind, name),
  workload: '',
  isDirect: true,
});
const app = (...names: string[]) =>
  shop(
    names.map((name) => workload(name)),
    [],
  );

function boxesOf(facts: Application, chosen: Partial<Setting> = {}) {
  const { things } = drawAll(facts, chosen)[0]!;
  return Object.fromEntries(things.map(({ id, box }) => [id, [box.x, box.y]]));
}

it('marks what an action has created, also if the view did not see the moment before', () => {
  const effects = effectsOf({ created: [touched('Deployment', 'db'), touched('Pod', 'db-a')] });
  const changes = changesSince({ effects, before: undefined }, app('web', 'db'));
  expect([...changes]).toEqual([['Deployment/shop/db', { is: 'new', fields: [] }]]);
});

it('says why a Pod is gone as the action tells it', () => {
  const deleted = [{ ...touched('Pod', 'web-a'), why: 'evicted', node: '' } as const];
  const now = shop([workload('web', ['b', 'c'])], []);
  const changes = changesSince({ effects: effectsOf({ deleted }), before: app('web') }, now);
  expect(changes.get('Pod/shop/web-a')?.is).toBe('evicted');
});

it('marks a deleted Namespace once its objects are gone', () => {
  const namespace = { ...touched('Namespace', 'shop'), key: 'Namespace/shop' };
  const effects = effectsOf({ deleted: [{ ...namespace, why: 'deleted', node: '' }] });
  const markIn = (facts: Application) =>
    changesSince({ effects, before: app('web') }, facts).get(namespace.key)?.is;
  expect(markIn(app('web'))).toBeUndefined();
  expect(markIn({ namespaces: [], calls: [] })).toBe('deleted');
});

it('marks nothing in the first application', () => {
  const before = { namespaces: [], calls: [] };
  const facts = app('web');
  const [{ entrances, services, workloads, shelf }] = facts.namespaces as [
    (typeof facts.namespaces)[0],
  ];
  const created = [entrances, services, workloads, shelf]
    .flat()
    .map(({ key, uid }) => ({ key, uid, workload: key, isDirect: true }));
  expect(changesSince({ effects: effectsOf({ created }), before }, facts).size).toBe(0);
});

it('opens a system Namespace for an edit, but not for a new add-on', () => {
  const key = 'Deployment/kube-system/coredns';
  const written = [{ ...touched('Deployment', 'coredns'), key, fields: [] }];
  expect(subjectOf(effectsOf({ subject: [key], written }))).toEqual([key]);
  expect(subjectOf(effectsOf({ subject: [key] }))).toEqual([]);
});

it('moves no box of the live diagram for a mark', () => {
  const field = (path: string) => ({
    path,
    name: path.split('.').at(-1)!,
    before: '8080',
    after: '80',
  });
  const written = [
    { ...touched('Deployment', 'web'), fields: ['spec.A', 'spec.B', 'spec.C'].map(field) },
    { ...touched('Service', 'web'), fields: ['spec.ports[0].targetPort'].map(field) },
  ];
  const facts = app('web', 'db');
  const objects = changesSince({ effects: effectsOf({ written }), before: facts }, facts);
  expect(objects.size).toBe(2);
  expect(boxesOf(facts, { changes: { objects, side: 'both' } })).toMatchObject(boxesOf(facts));
});

it('leaves units in their cells when another is gone, and gives a new one the free cell', () => {
  const { cells } = drawAll(app('web', 'api', 'db'))[0]!;
  const [before, after] = [
    boxesOf(app('web', 'api', 'db')),
    boxesOf(app('web', 'db', 'cart'), { cells }),
  ];
  expect(after['Deployment/shop/db']).toEqual(before['Deployment/shop/db']);
  expect(after['Deployment/shop/cart']).toEqual(before['Deployment/shop/api']);
});

it('gives a lone client a straight wire that is long enough for the marks of a request', () => {
  const [pod] = workload('client').pods;
  const client = {
    ...workload('client'),
    ...named('Pod', 'client'),
    kind: 'Pod',
    uses: [],
    pods: [pod!],
  };
  const [ns] = app('web').namespaces;
  const call = { from: client.key, service: 'Service/shop/web', namedIn: '', first: 1, last: 1 };
  const namespaces = [{ ...ns!, entrances: [], workloads: [...ns!.workloads, client] }];
  const way = drawAll({ namespaces, calls: [call] })[0]!.ways.get(`${call.from}>${call.service}`)!;
  expect(way).toHaveLength(2);
  expect(way[1]![0] - way[0]![0]).toBeGreaterThan(90);
});
