import i18next from 'i18next';
import { expect, it } from 'vitest';
import type { RuleName, Ruling, RulingOf } from '../../../../protocol/effects.ts';
import type { Cell, Meter, Pair, Say } from './DrawnRule.ts';
import { drawRuling } from './drawRuling.ts';
import { drawStanding } from './drawStanding.ts';
import en from './ruleMarks.en.json' with { type: 'json' };

const t = (await i18next.createInstance().init({
  lng: 'en',
  resources: { en: { translation: en } },
  keySeparator: false,
  interpolation: { escapeValue: false },
})) as Say;

const WEB = 'Deployment/team/web';
const amount = (value: number, text = String(value)) => ({ value, text });
const widthOf = (cells: readonly Cell[]): number => cells.reduce((sum, c) => sum + c.width, 0);

function draw<Rule extends RuleName>(
  own: Pick<RulingOf<Rule>, 'rule' | 'required' | 'found'> & Partial<RulingOf<Rule>>,
) {
  const subject = { key: 'Pod/team/big', workload: 'Pod/team/big', count: 1, attempt: 'create' };
  const usual = { source: '', place: 'Namespace/team', subject, outcome: 'refused', action: 1 };
  return drawRuling({ ...usual, ...own } as Ruling, t)[0]!;
}

it('cuts a value at its bound, to scale, and hatches the excess', () => {
  const { body, spoken, absent } = draw({
    rule: 'limitBound',
    required: {
      resource: 'memory',
      of: 'limit',
      bound: 'max',
      amount: amount(512, '512Mi'),
      per: 'Container',
    },
    found: { container: 'main', amount: amount(768, '768Mi'), beyond: amount(256, '256Mi') },
  });
  const { before, after } = (body as Meter).rows[0]!;
  expect([before, after]).toMatchObject([[{ look: 'asked' }], [{ look: 'over', text: '' }]]);
  expect(widthOf(after) / widthOf(before)).toBeCloseTo(0.5);
  expect(spoken).toBe(
    'LimitRange · memory limit, at most 512Mi, big: 768Mi, 256Mi too much, big not created',
  );
  expect(absent?.key).toBe('Pod/team/big');
});

it('has one bar for each workload above eight cells, and stays narrow for any excess', () => {
  const users = Array.from({ length: 10 }, (_, i) => ({
    key: `Pod/team/p${i}`,
    workload: i < 7 ? WEB : 'StatefulSet/team/db',
    amount: amount(1),
  }));
  const { body } = draw({
    rule: 'quota',
    subject: { key: WEB, workload: WEB, count: 5000, attempt: 'create' },
    required: { resource: 'pods', hard: amount(10) },
    found: { total: amount(10), users, asked: amount(1) },
  });
  const { before, after } = (body as Meter).rows[0]!;
  expect([...before, ...after].map(({ text }) => text)).toEqual(['web', 'db', 'web']);
  expect(widthOf([...before, ...after])).toBeLessThan(22);
});

it('draws requests and usage on one scale', () => {
  const db = { key: 'Pod/team/db', workload: 'Pod/team/db', amount: amount(3) };
  const requested = { total: amount(3), users: [db] };
  const node = { node: 'Node/a', allocatable: amount(4), requested, short: amount(1) };
  const { body } = draw({
    rule: 'room',
    required: { resource: 'cpu', asked: amount(2) },
    found: { nodes: [{ ...node, used: amount(0.3) }] },
  });
  const [requests, usage] = (body as Meter).rows;
  expect(usage!.before[0]!.width / requests!.before[0]!.width).toBeCloseTo(0.1);
  expect(widthOf(usage!.before)).toBeCloseTo(widthOf(requests!.before));
  expect(usage).toMatchObject({ before: [{}, { text: '0.3 CPU' }], lack: '1 CPU short' });
});

it('leaves out the usage of a node that even its usage would leave too small', () => {
  const requested = { total: amount(0), users: [] };
  const node = { node: 'Node/a', allocatable: amount(4), requested, short: amount(6) };
  const { body } = draw({
    rule: 'room',
    required: { resource: 'cpu', asked: amount(10) },
    found: { nodes: [{ ...node, used: amount(0.3) }] },
  });
  expect(body).toMatchObject({ rows: [{}], lack: '6 CPU short' });
});

it.each([
  ['Exact', '/api/items', 'refused', 'Exact /api only', '/items'],
  ['Prefix', '/apiary', 'refused', 'Prefix /api and below', 'apiary'],
  ['Prefix', '/api/items', 'chosen', 'Prefix /api and below', ''],
] as const)('underlines where %s /api and %s differ', (pathType, path, outcome, said, marked) => {
  const { body, spoken } = draw({
    rule: 'path',
    outcome,
    required: { host: 'shop', path: '/api', pathType, service: '' },
    found: { host: 'shop', path },
  });
  const { value, differsFrom = value.length } = (body as Pair).rows[1]!;
  expect(value.slice(differsFrom)).toBe(marked);
  expect(spoken).toContain(said);
});

it('gives a warning no outline, and counts further violations', () => {
  const violation = { field: 'runAsNonRoot', path: '', allowed: ['true'], value: undefined };
  const found = { violations: [violation, violation, violation] };
  expect(
    draw({ rule: 'podSecurity', outcome: 'warned', required: { level: 'restricted' }, found }),
  ).toMatchObject({ verdict: 'warned', absent: undefined, body: { more: '2 more' } });
});

it("shows a release's status unless it is deployed, and its new revision as a change", () => {
  const release = { namespace: 'team', name: 'shop', revision: 2, status: 'deployed', members: [] };
  const rule = { ...release, rule: 'helm', source: '', place: WEB } as const;
  expect(drawStanding(rule, undefined, t).brief).toBe('Helm shop · revision 2');
  expect(drawStanding({ ...rule, status: 'failed' }, undefined, t).brief).toContain('failed');
  expect(drawStanding(rule, { ...release, did: 'upgrade', before: 1 }, t)).toMatchObject({
    change: { was: '1', now: '2' },
    spoken: 'Helm shop · revision changed from 1 to 2',
  });
});
