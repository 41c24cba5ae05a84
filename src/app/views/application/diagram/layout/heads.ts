import type { AppNamespace } from '../../../../../protocol/application.ts';
import { existenceSpan } from './changeText.ts';
import type { Setting } from './Drawing.ts';
import { namespaceKey } from './keys.ts';
import { FRAME_TOP, Sheet } from './Sheet.ts';
import { span, widthOf, wrap } from './text.ts';

const NAME_H = 24;
const PADDING = 40;
/** What a name leaves to a rule on the same edge, if it can. */
const RULE_W = 200;
/** What the chevron, the mark and the paddings take of a folded row. */
const BESIDE_ROW = 90;
/** The height of a frame that has nothing in it. */
const EMPTY_H = 110;

function totalsOf({ totals }: AppNamespace, { t }: Setting): string {
  const pods = totals.ready === totals.pods ? 'pods.ready' : 'pods.some';
  return `${t('workloads', { count: totals.workloads })} · ${t(pods, { count: totals.pods, ready: totals.ready })}`;
}

/** Draws the name on a frame's edge. While one card is opened, it leads back to all. */
export function drawName(sheet: Sheet, isOpened: boolean): void {
  const { ns, setting } = sheet;
  const { t, stacked } = setting;
  const count = t('workloads', { count: ns.totals.workloads });
  const mark = sheet.isDeleted ? [existenceSpan('deleted', setting)] : [];
  const more = isOpened
    ? span(t('showAll'), 'link')
    : (mark[0] ?? span(sheet.form === 'small' ? count : '', 'dim'));
  const room = setting.width - sheet.left - (stacked ? 72 : 28) - PADDING;
  const name = span(more.text ? `${ns.name}  ` : ns.name, 'name');
  const choices = [
    [span('Namespace  ', 'dim'), name, more],
    [name, more],
    [span(ns.name, 'strong'), ...mark],
  ];
  const free = room - (setting.ruleRoom?.framed.includes(ns.name) && !isOpened ? RULE_W : 0);
  const text = wrap([choices.find((spans) => widthOf(...spans) <= free) ?? choices[2]!], room);
  const [w, h] = [text.w + PADDING, Math.max(NAME_H, text.h + 2)];
  const x = stacked ? setting.width - 12 - w : sheet.left + 16;
  const box = { x, y: Math.max(0, FRAME_TOP - h / 2), w, h };
  const key = namespaceKey(ns.name);
  sheet.things.unshift({
    id: key,
    key,
    shape: 'namespace',
    icon: 'fold',
    look: isOpened ? 'back' : '',
    action: { do: 'fold', target: ns.name },
    label: `Namespace ${ns.name}, ${isOpened ? t('showAll') : totalsOf(ns, setting)}`,
    level: 1,
    column: 0,
    box,
    text,
  });
  sheet.blocks.push(box);
}

/** Draws a Namespace as one row: its name, the first of its workloads, and its totals. */
export function drawFolded(ns: AppNamespace, setting: Setting): Sheet {
  const sheet = new Sheet(ns, setting, 'folded');
  const w = setting.width - sheet.left;
  const totals = span(totalsOf(ns, setting), 'plain');
  const head = [span('Namespace  ', 'dim'), span(`${ns.name}    `, 'name')];
  const room = w - BESIDE_ROW - widthOf(totals, ...head);
  const listed = (n: number) =>
    span(ns.names.slice(0, n).join(' · ') + (n < ns.totals.workloads && n > 0 ? ' …' : ''), 'dim');
  let count = ns.names.length;
  while (count > 0 && widthOf(listed(count)) > room) count--;
  const text = wrap(room < 0 ? [head, [totals]] : [[...head, listed(count)]], w - BESIDE_ROW);
  const aside = wrap(room < 0 ? [] : [[totals]], w);
  const box = { x: sheet.left, y: FRAME_TOP - 4, w, h: Math.max(44, text.h + 14) };
  const key = namespaceKey(ns.name);
  sheet.put({
    id: key,
    key,
    shape: 'folded',
    icon: 'fold',
    mark: ns.totals.ready === ns.totals.pods ? 'ready' : 'notready',
    label: `Namespace ${ns.name}, ${totals.text}`,
    level: 1,
    column: 0,
    box,
    text,
    aside,
  });
  sheet.height = box.y + box.h;
  return sheet;
}

/** Says that an open frame has nothing in it. */
export function drawEmptiness(sheet: Sheet): void {
  const text = wrap([[span(sheet.setting.t('nothing'), 'dim')]], sheet.width);
  const x = (sheet.left + sheet.width - text.w) / 2;
  const box = { x, y: (FRAME_TOP + EMPTY_H - text.h) / 2, w: text.w, h: text.h };
  sheet.put({ id: `${sheet.ns.name}#empty`, shape: 'note', box, text, column: 0 });
  sheet.height = Math.max(sheet.height, EMPTY_H);
}
