import type { AppGateway } from '../../../../protocol/gateways.ts';
import { overlaps } from '../../../base/kit/geometry.ts';
import type { Sheet } from '../diagram/layout/Sheet.ts';
import { span, widthOf, wrap } from '../diagram/layout/text.ts';
import { spoken } from './rowTexts.ts';

const BESIDE_TEXT = 44;
const GAP = 6;

/** Draws the classes of a frame's Gateways above it, since they belong to no Namespace. */
export function drawClasses(sheet: Sheet, gateways: readonly AppGateway[]): void {
  const { t, reached, stacked, width } = sheet.setting;
  const [name] = sheet.things;
  for (const [i, { class: own, key }] of gateways.entries()) {
    const isDrawn = gateways.slice(0, i).some((g) => g.class.key === own.key);
    if (isDrawn || (reached && !own.uid)) continue;
    const gateway = sheet.things.find((thing) => thing.id === key)!.box;
    const state = !own.uid
      ? sheet.absenceOf('GatewayClass')
      : own.isServed || reached
        ? ''
        : t('noController');
    const lines = [
      [span(`${own.name} `, 'label'), span(`GatewayClass${state && ` · ${state}`}`, 'dim')],
    ];
    // The tether passes the name of the Namespace, and on a phone the browser's wire.
    const pin = stacked ? gateway.x + 56 : gateway.x + gateway.w - 16;
    const left = stacked ? pin - 22 : pin - widthOf(...lines[0]!) - BESIDE_TEXT + 22;
    const x = Math.max(left, sheet.left + (stacked ? 56 : 0));
    const text = wrap(lines, width - x - BESIDE_TEXT - 4);
    const h = text.h + 11;
    const box = { x, y: -sheet.above - h + (i === 0 ? 2 : 0), w: text.w + BESIDE_TEXT, h };
    sheet.above = GAP - box.y;
    const look = own.uid ? 'class' : 'class outline';
    const thing = { id: own.key, key: own.key, uid: own.uid, label: spoken(lines) };
    sheet.put({
      ...thing,
      shape: 'item',
      icon: 'class',
      look,
      box,
      text,
      column: sheet.bandColumn,
    });
    const line = { x: pin, y: box.y + h, w: 0, h: gateway.y - box.y - h };
    if (i > 0 || overlaps(line, name!.box)) continue;
    const points = [line.y, gateway.y].map((y) => [pin, y] as const);
    sheet.wires.push({ id: `${key}>${own.key}`, points, look: 'tether' });
  }
}
