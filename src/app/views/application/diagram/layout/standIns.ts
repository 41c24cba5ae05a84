import { parseKey } from '../../../../../protocol/keys.ts';
import { leftPort, rightPort, SMALL_H, type Column, type Sheet } from './Sheet.ts';
import { drawLooseEnd, looseCalls } from './looseEnds.ts';
import { span, wrap } from './text.ts';

const BESIDE_TEXT = 46;
const WIDTH_MAX = 190;

/** Draws a caller or a Service that has its place elsewhere, and returns its lower edge. */
export function drawStandIn(sheet: Sheet, key: string, column: Column, y: number): number {
  const loose = looseCalls(sheet.setting, sheet.ns.name).find((call) => call.service === key);
  if (loose) return drawLooseEnd(sheet, loose, { column, y });
  const { t, chip } = sheet.setting;
  const { kind, namespace, name } = parseKey(key);
  const isForeign = namespace !== sheet.ns.name;
  const where = isForeign ? t('inNamespace', { namespace }) : kind;
  const w = Math.min(column.w, WIDTH_MAX);
  const isMissing = sheet.routed.some((wire) => wire.to === key && wire.isMissing);
  const notes = isMissing ? [where, t('missing')] : [where];
  const lines = [[span(name, 'label')], ...notes.map((note) => [span(note, 'dim')])];
  const text = wrap(lines, w - BESIDE_TEXT);
  const box = { x: column.x, y, w, h: Math.max(SMALL_H, text.h + 12) };
  sheet.put({
    id: `${key}#standIn`,
    shape: 'item',
    look: isMissing ? 'stand-in outline' : 'stand-in',
    ...(kind === 'Service' ? { icon: 'service' } : { chip: chip(namespace, name) }),
    action: { do: 'go', target: key },
    label: isForeign ? `${kind} ${name}, ${notes.join(', ')}` : `${kind} ${name}`,
    column: column.index,
    box,
    text,
  });
  if (!isForeign) sheet.boxes.set(key, box);
  if (kind === 'Service') sheet.ins.set(key, leftPort(column, box.x, y + SMALL_H / 2));
  else sheet.outs.set(key, rightPort(column, box.x + w, y + SMALL_H / 2));
  return y + box.h;
}
