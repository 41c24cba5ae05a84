import type { Field, Struct } from '../../../engine/api/fields/Field.ts';
import type { TextError } from '../../../help/errors/manifestAdvice.ts';
import { resolvesToText } from '../../../engine/go/yaml/yamlScalar.ts';
import { ANY } from './intendedKind.ts';
import type { Block, Layout, Style } from './Layout.ts';
import { COSTS, mixed, shiftOf } from './Layout.ts';
import type { Level } from './missingLevels.ts';
import { missingLevels } from './missingLevels.ts';
import type { Entry, LineReading } from './readEntries.ts';
import { LITERAL } from './readEntries.ts';
import { similarFields } from './similarNames.ts';

/** A line on its way into a block. */
interface Step {
  readonly block: Block;
  readonly cost: number;
  readonly changes: readonly TextError[];
  readonly lead?: string;
  readonly added?: readonly string[];
}

/** The maps whose key people leave out. Any other would take every unknown field. */
const OMITTED_MAPS = ['matchLabels', 'labels', 'annotations', 'limits', 'requests'];

/** Stands for a field that does not exist, or that is not written in its shape. */
const UNKNOWN: Field = { type: 'any' };

/** These repairs are right even if the key is unknown. */
const SAFE = new Set<TextError['code']>(['spaceAfterColon', 'spaceAfterDash', 'close', 'quote']);

/** After these repairs, one space follows the hyphen. */
const OF_DASH = new Set<TextError['code'] | undefined>(['spaceAfterDash', 'twoDashes']);

/** Each line copies the keys of its block. No struct has this many, and the parser finds other repeats. */
const KEYS_MAX = 64;

const spaces = (count: number): string => ' '.repeat(count);
const isMapping = ({ type }: Field): boolean => type === 'struct' || type === 'map';

function inside(outer: Block, field: Field, column: number, target: number): Block {
  const owner = outer.keys.at(-1) ?? '';
  const isUnknown = field === UNKNOWN || outer.isUnknown;
  return {
    field,
    isList: field.type === 'list',
    column,
    target,
    owner,
    keys: [],
    size: 0,
    isUnknown,
    outer,
  };
}

const withKey = (block: Block, key: string): Block => ({
  ...block,
  keys: [...block.keys.slice(1 - KEYS_MAX), key],
  size: block.size + 1,
});

const requiredNames = new WeakMap<Struct, readonly string[]>();

/** Returns the cost of the fields that a block lacks at its end. */
export function closingCost({ field, keys }: Block): number {
  const struct = field.struct?.();
  if (!struct) return 0;
  const { fields } = struct;
  if (!requiredNames.has(struct))
    requiredNames.set(
      struct,
      Object.keys(fields).filter((name) => fields[name]!.required),
    );
  return (
    requiredNames.get(struct)!.filter((name) => !keys.includes(name)).length * COSTS.requiredField
  );
}

function hasShape(field: Field, value: string): boolean {
  if (field.type === 'any' || /^(?:$|\*|null$|~$)/.test(value)) return true;
  return (
    value.startsWith('[') === (field.type === 'list') && value.startsWith('{') === isMapping(field)
  );
}

const rarity = ({ field }: Block, name: string): number =>
  name === 'resources' && field.struct?.().go === 'v1.PodSpec' ? COSTS.podResources : 0;

const isSafe = ({ changes }: Step): boolean => changes.every(({ code }) => SAFE.has(code));

/** Returns how unlikely it is that a line was meant as a further key of a map, which takes any. */
function intoMapCost({ field, keys, outer }: Block, key: string, entry: Entry): number {
  if (field.type !== 'map') return 0;
  const struct = outer?.field.struct?.();
  if (keys.length === 0) {
    // A field in its right column has been typed above the map's lines. Labels are often called `name`.
    const isInPlace = entry.hasBlock && entry.indent === outer?.column && key !== 'name';
    return isInPlace && struct && Object.hasOwn(struct.fields, key) && !outer.keys.includes(key)
      ? Infinity
      : 0;
  }
  const isField =
    struct && (Object.hasOwn(struct.fields, key) || missingLevels(struct, key).length > 0);
  return isField ? Infinity : COSTS.intoMap;
}

/** Returns whether a block, or one around it, requires a field that it does not have yet. */
function isNeeded(block: Block | undefined, key: string): boolean {
  if (!block) return false;
  const isRequired = block.field.struct?.().fields[key]?.required === true;
  return (isRequired && !block.keys.includes(key)) || isNeeded(block.outer, key);
}

function changeCost({ code }: TextError): number {
  return code === 'quote' || code === 'spaceAfterDash' ? COSTS[code] : COSTS.slip;
}

/** Finds each place that one reading of a line can have after the lines above it. */
export class LinePlacer {
  readonly #layouts: Layout[] = [];
  readonly #above: Layout;
  readonly #entry: Entry;
  readonly #reading: LineReading;
  readonly #style: Style;
  #most = Infinity;

  constructor(above: Layout, entry: Entry, reading: LineReading, style: Style) {
    this.#above = above;
    this.#entry = entry;
    this.#reading = reading;
    this.#style = style;
  }

  /** Returns the layouts that end with the line, except some that cost more than `most`. */
  place(most: number): readonly Layout[] {
    this.#most = most;
    const [above, { changes }] = [this.#above, this.#reading];
    let cost = changes.reduce((sum, change) => sum + changeCost(change), above.cost);
    this.#fold();
    if (above.opened) {
      this.#begin(above.opened, cost);
      if (above.opened.type !== 'any' && changes.length === 0)
        this.#begin(UNKNOWN, cost + COSTS.misfit);
      const { hasBlock } = above.last!.entry;
      // A map would take the lines of any block as further keys.
      if (hasBlock && above.block.field.type === 'map') return this.#layouts;
      cost += hasBlock ? COSTS.misfit : COSTS.emptyValue;
    }
    for (let block: Block | undefined = above.block; block; block = block.outer) {
      if (!block.isClosed) this.#join({ block, cost, changes });
      cost += closingCost(block);
    }
    return this.#layouts;
  }

  /** Reads the line as plain text that belongs to the line above. */
  #fold(): void {
    const { last, block, opened, cost } = this.#above;
    const [{ key, value, hasDash, changes, column }, { indent }] = [this.#reading, this.#entry];
    if (!last || key !== undefined || changes.length > 0 || indent <= block.column) return;
    // Only a text of several words is long enough to be continued on purpose.
    const isMeant =
      !hasDash && (opened ? hasShape(opened, value) : last.reading.value.includes(' '));
    const lead =
      spaces(indent + Math.max(0, shiftOf(last))) + (hasDash ? '-'.padEnd(column - indent) : '');
    this.#add({ block, cost: cost + (isMeant ? COSTS.unevenStep : COSTS.folded), changes, lead });
  }

  /** Makes the line the first of a block. Either it shows the block's column, or it has slipped itself. */
  #begin(field: Field, cost: number): void {
    const { block: outer, last } = this.#above;
    const { indent } = this.#entry;
    const target = last!.lead!.length - (outer.isList ? 2 : 0);
    const written = target - shiftOf(last);
    const isOwnShape = field === UNKNOWN ? this.#reading.hasDash : field.type === 'list';
    const shapes = field.type === 'any' && field !== UNKNOWN ? [true, false] : [isOwnShape];
    if (field.type !== 'any' && field.type !== 'list' && !isMapping(field)) return;
    for (const isList of shapes) {
      const usual = isList && !outer.isList ? [this.#style.step, 0] : [this.#style.step];
      for (const base of new Set([written, target])) {
        const isUneven = indent > base && !usual.includes(indent - base);
        for (const step of isUneven ? [...usual, indent - base] : usual) {
          const block = { ...inside(outer, field, base + step, target + step), isList };
          const isOther = usual.length > 1 && step !== this.#style.listStep;
          const more = usual.includes(step)
            ? Number(isOther) * COSTS.otherListStep
            : COSTS.unevenStep;
          // A line that only moves with its block takes its own block along.
          const behind = base !== written && last!.changes.length === 0 ? COSTS.sameMove : 0;
          this.#join({ block, cost: cost + more + behind, changes: this.#reading.changes });
        }
      }
    }
  }

  #join(step: Step): void {
    const { block } = step;
    const { hasDash, key, column, text, changes } = this.#reading;
    const { indent } = this.#entry;
    if (step.cost > this.#most || (!block.isList && key === undefined)) return;
    const label = key ?? text;
    // A hyphen takes the place of two spaces, or pushes the text to the right.
    const isDashWrong = hasDash !== block.isList;
    const columns = isDashWrong ? [hasDash ? column : indent - 2, indent] : [indent];
    const dash = { code: hasDash ? 'removeDash' : 'addDash', params: { key: label } } as const;
    const others = changes.filter(({ code }) => code !== 'spaceAfterDash');
    const dashed = isDashWrong
      ? { block, cost: step.cost + COSTS.slip, changes: [...others, dash] }
      : step;
    const moved = this.#move(dashed, columns, label);
    // Hiding a line in an unknown field would be no repair.
    if (block.isUnknown && !isSafe(moved)) return;
    if (!block.isList) {
      this.#member({ ...moved, lead: spaces(block.target) });
      return this.#wrap(dashed, columns);
    }
    const isSpaced = hasDash && !OF_DASH.has(changes[0]?.code) && text !== '';
    const lead = `${spaces(block.target)}-`.padEnd(block.target + (isSpaced ? column - indent : 2));
    const list = withKey(block, label);
    const { of = ANY } = block.field;
    const fits =
      key === undefined ? hasShape(of, this.#reading.value) : isMapping(of) || of.type === 'any';
    if ((!fits || (key === undefined && this.#mayBeText())) && !isSafe(moved)) return;
    if (key === undefined) return this.#value({ ...moved, block: list, lead }, of);
    const item = inside(list, fits ? of : UNKNOWN, isSpaced ? column : lead.length, lead.length);
    this.#member({ ...moved, block: item, cost: moved.cost + (fits ? 0 : COSTS.misfit), lead });
  }

  /** Adds the move that brings the line from the nearest of its `columns` into a block. */
  #move(step: Step, columns: readonly number[], key: string): Step {
    const { column, target, keys, owner } = step.block;
    if (columns.includes(target)) return step;
    const shift = shiftOf(this.#above.last);
    // Moving the rest of a block after an unmoved line counts as a further mistake.
    if (columns.includes(column))
      return shift === 0 ? { ...step, cost: step.cost + COSTS.slip } : step;
    const distances = columns
      .map((from) => target - from)
      .sort((a, b) => Math.abs(a) - Math.abs(b));
    const by = distances.includes(shift) ? shift : distances[0]!;
    const isFar = Math.abs(by) === 3 || Math.abs(by) > 4;
    const own = by === shift ? COSTS.sameMove : COSTS.slip + (isFar ? COSTS.farMove : 0);
    const other = keys.at(-1) ?? owner;
    const code = keys.length > 0 ? 'align' : owner === '' ? 'margin' : 'nest';
    return {
      ...step,
      cost: step.cost + own + intoMapCost(step.block, key, this.#entry),
      changes: [...step.changes, { code, params: { key, other, by: String(by) } }],
    };
  }

  /** Returns whether the line has neither colon nor hyphen, and follows a block scalar, whose text it may continue. */
  #mayBeText(): boolean {
    const { key, hasDash } = this.#entry.readings[0]!;
    const isBare = key === undefined && !hasDash && !LITERAL.test(this.#reading.value);
    const isSpaceMissing = this.#reading.changes.some(({ code }) => code === 'spaceAfterColon');
    return isBare && !isSpaceMissing && LITERAL.test(this.#above.last?.reading.value ?? '');
  }

  /** Returns whether the line is already indented below the key of its block, and only has to line up. */
  #isWrittenIn({ block, changes }: Step): boolean {
    const isInside = this.#entry.indent > (block.outer?.column ?? Infinity);
    return isInside && changes.every(({ code }) => code === 'align' || SAFE.has(code));
  }

  /** Makes the line a field of a map or a struct. */
  #member(step: Step): void {
    const { block, cost } = step;
    const [key, { value }] = [this.#reading.key!, this.#reading];
    if (cost > this.#most) return;
    const struct = block.field.struct?.();
    const named = (name: string, field: Field, more: number): void => {
      const repeated = block.keys.includes(name) ? COSTS.misfit : 0;
      if (repeated > 0 && !isSafe(step)) return;
      this.#value(
        {
          ...step,
          block: withKey(block, name),
          cost: cost + more + repeated + rarity(block, name),
        },
        field,
      );
    };
    if (struct && Object.hasOwn(struct.fields, key)) return named(key, struct.fields[key]!, 0);
    const others = key === '<<' ? ANY : struct ? struct.others : (block.field.of ?? ANY);
    // Any word would do as a key of a map, so a line is brought there only if its value fits.
    const isText = others?.type !== 'string' || resolvesToText(value);
    const isDoubtful = !this.#entry.hasBlock && (value === '' || !isText) && !isSafe(step);
    if (others && isDoubtful && (value === '' || !this.#isWrittenIn(step))) return;
    if (others && this.#mayBeText() && !isSafe(step)) return;
    const doubt = isDoubtful ? COSTS.intoMap : 0;
    if (others) named(key, others, /[\s=;]|^-|:$/.test(key) ? COSTS.misfit : doubt);
    else {
      const names = key.startsWith('-') ? [] : similarFields(struct!, key);
      for (const name of names) named(name, struct!.fields[name]!, COSTS.spelling);
      if (isSafe(step)) named(key, UNKNOWN, COSTS.misfit);
    }
    const isWrapper = value === '' && this.#entry.hasBlock && !step.lead!.includes('-');
    if (!isWrapper || others?.type === 'any' || isNeeded(block, key)) return;
    const unwrap = { code: 'unwrap', params: { key } } as const;
    const contents = { ...block, column: this.#reading.column + this.#style.step };
    this.#add({ block: contents, cost: cost + COSTS.extraLevel, changes: [unwrap] });
  }

  /** Makes the line a field of a struct further down, whose keys are missing. */
  #wrap(step: Step, columns: readonly number[]): void {
    const { block } = step;
    const key = this.#reading.key!;
    const struct = block.field.struct?.();
    if (step.cost + COSTS.missingLevel > this.#most) return;
    if (!struct || struct.others || Object.hasOwn(struct.fields, key)) return;
    const maps = OMITTED_MAPS.filter((name) => block.keys.length === 0 && name in struct.fields);
    const paths = [
      ...missingLevels(struct, key),
      ...maps.map((name) => [{ name, field: struct.fields[name]! }]),
    ];
    for (const path of paths)
      if (!block.keys.includes(path[0]!.name)) this.#below(step, columns, path);
  }

  #below(step: Step, columns: readonly number[], path: readonly Level[]): void {
    const key = this.#reading.key!;
    const added: string[] = [];
    let { block } = step;
    let lead = spaces(block.target);
    let cost = step.cost + COSTS.missingLevel + (path.length - 1) * COSTS.furtherLevel;
    const levels = [block.column, block.target];
    for (const { name, field } of path) {
      added.push(`${lead}${name}:`);
      cost += rarity(block, name);
      const target = lead.length + this.#style.step;
      const outer = { ...withKey(block, name), isClosed: field.type === 'map' };
      block = inside(outer, field, target, target);
      lead = spaces(target) + (block.isList ? '- ' : '');
      if (block.isList) cost += COSTS.furtherLevel;
      if (block.isList) block = inside(withKey(block, key), field.of!, lead.length, lead.length);
      levels.push(lead.length);
    }
    const column = columns.find((one) => levels.includes(one));
    const other = path.map(({ name }) => name).join('.');
    this.#member({
      block: { ...block, column: column ?? block.column },
      cost: cost + (column === undefined ? COSTS.slip : 0),
      changes: [{ code: 'wrap', params: { key, other } }, ...step.changes],
      lead,
      added,
    });
  }

  #value(step: Step, field: Field): void {
    const { value } = this.#reading;
    const cost = step.cost + (hasShape(field, value) ? 0 : COSTS.misfit);
    this.#add({ ...step, cost }, value === '' ? field : undefined);
  }

  #add({ block, cost, changes, lead, added = [] }: Step, opened?: Field): void {
    if (cost > this.#most) return;
    const { meaning: above, last: previous } = this.#above;
    let meaning = mixed(
      above,
      lead === undefined ? -1 : this.#entry.readings.indexOf(this.#reading),
    );
    for (const letter of added.join('').replaceAll(' ', ''))
      meaning = mixed(meaning, letter.charCodeAt(0));
    for (let one: Block | undefined = block; one; one = one.outer)
      meaning = mixed(meaning, one.size);
    const last = { entry: this.#entry, reading: this.#reading, lead, added, changes, previous };
    this.#layouts.push({
      cost: cost + (shiftOf(last) === 0 ? 0 : COSTS.movedLine),
      meaning,
      block,
      opened,
      last,
    });
  }
}
