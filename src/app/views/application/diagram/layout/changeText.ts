import {
  type Change,
  type Existence,
  spokenChange,
  type ValueChange,
} from '../../../../base/draw/change.ts';
import { shortName } from '../../../../base/kit/shortName.ts';
import { textWidth } from '../../../../base/kit/textWidth.ts';
import type { FieldChange, ObjectChange } from './Changes.ts';
import type { Setting } from './Drawing.ts';
import { type Span, span, widthOf } from './text.ts';

/** A shortened value keeps at least so many letters. */
const VALUE_LEAST = 7;
const VALUE_MOST = 60;
/** The width of a letter of the style `change`, px. */
const LETTER_W = 6;

function ownSide(
  { was, now }: ValueChange,
  { changes: { side } }: Pick<Setting, 'changes'>,
): ValueChange {
  return side === 'both' ? { was, now } : side === 'was' ? { was } : { now };
}

/** Returns the value that a field has in the drawn state. */
export const ownValue = ({ was, now }: FieldChange, { changes }: Setting): string =>
  changes.side === 'was' ? was : now;

/** Returns the mark of changed values. Its text only keeps the room. */
export function valueSpan(values: ValueChange, setting: Setting): Span {
  const change = ownSide(values, setting);
  const shown = [change.was, change.now].filter((value) => value !== undefined);
  const text = shown.map((value) => value || setting.t('change:none')).join(' →  ');
  return { ...span(text, 'change'), change };
}

/** Returns the mark of an object that came or went. */
export function existenceSpan(is: Existence, { t }: Setting): Span {
  const letters = Math.ceil(textWidth(t(`change:${is}`), 12) / LETTER_W);
  return { ...span('_'.repeat(letters), 'change'), change: { is } };
}

const inOneLine = (value: string): string => value.replaceAll(/\s+/g, ' ');

/** Returns the start that two values share, up to a separator: `nginx:` of two tags. */
function sharedStart({ was, now }: FieldChange): string {
  let length = 0;
  while (length < was.length && was[length] === now[length]) length++;
  // The rest of a value must not be empty, which would read as "none".
  const end = Math.max(0, Math.min(length, was.length - 1, now.length - 1));
  return /^.*[:/= ]/.exec(was.slice(0, end))?.[0] ?? '';
}

/** Returns two values without the last words that they share, so that shortening keeps what differs. */
function withoutSharedEnd(was: string, now: string): readonly [string, string] {
  const [a, b] = [was.split(' '), now.split(' ')];
  let shared = 0;
  while (shared < a.length && a.at(-1 - shared) === b.at(-1 - shared)) shared++;
  const own = (words: string[]) => words.slice(0, Math.max(1, words.length - shared)).join(' ');
  return [own(a), own(b)];
}

/** Returns `replicas 1 → 5` in one line if that fits a width, and otherwise in its shortest form. */
export function fieldSpans(
  written: FieldChange,
  width: number,
  setting: Setting,
  wraps = false,
): Span[] {
  const field = { ...written, was: inOneLine(written.was), now: inOneLine(written.now) };
  const start = sharedStart(field);
  const [was, now] = [field.was.slice(start.length), field.now.slice(start.length)];
  const name = span(`${shortName(field.name, 24)} `, 'plain');
  const repository = field.name === 'image' ? start.replace(/.*\//, '') : '';
  const leads = [
    repository ? [span(repository, 'code')] : [name, span(start, 'code')],
    // Two tags tell that they are an image's, and two types that they are a Service's.
    repository || field.path === 'spec.type' ? [] : [name, span(start && '…', 'code')],
  ];
  const lineOf = (lead: Span[], most: number, [from, to] = withoutSharedEnd(was, now)): Span[] => [
    ...lead,
    valueSpan({ was: shortName(from, most), now: shortName(to, most) }, setting),
    ...(from === was && to === now ? [] : [span('…', 'code')]),
  ];
  const whole = lineOf(leads[0]!, VALUE_MOST, [was, now]);
  if (widthOf(...whole) <= width) return whole;
  // Values that move to a line of their own have all of its width.
  const beside = wraps && widthOf(...lineOf(leads[1]!, VALUE_LEAST)) > width ? [] : leads[1]!;
  let most = VALUE_MOST;
  while (most > VALUE_LEAST && widthOf(...lineOf(beside, most)) > width) most--;
  return lineOf(leads[1]!, most);
}

/** Returns what a screen reader says about a changed object. */
export function spokenChanges(
  { is, fields, ready, address }: ObjectChange,
  setting: Pick<Setting, 't' | 'changes'>,
): string {
  const { t } = setting;
  const say = (change: Change): string =>
    spokenChange(change, (key, values) => t(`change:${key}`, values));
  return [
    is && say({ is }),
    ...fields.map((field) => `${field.name} ${say(ownSide(field, setting))}`),
    address && `IP ${say(address)}`,
    ready && `${t('say.readyPods')} ${say(ownSide(ready, setting))}`,
  ]
    .filter(Boolean)
    .join(', ');
}
