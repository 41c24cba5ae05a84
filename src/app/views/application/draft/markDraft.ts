import { parseKey } from '../../../../protocol/keys.ts';
import { shortName } from '../../../base/kit/shortName.ts';
import type { Sign, Thing, Wire } from '../diagram/layout/Drawing.ts';
import { keysIn } from '../diagram/layout/keys.ts';
import type { Sheet } from '../diagram/layout/Sheet.ts';
import { kindName } from '../diagram/layout/shelf.ts';
import { rich, span, wrap } from '../diagram/layout/text.ts';

/** The paddings beside the text of an outline. */
const PADDING = 26;
/** The letters of a name that fit the narrowest outline. */
const NAME_LEAST = 10;
const WIRE_ENDS = new Set<Sign['shape']>(['tip', 'plug', 'pin']);

function outlineOf({ setting: { t } }: Sheet, thing: Thing, needs: string): Thing {
  const { id, key = '', shape, box, column, within } = thing;
  const { kind, name } = parseKey(key);
  const says = needs ? t('draft.needs', { field: needs }) : t('ruleMarks:notCreated');
  const label = `${`${kind} ${name}`.trim()}, ${says.replaceAll('`', '')}`;
  const outline = {
    id,
    key,
    box,
    column,
    within,
    label,
    draft: needs ? 'unfinished' : 'refused',
  } as const;
  const why = needs ? rich(says, 'plain') : [span(says, 'strong', 'red')];
  const texts = [
    [span(name && `${name} `, 'name'), span(kindName(kind), name ? 'dim' : 'name')],
    [span(shortName(name || kindName(kind), NAME_LEAST), 'label')],
  ].map((head) => wrap([head, why], box.w - PADDING));
  const text = texts.find(({ h }) => h <= box.h) ?? texts[1]!;
  return { ...outline, shape: 'outline', look: shape === 'pill' ? 'round' : '', text };
}

/** Removes what leads to the running cluster, and the tick of what has not run. */
function drafted({ uid: _, sends: __, action, mark, ...thing }: Thing, isNew: boolean): Thing {
  const isTick = mark === 'ready' || mark === 'completed';
  return {
    ...thing,
    ...(mark && !(isNew && isTick) && { mark }),
    action: action?.do === 'pod' ? undefined : action,
    draft: isNew ? 'new' : 'existing',
  };
}

function replaceAll<T>(list: T[], replace: (item: T) => T | []): void {
  list.splice(0, list.length, ...list.flatMap(replace));
}

/** Dots what Apply would create, and makes outlines of the objects that are unfinished or refused. */
export function markDraft(
  sheet: Sheet,
  created: ReadonlySet<string>,
  outlines: ReadonlyMap<string, string>,
): void {
  const leadsToNew = (id: string): boolean => keysIn(id).some((key) => created.has(key));
  replaceAll(sheet.things, (thing) => {
    const { key = '', within = '' } = thing;
    if (outlines.has(key)) return outlineOf(sheet, thing, outlines.get(key)!);
    return !key && outlines.has(within) ? [] : drafted(thing, created.has(key));
  });
  replaceAll(sheet.wires, (wire): Wire => {
    if (wire.look === 'off' || !leadsToNew(wire.id)) return wire;
    return {
      ...wire,
      tone: wire.tone ?? 'blue',
      look: wire.look === 'solid' ? 'dotted' : wire.look,
    };
  });
  replaceAll(sheet.signs, (sign): Sign =>
    WIRE_ENDS.has(sign.shape) && leadsToNew(sign.id)
      ? { ...sign, tone: sign.tone ?? 'blue' }
      : sign,
  );
}
