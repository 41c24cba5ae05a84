import type { AppNamespace } from '../../../../../protocol/application.ts';
import { existenceSpan } from './changeText.ts';
import type { Setting } from './Drawing.ts';
import { namespaceKey } from './keys.ts';
import { FRAME_TOP, type Sheet } from './Sheet.ts';
import { span, widthOf, wrap } from './text.ts';

const NAME_H = 24;
const PADDING = 40;
/** What a name leaves to a rule on the same edge, if it can. */
const RULE_W = 200;
/** The height of a frame that has nothing in it. */
const EMPTY_H = 110;

function totalsOf({ totals }: AppNamespace, { t }: Setting): string {
  const pods = totals.ready === totals.pods ? 'pods.ready' : 'pods.some';
  return `${t('workloads', { count: totals.workloads })} · ${t(pods, { count: totals.pods, ready: totals.ready })}`;
}

/** Draws the name on a frame's edge. */
export function drawName(sheet: Sheet): void {
  const { ns, setting } = sheet;
  const { stacked } = setting;
  const mark = sheet.isDeleted ? [existenceSpan('deleted', setting)] : [];
  const room = setting.width - sheet.left - (stacked ? 72 : 28) - PADDING;
  const name = span(mark[0] ? `${ns.name}  ` : ns.name, 'name');
  const choices = [
    [span('Namespace  ', 'dim'), name, ...mark],
    [name, ...mark],
    [span(ns.name, 'strong'), ...mark],
  ];
  const free = room - (setting.ruleRoom?.framed.includes(ns.name) ? RULE_W : 0);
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
    action: { do: 'fold', target: ns.name },
    label: `Namespace ${ns.name}, ${totalsOf(ns, setting)}`,
    level: 1,
    column: 0,
    box,
    text,
  });
  sheet.blocks.push(box);
}

/** Says that a frame has nothing in it. */
export function drawEmptiness(sheet: Sheet): void {
  const text = wrap([[span(sheet.setting.t('nothing'), 'dim')]], sheet.width);
  const x = (sheet.left + sheet.width - text.w) / 2;
  const box = { x, y: (FRAME_TOP + EMPTY_H - text.h) / 2, w: text.w, h: text.h };
  sheet.put({ id: `${sheet.ns.name}#empty`, shape: 'note', box, text, column: 0 });
  sheet.height = Math.max(sheet.height, EMPTY_H);
}
