import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
import { Cluster } from '../../../engine/Cluster.ts';
import { SECOND } from '../../../engine/sim/time.ts';
import type { Remedy } from '../../../protocol/problems.ts';
import { networked, post, postAll } from '../../../tooling/testing/networkWorld.ts';
import { reachCases, reachMatrix } from './reachAnswers.ts';
import { reachChanges } from './reachChanges.ts';

const POLICIES = '/apis/networking.k8s.io/v1/namespaces/bookshop/networkpolicies';

const shop = networked(1);
const run = (cluster: Cluster, seconds: number) =>
  cluster.sim.runUntil(cluster.sim.now + seconds * SECOND);
postAll(
  shop,
  readFileSync(join(import.meta.dirname, '../../../course/scenarios/templates/shop.yaml'), 'utf8'),
);
post(shop, '/api/v1/namespaces/default/pods', {
  metadata: { name: 'watcher', labels: { role: 'monitor' } },
  spec: { containers: [{ name: 'c', image: 'nginx:1.27' }] },
});
run(shop, 40);

const c = new Cluster(shop.config);
beforeEach(() => c.load(shop.save()));

function policy(name: string, spec: object): void {
  post(c, POLICIES, { metadata: { name }, spec });
  run(c, 1);
}

/** Returns the matrix as lines: `.` is open, `+` allowed, `x` dropped and `/` partly. */
function picture(): readonly string[] {
  const { rows, columns, cells } = reachMatrix(c, 'bookshop');
  const signs = { open: '.', allowed: '+', dropped: 'x', partly: '/' };
  return [
    columns.map((column) => column.name || column.role).join(' '),
    ...rows.map(
      (row, i) =>
        `${cells[i]!.map((cell) => signs[cell.passage]).join('')} ${row.name || row.role}`,
    ),
  ];
}

function casesOf(from: string, to: string) {
  const key = (name: string): string =>
    ['dns', 'outside', 'others'].includes(name) ? name : `Deployment/bookshop/${name}`;
  return reachCases(c, { namespace: 'bookshop', from: key(from), to: key(to) });
}

function take(remedy: Remedy | undefined): void {
  if (remedy?.do === 'create') post(c, POLICIES, remedy.manifest);
  if (remedy?.do === 'edit') {
    const body = remedy.edits.map((edit) => ({
      ...edit,
      op: 'add',
      path: `/${edit.path.join('/')}/-`,
    }));
    const path = `${POLICIES}/${remedy.object.split('/')[2]}`;
    const headers = { 'content-type': 'application/json-patch+json' };
    c.kubectl.ask({ method: 'PATCH', path, headers, body });
  }
  run(c, 1);
}

describe('[WO80] who may talk', () => {
  it('shows the shop and changes nothing', () => {
    const hash = c.sim.hash();
    expect(picture()).toEqual([
      'web catalog stock outside',
      '.+.. web',
      '.x.. catalog',
      '.x.. stock',
      '.x.. others',
      '.x.. outside',
    ]);
    expect(c.sim.hash()).toBe(hash);
  });

  it('names the deciding fields, and adds a rule to a policy that selects only the receiver', () => {
    const [{ egress, ingress, remedy }] = casesOf('stock', 'catalog') as [
      ReturnType<typeof casesOf>[0],
    ];
    expect(egress.because).toBe('unselected');
    expect(ingress).toMatchObject({ because: 'peer', policies: ['only-web'] });
    expect(ingress.peers).toEqual([{ pods: 'app=web' }]);
    expect(ingress.lines?.lit.map((path) => path.join('.'))).toEqual([
      'spec.podSelector',
      'spec.ingress.0.from',
    ]);
    const rule = {
      from: [{ podSelector: { matchLabels: { app: 'stock' } } }],
      ports: [{ port: 5678 }],
    };
    expect(remedy).toEqual({
      do: 'edit',
      object: 'NetworkPolicy/bookshop/only-web',
      edits: [{ op: 'append', path: ['spec', 'ingress'], value: rule }],
    });
    take(remedy);
    expect(picture().slice(2)).toEqual([
      '.x.. catalog',
      '.+.. stock',
      '.x.. others',
      '.x.. outside',
    ]);
  });

  it('opens only the chosen cell of a default deny, one direction after the other', () => {
    policy('deny', { podSelector: {}, policyTypes: ['Ingress', 'Egress'] });
    expect(casesOf('catalog', 'stock')[0]?.egress.because).toBe('noRule');
    take(casesOf('catalog', 'stock')[0]?.remedy);
    take(casesOf('catalog', 'stock')[0]?.remedy);
    take(casesOf('web', 'dns')[0]?.remedy);
    take(casesOf('stock', 'outside')[0]?.remedy);
    expect(picture()).toEqual([
      'web catalog stock DNS outside',
      'xxx+x web',
      'xx+xx catalog',
      'xx.x+ stock',
      'xxx.. others',
      'xxx.. outside',
    ]);
  });

  it('adds the workloads of other Namespaces that a rule names, but not for a rule that names all', () => {
    const stock = { podSelector: { matchLabels: { app: 'stock' } } };
    const monitor = { namespaceSelector: {}, podSelector: { matchLabels: { role: 'monitor' } } };
    policy('monitor', { ...stock, ingress: [{ from: [monitor] }], egress: [{ to: [monitor] }] });
    policy('all', {
      podSelector: { matchLabels: { app: 'web' } },
      ingress: [{ from: [{ namespaceSelector: {} }] }],
    });
    expect(picture()).toEqual([
      'web catalog stock watcher DNS outside',
      '++x... web',
      '+xx... catalog',
      'xx.+xx stock',
      '+x+... watcher',
      '+xx... others',
      'xxx... outside',
    ]);
  });

  it('has a row for the outside, which an ipBlock lets in', () => {
    const from = [{ ipBlock: { cidr: '8.0.0.0/8' } }];
    policy('in', { podSelector: { matchLabels: { app: 'web' } }, ingress: [{ from }] });
    expect(picture().at(-1)).toBe('/x.. outside');
    const cases = casesOf('outside', 'web');
    expect(cases.map((x) => [x.passage, x.senders])).toEqual([
      ['allowed', ['8.0.0.0/8']],
      ['dropped', ['']],
    ]);
    take(cases[1]!.remedy);
    expect(picture().at(-1)).toBe('+x.. outside');
  });

  it('splits the outside by the ranges and ports of the rules', () => {
    const to = [{ ipBlock: { cidr: '8.0.0.0/8', except: ['8.8.0.0/16'] } }];
    policy('out', {
      podSelector: {},
      policyTypes: ['Egress'],
      egress: [{ to, ports: [{ port: 443 }] }],
    });
    const cases = casesOf('web', 'outside');
    expect(cases.map((x) => [x.egress.because, x.receivers, x.ports.map((p) => p.port)])).toEqual([
      ['rule', ['8.0.0.0/8'], [443]],
      ['port', ['8.0.0.0/8'], [0]],
      ['peer', ['8.8.0.0/16', ''], [443, 0]],
    ]);
  });

  it('lists the cells that differ in a copy, also in a column that is new', () => {
    expect(reachChanges(shop, c)).toEqual([]);
    const podSelector = { matchLabels: { app: 'stock' } };
    policy('stay', { podSelector, policyTypes: ['Egress'] });
    const lines = reachChanges(shop, c).flatMap(({ changes }) =>
      changes.map((x) => `${x.from.name} ${x.to.key} ${x.before?.passage} ${x.after.passage}`),
    );
    expect(lines).toEqual([
      'stock Deployment/bookshop/web open dropped',
      'stock dns open dropped',
      'stock outside open dropped',
    ]);
  });
});
