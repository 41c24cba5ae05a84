import { describe, expect, it } from 'vitest';
import { KINDS } from '../../api/kinds.ts';
import type { Write } from './resourceQuota.ts';
import { chargeOf, isChargeable } from './resourceQuota.ts';

type Amounts = Readonly<Record<string, string>>;

const kindNamed = (name: string) => KINDS.find(({ kind }) => kind === name)!;
const pod = (requests: Amounts, spec = {}) => ({
  metadata: {},
  spec: { containers: [{ name: 'app', resources: { requests } }], ...spec },
});
const DEADLINE = { activeDeadlineSeconds: 60 };

/** Returns the quota's new usage, the reason for a refusal, or `nothing`. */
function charged(hard: Amounts, used: Amounts, write: Write, { kind = 'Pod', spec = {} } = {}) {
  const quota = { metadata: { name: 'team' }, spec, status: { hard, used } };
  const charge = chargeOf(quota, kindNamed(kind), write, 0);
  if (charge.do !== 'charge') return charge.do === 'refuse' ? charge.why : charge.do;
  expect(charge.quota).toMatchObject({ metadata: quota.metadata, status: { hard } });
  return charge.quota.status?.used;
}

describe('[AS23] a ResourceQuota', () => {
  const hard = { pods: '2', cpu: '1', secrets: '1' };
  const used = { pods: '1', cpu: '500m', secrets: '5' };
  const exceeded = (requested: string, used: string, limited: string) =>
    `exceeded quota: team, requested: ${requested}, used: ${used}, limited: ${limited}`;

  it.each([
    ['can be filled', undefined, '500m', { ...used, pods: '2', cpu: '1' }],
    ['cannot be exceeded', undefined, '501m', exceeded('cpu=501m', 'cpu=500m', 'cpu=1')],
    ['charges the growth of a Pod', '400m', '900m', { ...used, cpu: '1' }],
    ['refuses too much growth', '400m', '901m', exceeded('cpu=501m', 'cpu=500m', 'cpu=1')],
    ['charges nothing for the same size', '2', '2', 'nothing'],
    ['leaves refunds to the controller', '400m', '100m', 'nothing'],
  ])('%s', (_, before, cpu, expected) => {
    const write = { object: pod({ cpu }), old: before ? pod({ cpu: before }) : undefined };
    expect(charged(hard, used, write)).toEqual(expected);
  });

  it('names every exceeded resource, in order', () => {
    expect(charged(hard, hard, { object: pod({ cpu: '2' }) })).toBe(
      exceeded('cpu=2,pods=1', 'cpu=1,pods=2', 'cpu=1,pods=2'),
    );
  });

  it('refuses until the controller has counted', () => {
    expect(charged(hard, { pods: '0' }, { object: pod({ cpu: '1' }) })).toBe(
      'status unknown for quota: team, resources: cpu,pods',
    );
  });

  it('counts only the kinds that it names', () => {
    expect(charged(hard, used, { object: {} }, { kind: 'ConfigMap' })).toBe('nothing');
    expect(charged(hard, { secrets: '0' }, { object: {} }, { kind: 'Secret' })).toEqual({
      secrets: '1',
    });
  });

  it('charges a Pod fully when it enters the scope', () => {
    const scoped = (write: Write) =>
      charged({ pods: '2' }, { pods: '1' }, write, { spec: { scopes: ['Terminating'] } });
    expect(scoped({ object: pod({}) })).toBe('nothing');
    expect(scoped({ object: pod({}, DEADLINE), old: pod({}) })).toEqual({ pods: '2' });
  });

  it.each(['cpu', 'memory', 'requests.cpu', 'requests.memory', 'limits.cpu', 'limits.memory'])(
    'for %s needs it in every container',
    (name) => {
      expect(charged({ [name]: '1' }, {}, { object: pod({}) })).toBe(
        `failed quota: team: must specify ${name} for: app`,
      );
    },
  );

  it('lists the containers that lack each resource, in order', () => {
    const object = pod({ cpu: '1' }, { initContainers: [{ name: 'setup' }, { name: 'ahead' }] });
    expect(charged({ memory: '1', cpu: '1' }, {}, { object })).toBe(
      'failed quota: team: must specify cpu for: ahead,setup; memory for: ahead,app,setup',
    );
  });

  it.each([
    ['ephemeral-storage', {}, 'nothing'],
    ['cpu', { resources: { requests: { cpu: '1' } } }, { cpu: '1' }],
    ['limits.cpu', { resources: { limits: { cpu: '1' } } }, { 'limits.cpu': '1' }],
  ])('for %s needs nothing in the containers of %j', (name, spec, expected) => {
    expect(charged({ [name]: '1' }, { [name]: '0' }, { object: pod({}, spec) })).toEqual(expected);
  });
});

describe('[AS23] the writes that quotas see', () => {
  const created = { object: pod({}) };
  const updated = { ...created, old: pod({}) };

  it.each([
    ['a new', 'Deployment', '', created, true],
    ['a new', 'Node', '', created, false],
    ['a new', 'Pod', 'binding', created, false],
    ['a changed', 'Deployment', '', updated, false],
    ['a changed', 'Secret', '', updated, false],
    ['a changed', 'Service', '', updated, true],
    ['a changed', 'Service', 'status', updated, false],
    ['a changed', 'PersistentVolumeClaim', '', updated, true],
    ['a changed', 'Pod', '', updated, false],
    ['a changed', 'Pod', 'resize', updated, true],
    ['a new deadline of a', 'Pod', '', { ...updated, object: pod({}, DEADLINE) }, true],
  ])('%s %s %s', (_, kind, subresource, write, expected) => {
    expect(isChargeable(kindNamed(kind), subresource, write)).toBe(expected);
  });

  it('exclude updates of a custom resource named services', () => {
    const knative = { ...kindNamed('Service'), group: 'serving.knative.dev' };
    expect(isChargeable(knative, '', updated)).toBe(false);
  });
});
