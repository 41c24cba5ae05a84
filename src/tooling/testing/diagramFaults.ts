import { createInstance } from 'i18next';
import EN from '../../app/views/application/diagram/diagram.en.json' with { type: 'json' };
import KO from '../../app/views/application/diagram/diagram.ko.json' with { type: 'json' };
import CHANGE_EN from '../../app/base/draw/change.en.json' with { type: 'json' };
import CHANGE_KO from '../../app/base/draw/change.ko.json' with { type: 'json' };
import RULES_EN from '../../app/base/draw/rules/ruleMarks.en.json' with { type: 'json' };
import RULES_KO from '../../app/base/draw/rules/ruleMarks.ko.json' with { type: 'json' };
import GATEWAY_EN from '../../app/views/application/gateway/gateway.en.json' with { type: 'json' };
import GATEWAY_KO from '../../app/views/application/gateway/gateway.ko.json' with { type: 'json' };
import { gatewayPicture } from '../../app/views/application/gateway/gatewayPicture.ts';
import type { Setting, Thing } from '../../app/views/application/diagram/layout/Drawing.ts';
import { NO_CHANGES } from '../../app/views/application/diagram/layout/Changes.ts';
import { Reserved } from '../../app/views/application/diagram/layout/Reserved.ts';
import type { Wording } from '../../app/views/application/diagram/useWording.ts';
import { drawFrame } from '../../app/views/application/diagram/layout/frames.ts';
import { nameInKey } from '../../app/views/application/diagram/layout/keys.ts';
import { overlaps, type Rect } from '../../app/base/kit/geometry.ts';
import { segmentsOf } from '../../app/base/kit/polyline.ts';
import type { Placed } from '../../app/views/application/diagram/layout/places.ts';
import type { Sheet } from '../../app/views/application/diagram/layout/Sheet.ts';
import { workloadNamed } from '../../app/base/stores/workloads.ts';
import type { Application } from '../../protocol/application.ts';

/** The room of the diagram at 1440 × 900, at 1366 × 768 with the terminal, at 1280 × 720, and on a phone. */
export const ROOMS = {
  desktop: { width: 845, height: 645, stacked: false },
  low: { width: 770, height: 360, stacked: false },
  small: { width: 685, height: 525, stacked: false },
  phone: { width: 374, height: Infinity, stacked: true },
} as const;

const texts = createInstance();
void texts.init({
  resources: {
    en: { translation: EN, gateway: GATEWAY_EN, change: CHANGE_EN, ruleMarks: RULES_EN },
    ko: { translation: KO, gateway: GATEWAY_KO, change: CHANGE_KO, ruleMarks: RULES_KO },
  },
  initAsync: false,
  keySeparator: false,
  interpolation: { escapeValue: false },
});
texts.services.formatter?.add('grouped', String);

export function wordingIn(language: Setting['language']): Wording {
  const t: Setting['t'] = (key, values) => texts.t(key, { ...values, lng: language });
  return { t, language, chip: workloadNamed, gatewayPicture };
}

/** Draws each Namespace in detail. */
export function drawAll(facts: Application, chosen: Partial<Setting> = {}): Sheet[] {
  const setting: Setting = {
    ...ROOMS.desktop,
    ...wordingIn(chosen.language ?? 'en'),
    calls: facts.calls,
    settled: facts.calls,
    findings: [],
    reached: undefined,
    slots: (w) => w.pods.map((pod) => pod.key),
    earlier: [],
    later: [],
    reserved: new Reserved(),
    changes: NO_CHANGES,
    ...chosen,
  };
  return facts.namespaces.map((ns) => drawFrame(ns, setting));
}

const inset = ({ x, y, w, h }: Rect, by: number): Rect => ({
  x: x + by,
  y: y + by,
  w: w - 2 * by,
  h: h - 2 * by,
});

function contains(outer: Rect, { x, y, w, h }: Rect): boolean {
  return x >= outer.x && y >= outer.y && x + w <= outer.x + outer.w && y + h <= outer.y + outer.h;
}

function collisions({ things, fences, left, width, height, above }: Sheet): string[] {
  const frame = { x: left, y: -above, w: width - left, h: height + above };
  const pairs = things.flatMap((a, i) =>
    things.slice(0, i).flatMap((b) => {
      const belongs = a.within === b.id && contains(b.box, a.box);
      return !belongs && overlaps(a.box, b.box) ? `${a.id} overlaps ${b.id}` : [];
    }),
  );
  const crossed = things.filter(
    (t) => t.shape !== 'gate' && fences.some((f) => overlaps(f, t.box) && !contains(f, t.box)),
  );
  return [
    ...pairs,
    ...crossed.map((t) => `${t.id} overlaps a fence`),
    ...things.filter((t) => !contains(frame, t.box)).map((t) => `${t.id} leaves the frame`),
  ];
}

function isCut({ text, box, look = '', key, shape }: Thing): boolean {
  if (!text) return false;
  const height = look.includes('dense') ? text.lines.length * 13 : text.h;
  const shown = text.lines.flatMap((line) => line.spans.map((s) => s.text)).join('');
  const showsName = key && shape !== 'gauge' && (shape !== 'tile' || look.includes('bare'));
  return text.w > box.w || height > box.h || (!!showsName && !shown.includes(nameInKey(key)));
}

function crossings({ wires, things }: Sheet): string[] {
  return wires.flatMap((wire) => {
    const parts = segmentsOf(wire.points);
    const slanted = parts.some((s) => s.w > 0 && s.h > 0) ? [`${wire.id} is slanted`] : [];
    // A wire may begin a little below the round edge of its pill.
    const passed = things.filter((t) =>
      parts.some((s) => overlaps(s, inset(t.box, t.shape === 'pill' ? 4 : 1))),
    );
    return [...slanted, ...passed.map((t) => `${wire.id} runs through ${t.id}`)];
  });
}

function absent({ ns, things, boxes, vacant }: Sheet): string[] {
  const pods = ns.workloads.flatMap((w) => w.pods);
  const drawn = new Set([...things.map((thing) => thing.key), ...boxes.keys(), ...vacant]);
  const { gateways = [], routes = [], grants = [] } = ns.gatewayApi ?? {};
  const all = [
    ...gateways,
    ...routes,
    ...grants,
    ...ns.entrances,
    ...ns.services,
    ...ns.workloads,
    ...pods,
    ...ns.shelf,
  ];
  return all.filter(({ key }) => !drawn.has(key)).map(({ key }) => `${key} is not drawn`);
}

function repeated({ things, wires, signs }: Sheet): string[] {
  return [things, wires, signs].flatMap((list) => {
    const ids = list.map((item) => item.id);
    return ids.filter((id, i) => ids.indexOf(id) !== i).map((id) => `${id} is drawn twice`);
  });
}

/** Returns the overlaps, cut texts, wires through things and missing objects of a drawing. */
export function diagramFaults(sheet: Sheet): string[] {
  const cut = sheet.things.filter(isCut).map((thing) => `${thing.id} is cut`);
  return [...collisions(sheet), ...cut, ...crossings(sheet), ...absent(sheet), ...repeated(sheet)];
}

/** Returns the objects that two states draw in different places. An outline counts as its object, and a Pod as its slot. */
export function movedBoxes(states: readonly (readonly Placed[])[]): string[] {
  const [before, after] = states.map((frames) => {
    const things = frames.flatMap(({ sheet, top }) =>
      sheet.things.map((thing) => ({ ...thing, top, frame: sheet.ns.name })),
    );
    const boxes = things.filter(({ shape }) => shape !== 'note');
    return new Map(
      boxes.map(({ id, within, shape, box, top, frame }, i) => {
        const slot = boxes.slice(0, i).filter((other) => other.within === within).length;
        const isPod = within !== undefined && id.startsWith('Pod/');
        const name = isPod ? `${within} ${shape} ${slot}` : id;
        return [`${frame}: ${name}`, `${box.x},${box.y + top}`];
      }),
    );
  });
  return [...before!].flatMap(([id, at]) =>
    (after!.get(id) ?? at) === at ? [] : `${id} moves from ${at} to ${after!.get(id)}`,
  );
}
