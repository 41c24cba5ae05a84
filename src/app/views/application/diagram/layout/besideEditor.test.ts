import { expect, it } from 'vitest';
import type { Application, AppShelfItem } from '../../../../../protocol/application.ts';
import type { Finding } from '../../../../../protocol/problems.ts';
import { diagramFaults, drawAll } from '../../../../../tooling/testing/diagramFaults.ts';
import { randomApplication } from '../../../../../tooling/testing/randomApplication.ts';
import { named, shop, workload } from '../../../../../tooling/testing/shopApplication.ts';
import type { ObjectChange } from './Changes.ts';
import type { Setting, Thing } from './Drawing.ts';
import { heightOf, stack } from './places.ts';
import { LEGIBLE, boxOfFrames } from './scales.ts';

/** The diagram's panel in a writing lesson at 1366 × 641. */
const PANEL = { width: 578, height: 411 };

const item = (kind: string, name: string) => ({
  ...named(kind, name),
  kind,
  keys: [],
  size: '',
  phase: '',
});
const CONFIG = { ...item('ConfigMap', 'web'), keys: ['PODINFO_UI_COLOR', 'PODINFO_UI_MESSAGE'] };
const CLAIM = { ...item('PersistentVolumeClaim', 'cart'), size: '1Gi', phase: 'Bound' };

function shopWith(claim: AppShelfItem): Application {
  const [web, cart] = [workload('web', ['a', 'b', 'c']), workload('cart', ['a'])];
  const secret = web.uses[0]!;
  const [ns] = shop(
    [
      { ...web, uses: [{ ...secret, object: CONFIG.key }, secret] },
      { ...cart, uses: [secret, { ...secret, object: claim.key, how: 'disk', path: '/data' }] },
    ],
    [],
  ).namespaces;
  return { namespaces: [{ ...ns!, shelf: [CONFIG, ...ns!.shelf, claim] }], calls: [] };
}

function draw(facts: Application, chosen: Partial<Setting> = {}) {
  const scale = LEGIBLE.page;
  const room = boxOfFrames(PANEL, scale, 1);
  const frames = stack(drawAll(facts, { ...room, stacked: true, savesHeight: true, ...chosen }));
  const { sheet } = frames[0]!;
  const thing = (key: string): Thing => sheet.things.find(({ id }) => id === key)!;
  return { sheet, thing, zoom: Math.min(scale, PANEL.height / heightOf(frames)) };
}

const changed = (key: string, change: ObjectChange): Thing =>
  draw(shopWith(CLAIM), { changes: { objects: new Map([[key, change]]), side: 'both' } }).thing(
    key,
  );

const textOf = ({ text }: Thing): string =>
  text!.lines.flatMap(({ spans }) => spans.map((span) => span.text)).join('');

it('leaves out a long list of keys before the text shrinks, unless its object has changed', () => {
  const { zoom, thing } = draw(shopWith(CLAIM));
  expect(zoom).toBeGreaterThan(0.87);
  expect(textOf(thing(CONFIG.key))).not.toContain('PODINFO');
  expect(thing(CONFIG.key).label).toContain('PODINFO_UI_COLOR');
  expect(textOf(thing('Secret/shop/keys'))).toContain('TOKEN');
  expect(textOf(changed(CONFIG.key, { is: 'new', fields: [] }))).toContain('PODINFO_UI_COLOR');
  expect(textOf(draw(shopWith(CLAIM), { savesHeight: false }).thing(CONFIG.key))).toContain(
    'PODINFO_UI_COLOR',
  );
});

it('gives up secondary text in Present before its shelf is out of view', () => {
  const room = { width: 850, height: 390, stacked: false, savesHeight: false };
  const { sheet, thing } = draw(shopWith(CLAIM), { ...room, dropsNotes: true });
  expect(draw(shopWith(CLAIM), room).sheet.height).toBeGreaterThan(390);
  expect(sheet.height).toBeLessThanOrEqual(390);
  expect([textOf(thing(CLAIM.key)), thing(CLAIM.key).label]).toEqual([
    'cart',
    'cart, PVC · 1Gi · Bound',
  ]);
  const pending = draw(shopWith({ ...CLAIM, phase: 'Pending' }), { ...room, dropsNotes: true });
  expect(textOf(pending.thing(CLAIM.key))).toContain('Pending');
  for (let seed = 1; seed <= 12; seed++) {
    const facts = randomApplication(seed, [1 + (seed % 3)]);
    expect([seed, ...diagramFaults(draw(facts, { ...room, dropsNotes: true }).sheet)]).toEqual([
      seed,
    ]);
  }
});

it('lists the shelf of a single workload, and then only its names, before any of it is out of view', () => {
  const shelf = ['a', 'b', 'c', 'd'].map((name) => item('ConfigMap', name));
  const web = workload('web', ['a']);
  const uses = shelf.map(({ key }) => ({ ...web.uses[0]!, object: key }));
  const [ns] = shop([{ ...web, uses }], []).namespaces;
  const facts = { namespaces: [{ ...ns!, entrances: [], shelf }], calls: [] };
  for (const height of [460, 400]) {
    const room = { width: 470, height, stacked: false };
    const { sheet, thing } = draw(facts, { ...room, dropsNotes: true });
    expect(draw(facts, room).sheet.height).toBeGreaterThan(height);
    expect(sheet.height).toBeLessThanOrEqual(height);
    expect([textOf(thing(shelf[3]!.key))[0], ...diagramFaults(sheet)]).toEqual(['d']);
  }
});

it('outlines only the label of a selector that the workload lacks', () => {
  const web = { ...workload('web'), labels: ['app=web', 'tier=front'] };
  const [ns] = shop([web], []).namespaces;
  const service = {
    ...ns!.services[0]!,
    selector: ['app=wbe', 'tier=front'],
    workloads: [],
    endpoints: [],
  };
  const finding: Partial<Finding> = {
    at: service.key,
    other: web.key,
    selector: {},
    field: [],
    pods: [],
    tone: 'red',
    says: { en: '', ko: '' },
  };
  const facts = { namespaces: [{ ...ns!, services: [service] }], calls: [] };
  const { text } = draw(facts, { findings: [finding as Finding] }).thing(`${service.key}#selector`);
  const tags = text!.lines.flatMap(({ spans }) => spans.filter(({ part }) => part));
  expect(tags.map(({ tone }) => tone)).toEqual(['red', undefined]);
});

it('saves height without an overlap or a missing object', () => {
  for (let seed = 1; seed <= 12; seed++)
    expect(diagramFaults(draw(randomApplication(seed, [1 + (seed % 3)])).sheet)).toEqual([]);
});

it('outlines a Pod whose changed field would cover its name', () => {
  const fields = [{ path: 'spec.nodeName', name: 'nodeName', was: '', now: 'worker-2' }];
  const { tag, look, description } = changed('Pod/shop/cart-a', { fields });
  expect(tag).toBeUndefined();
  expect(look).toContain('changed');
  expect(description).toContain('worker-2');
});

it('keeps tags off the label of a tether and off the count of a card', () => {
  const claim = changed(CLAIM.key, { is: 'replaced', fields: [] });
  expect(claim.sizes!['tag-top']).toBeGreaterThan((claim.box.h + claim.text!.h) / 2);
  const card = changed('Deployment/shop/cart', { fields: [], ready: { was: '0', now: '1' } });
  expect(card.sizes!['tag-top']! + card.tag!.h).toBeLessThan(5);
});

it('keeps the tag of a new autoscaler off the Pod above it', () => {
  const numbers = { min: 2, max: 5, metric: 'CPU', current: '11%', target: '50%', ratio: 0.02 };
  const gauge = { ...named('HorizontalPodAutoscaler', 'web'), ...numbers };
  const objects = new Map<string, ObjectChange>([[gauge.key, { is: 'new', fields: [] }]]);
  const facts = shop([{ ...workload('web'), gauge }, workload('cart')], []);
  const { sizes } = draw(facts, { changes: { objects, side: 'both' } }).thing(gauge.key);
  expect(sizes!['tag-top']).toBeGreaterThan(0);
});

it('says Terminating of a deleted claim, as kubectl does', () => {
  const claim = draw(shopWith({ ...CLAIM, isTerminating: true })).thing(CLAIM.key);
  expect(textOf(claim)).toMatch(/1Gi ·\s?Terminating$/);
});
