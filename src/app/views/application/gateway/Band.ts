import type { AppShelfItem } from '../../../../protocol/application.ts';
import type {
  AppBackend,
  AppGateway,
  AppGatewayApi,
  AppHttpRoute,
  AppRule,
} from '../../../../protocol/gateways.ts';
import { rowKey } from '../../../../protocol/gateways.ts';
import { parseKey } from '../../../../protocol/keys.ts';
import type { Point, Rect } from '../../../base/kit/geometry.ts';
import type { Thing } from '../diagram/layout/Drawing.ts';
import { BESIDE_TEXT, DISC_X } from '../diagram/layout/entrances.ts';
import { nameInKey } from '../diagram/layout/keys.ts';
import type { Port } from '../diagram/layout/router.ts';
import { type Sheet, toneOf, verticalPort } from '../diagram/layout/Sheet.ts';
import { span, type Text, type Tone, wrap } from '../diagram/layout/text.ts';
import type { Lines } from './rowTexts.ts';
import {
  backendLine,
  gatewayLines,
  grantLines,
  listenerLines,
  percentText,
  routeLines,
  ruleLines,
  spoken,
  spokenParents,
} from './rowTexts.ts';

const TOP = 40;
const HEAD_H = 52;
/** The paddings of a row, and what the number of a rule and a percentage take of its width. */
const ROW = { x: 10, y: 7, number: 46, percent: 48 };
const BACKEND_H = 22;
/** The width of the wire of a weight near 0, and what 100 % add to it. */
const WIRE = { least: 1.5, more: 8 };
const ITEM = { indent: 26, besideText: 44 };

/** The column of a frame's Gateways and routes. Wires from listeners run at its left, and those of rules at its right. */
interface BandPlace {
  readonly x: number;
  readonly w: number;
  /** The Services are at its right, not below it. */
  readonly isBeside: boolean;
  readonly shelf: readonly AppShelfItem[];
  /** The Secrets that are drawn here, and not on the shelf. */
  readonly secrets: ReadonlySet<string>;
  /** The keys of the rules' Services, from the top down. */
  readonly services: readonly string[];
}

/** Joins the backends of a rule that have the same Service, and puts them in the order of `services`, so that their wires do not cross. */
function backendsOf({ backends }: AppRule, services: readonly string[]): readonly AppBackend[] {
  const all = new Map<string, AppBackend>();
  for (const b of backends) {
    const percent = Math.round(10 * (b.percent + (all.get(b.service)?.percent ?? 0))) / 10;
    all.set(b.service, { ...b, percent });
  }
  return services.flatMap((key) => all.get(key) ?? []);
}

/** Draws Gateways, routes and grants one below the other. */
export class Band {
  readonly #sheet: Sheet;
  readonly #place: BandPlace;
  #y = TOP;

  constructor(sheet: Sheet, place: BandPlace) {
    this.#sheet = sheet;
    this.#place = place;
  }

  /** Returns the lower edge. `omitted` is the number of routes that are left out. */
  draw({ gateways, routes, grants }: AppGatewayApi, omitted: number): number {
    const { setting } = this.#sheet;
    for (const gateway of gateways) this.#gateway(gateway);
    for (const route of routes) this.#route(route);
    for (const grant of grants) {
      const { key, uid } = grant;
      this.#item({ id: key, key, uid, icon: 'grant' }, grantLines(setting, grant), 0);
      this.#gap();
    }
    if (omitted > 0) {
      const lines = [[span(setting.t('gateway:more', { count: omitted }), 'dim')]];
      this.#item({ id: 'routes#more', icon: 'route', look: 'class outline' }, lines, 0);
      this.#gap();
    }
    return this.#y;
  }

  #gap(): void {
    this.#y = this.#place.isBeside ? this.#y + 18 : this.#sheet.gap(this.#y, 3);
  }

  /** `turn` gives the wires of different listeners different lanes. */
  #left(y: number, turn = 0): Port {
    const { x } = this.#place;
    const lanes = this.#sheet.setting.stacked ? [x - 11, x - 15] : [x - 20, x - 27, x - 13];
    const stub: Point[] = [
      [x, y],
      [x - 4, y],
    ];
    return { stub, lanes: lanes.map((_, i) => lanes[(i + turn) % lanes.length]!) };
  }

  #right(y: number): Port {
    const right = this.#place.x + this.#place.w;
    // The last lane passes an Ingress below that is wider than the band.
    const outer = this.#sheet.setting.width - 9 - right;
    const lanes = this.#place.isBeside ? [72, 60, 84] : [9, 19, outer];
    const stub: Point[] = [
      [right, y],
      [right + 2, y],
    ];
    return { stub, lanes: lanes.map((dx) => right + dx) };
  }

  #toneAt(object: string, list: string, i: number): Tone | undefined {
    return toneOf(
      this.#sheet.findingsAt(object).filter((f) => f.field[1] === list && f.field[2] === i),
    );
  }

  /** Draws the head of a Gateway or a route, and then its rows. */
  #table(own: Partial<Thing> & { key: string }, lines: Lines, drawRows: () => void): Rect {
    const sheet = this.#sheet;
    const { x, w } = this.#place;
    const [y, at] = [this.#y, sheet.things.length];
    const text = wrap(lines, w - BESIDE_TEXT + 4);
    this.#y += Math.max(HEAD_H, text.h + 17);
    drawRows();
    const box = { x, y, w, h: this.#y - y + 2 };
    const tone = toneOf(sheet.findingsAt(own.key));
    const column = sheet.bandColumn;
    const sizes = { head: HEAD_H };
    sheet.put({ id: own.key, shape: 'table', box, text, tone, column, sends: true, sizes, ...own });
    sheet.things.splice(at, 0, sheet.things.pop()!);
    sheet.blocks.push(box);
    sheet.ins.set(own.key, this.#left(y + HEAD_H / 2));
    this.#y = y + box.h;
    return box;
  }

  #row(id: string, within: string, text: Text, more: Partial<Thing>): Rect {
    const { x, w } = this.#place;
    const box = { x: x + 2, y: this.#y, w: w - 4, h: text.h + 2 * ROW.y + 1 };
    const column = this.#sheet.bandColumn;
    const sizes = { 'row-x': ROW.x, 'row-y': ROW.y };
    this.#sheet.put({ id, within, shape: 'row', level: 3, box, text, column, sizes, ...more });
    this.#sheet.boxes.set(id, box);
    this.#y += box.h;
    return box;
  }

  #item(own: Partial<Thing> & { id: string }, lines: Lines, indent: number): Rect {
    const [x, w] = [this.#place.x + indent, this.#place.w - indent];
    const text = wrap(lines, w - ITEM.besideText);
    const box = { x, y: this.#y, w, h: text.h + 12 };
    const rest = { label: spoken(lines), column: this.#sheet.bandColumn, look: 'class' };
    this.#sheet.put({ shape: 'item', box, text, ...rest, ...own });
    this.#sheet.blocks.push(box);
    this.#y += box.h;
    return box;
  }

  #gateway(g: AppGateway): void {
    const sheet = this.#sheet;
    const { setting } = sheet;
    const { key, uid } = g;
    const lines = gatewayLines(setting, g);
    const label = `${spoken(lines)}, GatewayClass ${g.class.name}`;
    const look = g.failure ? 'off' : '';
    const box = this.#table({ key, uid, icon: 'gateway', label, look }, lines, () => {
      for (const [i, l] of g.listeners.entries()) {
        const own = listenerLines(setting, l);
        const text = wrap(own, this.#place.w - 2 * ROW.x - 4);
        const said = `${setting.t('gateway:listener')} ${spoken(own)}`;
        const tone = this.#toneAt(key, 'listeners', i);
        const row = this.#row(l.key, key, text, { uid, label: said, tone });
        sheet.outs.set(l.key, this.#left(row.y + ROW.y + 9, i));
      }
    });
    if (setting.stacked) sheet.tops.set(key, verticalPort([box.x + DISC_X, box.y], box.y - 4, []));
    for (const proxy of g.proxy) sheet.boxes.set(proxy, box);
    sheet.entries.push({ key, works: !!setting.reached || g.address !== '' });
    for (const secret of new Set(g.listeners.flatMap((l) => l.secrets)))
      this.#secret(g, secret, box);
    this.#gap();
  }

  /** Draws the Secret of a certificate below its Gateway, with a tether. */
  #secret(g: AppGateway, key: string, above: Rect): void {
    const sheet = this.#sheet;
    const { t } = sheet.setting;
    const { namespace, name } = parseKey(key);
    const isForeign = namespace !== sheet.ns.name;
    const uid = this.#place.shelf.find((item) => item.key === key)?.uid;
    const listeners = g.listeners
      .flatMap((l) => (l.secrets.includes(key) ? l.name : []))
      .join(', ');
    const absence = uid ? '' : this.#sheet.absenceOf('Secret');
    const where = isForeign ? t('inNamespace', { namespace }) : absence;
    const lines = [
      [span(`${name} `, 'label'), span(`Secret${where && ` · ${where}`}`, 'dim')],
      [span(t('gateway:certificateOf', { listeners }), 'dim')],
    ];
    const isFirst =
      this.#place.secrets.has(key) && !sheet.things.some((thing) => thing.key === key);
    const id = isFirst ? key : `${key}#${g.key}`;
    const tone = toneOf(sheet.findingsAt(g.key).filter((f) => f.other === key));
    const action = isForeign ? ({ do: 'go', target: key } as const) : undefined;
    const look = uid ? 'class' : 'class outline';
    this.#y += 8;
    const own = { id, uid, icon: 'Secret', look, tone, action, ...(isFirst && { key }) } as const;
    const box = this.#item(own, lines, ITEM.indent);
    const [x, y] = [above.x + ITEM.indent / 2, box.y + 20];
    const points: Point[] = [
      [x, above.y + above.h],
      [x, y],
      [box.x, y],
    ];
    sheet.wires.push({ id, points, look: 'tether', tone });
  }

  #route(route: AppHttpRoute): void {
    const sheet = this.#sheet;
    const { setting } = sheet;
    const { key, uid, parents } = route;
    const works = !!setting.reached || parents.some((p) => !p.failure);
    const lines = routeLines(setting, route);
    const label = [spoken(lines), ...spokenParents(setting, route)].join(', ');
    this.#table({ key, uid, icon: 'route', label, look: works ? '' : 'off' }, lines, () => {
      for (const rule of route.rules) this.#rule(route, rule, works);
    });
    const froms = new Set<string>();
    for (const { gateway, listeners, failure } of parents) {
      const tone = toneOf(sheet.findingsAt(key).filter((f) => f.other === gateway));
      const isCut = failure !== '' && failure !== 'NoController';
      for (const from of listeners[0]
        ? listeners.map((name) => rowKey(gateway, name))
        : [gateway]) {
        if (failure === 'NoGateway' || froms.has(from)) continue;
        froms.add(from);
        const look = failure ? 'off' : 'solid';
        sheet.routed.push({ from, to: key, look, tone: failure ? tone : undefined, isCut });
      }
    }
    this.#gap();
  }

  #rule(route: AppHttpRoute, rule: AppRule, works: boolean): void {
    const sheet = this.#sheet;
    const { setting } = sheet;
    const { isBeside, x, w } = this.#place;
    const backends = backendsOf(rule, this.#place.services);
    const isSplit = backends.length > 1 && !setting.reached;
    const room = w - 2 * ROW.x - 4;
    const lines = ruleLines(setting, rule);
    const head = wrap(lines, room - ROW.number);
    const narrow = room - (isSplit && !isBeside ? ROW.percent : setting.reached ? ROW.number : 0);
    const targets = backends.map((b) => {
      const own = wrap([backendLine(rule.key, b)], narrow).lines;
      return isSplit && own.length === 1 ? [{ ...own[0]!, h: BACKEND_H }] : own;
    });
    const all = [...head.lines, ...targets.flat()];
    const text = {
      lines: all,
      w: room,
      h: Math.max(
        16,
        all.reduce((h, line) => h + line.h, 0),
      ),
    };
    const shares = backends.map((b) =>
      setting.t('gateway:say.to', {
        name: nameInKey(b.service),
        share: isSplit ? percentText(b.percent) : '',
      }),
    );
    const name = [span(setting.t('gateway:rule', { n: rule.number }), 'dim')];
    const row = this.#row(rule.key, route.key, text, {
      uid: route.uid,
      label: spoken([name, ...lines, ...shares.map((s) => [span(s, 'dim')])]),
      aside: wrap([name], ROW.number),
      tone: this.#toneAt(route.key, 'rules', rule.number - 1),
    });
    let top = row.y + ROW.y + 1 + head.h;
    sheet.outs.set(rule.key, this.#right(top + 8));
    for (const [i, { service: to, percent, failure }] of backends.entries()) {
      const y = top + Math.round(targets[i]![0]!.h / 2);
      top += targets[i]!.reduce((h, line) => h + line.h, 0);
      const look = works && !failure && percent > 0 ? 'solid' : 'off';
      const tone = toneOf(sheet.findingsAt(route.key).filter((f) => f.other === to));
      const width = isSplit &&
        look === 'solid' && { width: WIRE.least + (WIRE.more * percent) / 100 };
      const isCut = failure === 'RefNotPermitted';
      const start = this.#right(y);
      sheet.routed.push({ from: rule.key, to, look, tone, start, isCut, ...width });
      const at: Point = [x + w + (isBeside ? 28 : -28), y];
      if (isSplit)
        sheet.signs.push({
          id: `${rule.key}>${to}#share`,
          shape: 'share',
          at,
          text: percentText(percent),
        });
    }
  }
}
