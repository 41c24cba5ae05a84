import type { AppGate, AppPeer, AppWorkload } from '../../../../../protocol/application.ts';
import { parseKey } from '../../../../../protocol/keys.ts';
import type { Point } from '../../../../base/kit/geometry.ts';
import { gateKey } from '../../Places.ts';
import type { Card } from './cards.ts';
import { dropsAll } from './drops.ts';
import { DISC_X } from './entrances.ts';
import type { Trunk } from './pills.ts';
import { type Column, type Sheet, toneOf } from './Sheet.ts';
import { type Span, span, type Text, type Tone, wrap } from './text.ts';

/** The width of a gate that one wire passes. */
const GATE = 26;
/** What the paddings add to the height of a label's text, and the room below the label. */
const PLATE = { padding: 7, gap: 4 };

type Direction = 'ingress' | 'egress';

/** The room between a card and its fence. */
export const FENCE_GAP = 11;
const PEERS_MAX = 2;
const PADDING = 12;

/** The label of a gate. */
interface Plate {
  readonly direction: Direction;
  readonly gate: AppGate;
  readonly text: Text;
  readonly tone: Tone | undefined;
}

function peerSpans(sheet: Sheet, peer: AppPeer): Span[] {
  const { workloads, text, unmatched } = peer;
  if (unmatched) return [span(`${text} `, 'code'), span(`${sheet.setting.t('unmatched')} `, 'dim')];
  if (workloads.length === 0 || workloads.length > PEERS_MAX) return [span(`${text} `, 'code')];
  return workloads.flatMap((key) => {
    const { kind, namespace, name } = parseKey(key);
    if (kind === 'Gateway') return [span(`Gateway ${name} `, 'label')];
    const { letter, hue } = sheet.setting.chip(namespace, name);
    return [{ ...span(letter, 'chip'), hue }, span(`${name} `, 'label')];
  });
}

function ruleSpans(sheet: Sheet, { rules }: AppGate, direction: Direction): Span[] {
  const { t } = sheet.setting;
  const [rule] = rules;
  if (!rule) return [span(t(`${direction}.none`), 'plain')];
  if (rules.length > 1) return [span(t(`${direction}.rules`, { n: rules.length }), 'plain')];
  const ports = span(rule.ports.map((port) => `:${port}`).join(' '), 'code');
  if (rule.peers.length === 0) return [span(`${t(`${direction}.all`)} `, 'plain'), ports];
  const peers = rule.peers.flatMap((peer) => peerSpans(sheet, peer));
  return [span(`${t(`${direction}.only`)} `, 'plain'), ...peers, ports];
}

/** Returns the tone of a gate that drops what the application needs. */
function gateTone(sheet: Sheet, w: AppWorkload, direction: Direction): Tone | undefined {
  const blocked = sheet.findingsAt(w.key).filter((f) => {
    const isEgress = f.field.includes('egress') || f.other.startsWith('Service/');

    const isOwn = w[direction]?.policies.some((policy) => policy.key === f.object);
    return isOwn && isEgress === (direction === 'egress');
  });
  return toneOf(blocked);
}

/** Returns the labels of a workload's gates, for a fence in which they may be `width` wide. */
export function platesOf(sheet: Sheet, w: AppWorkload, width: number): Plate[] {
  return (['ingress', 'egress'] as const).flatMap((direction) => {
    const gate = w[direction];
    if (!gate) return [];
    const tone = gateTone(sheet, w, direction);
    const names = span(`${gate.policies.map((policy) => policy.name).join(', ')} `, 'label', tone);
    const head = [names, span('NetworkPolicy', 'dim')];
    const text = wrap([head, ruleSpans(sheet, gate, direction)], width - PADDING);
    return [{ direction, gate, text, tone }];
  });
}

/** Returns the height that the labels take above their card. */
export function platesHeight(plates: readonly Plate[]): number {
  return plates.reduce(
    (sum, plate) => sum + plate.text.h + PLATE.padding + PLATE.gap,
    plates.length > 0 ? 5 : 0,
  );
}

/** Returns the x of the labels: right of the gate that the trunks pass. */
export function plateX(column: Column, trunks: readonly Trunk[]): number {
  return Math.max(column.x + DISC_X, ...trunks.map((trunk) => trunk.x)) + 18;
}

function drawGate(
  sheet: Sheet,
  id: string,
  at: Point,
  gate: { size: number; turn: number; tone: Tone | undefined; isShut: boolean },
) {
  const { isShut, ...posts } = gate;
  sheet.signs.push({ id, shape: 'gate', at, ...posts });
  if (isShut) sheet.signs.push({ id: `${id}#shut`, shape: 'cross', at, tone: gate.tone });
  sheet.boxes.set(id, { x: at[0] - GATE / 2, y: at[1] - GATE / 2, w: GATE, h: GATE });
}

/** Draws the fence around a card, with its labels from `top` on. */
export function drawFence(
  sheet: Sheet,
  card: Card,
  plates: readonly Plate[],
  { column, trunks, top }: { column: Column; trunks: readonly Trunk[]; top: number },
): void {
  if (plates.length === 0) return;
  const { key } = card.workload;
  const edge = top + 20;
  const x = plateX(column, trunks);
  const left = Math.min(column.x + DISC_X, ...trunks.map((trunk) => trunk.x)) - GATE / 2;
  const bottom = card.box.y + card.box.h + FENCE_GAP;
  sheet.fences.push({ x: column.x, y: edge, w: column.w, h: bottom - edge });
  let y = top;
  for (const { direction, gate, text, tone } of plates) {
    const id = gateKey(key, direction);
    const words = text.lines.map((l) =>
      l.spans.map((s) => (s.style === 'chip' ? '' : s.text)).join(''),
    );
    const box = { x, y, w: text.w + PADDING, h: text.h + PLATE.padding };
    const policy = { key: gate.policies[0]?.key ?? id, uid: gate.policies[0]?.uid };
    const label = words.join(' ');
    sheet.put({
      id: `${id}#plate`,
      shape: 'gate',
      box,
      text,
      tone,
      label,
      column: column.index,
      ...policy,
    });
    y += box.h + PLATE.gap;
    const size = direction === 'ingress' ? x - 5 - left : GATE;
    const look = { size, tone, isShut: tone !== undefined || dropsAll(sheet, key, direction) };
    if (direction === 'ingress') drawGate(sheet, id, [left + size / 2, edge], { ...look, turn: 0 });
    else drawGate(sheet, id, [column.x + column.w, card.first], { ...look, turn: 90 });
  }
}
