import { checkCount, checkLength } from '../../limits.ts';
import { ToolError } from '../../ToolError.ts';
import type { Value } from './values.ts';
import { splitFields, toNumber, toText } from './values.ts';

/** A variable. Functions get `value` by copy and `array` by reference. */
export interface Variable {
  value: Value;
  readonly array: Map<string, Value>;
}

/** The variables and the record as plain data. */
export interface SavedMemory {
  readonly record: string;
  readonly variables: readonly (readonly [string, Value, readonly [string, Value][]])[];
}

const INITIAL = {
  FS: ' ',
  OFS: ' ',
  RS: '\n',
  ORS: '\n',
  SUBSEP: '\x1c',
  OFMT: '%.6g',
  CONVFMT: '%.6g',
  NR: 0,
  FNR: 0,
};

/** The variables and fields of an awk program. */
export class AwkMemory {
  /** The parameters of the running function. */
  locals: ReadonlyMap<string, Variable> = new Map();
  readonly #globals = new Map<string, Variable>();
  #record = '';
  #fields: Value[] = [];

  constructor(saved: SavedMemory | undefined) {
    for (const [name, value] of Object.entries(INITIAL)) this.set(name, value);
    for (const [name, value, entries] of saved?.variables ?? [])
      this.#globals.set(name, { value, array: new Map(entries) });
    this.setField(0, saved?.record ?? '');
  }

  save(): SavedMemory {
    return {
      record: this.#record,
      variables: [...this.#globals].map(([name, v]) => [name, v.value, [...v.array]]),
    };
  }

  variable(name: string): Variable {
    let found = this.locals.get(name) ?? this.#globals.get(name);
    if (!found) this.#globals.set(name, (found = { value: null, array: new Map() }));
    return found;
  }

  get(name: string): Value {
    return name === 'NF' ? this.#fields.length : this.variable(name).value;
  }

  /** Returns the value of a variable as text. */
  setting(name: string): string {
    return toText(this.get(name));
  }

  /** Converts a value to text by CONVFMT. */
  text(v: Value): string {
    return typeof v === 'number' ? toText(v, this.setting('CONVFMT')) : toText(v);
  }

  set(name: string, value: Value): void {
    if (name === 'NF') this.#rebuild(toNumber(value));
    else this.variable(name).value = value;
  }

  field(i: number): Value {
    if (!(i >= 0)) throw new ToolError(`run time error: negative field index $${i}`, 2);
    return i === 0 ? { input: this.#record } : (this.#fields[i - 1] ?? '');
  }

  setField(i: number, value: Value): void {
    if (i === 0) {
      this.#record = this.text(value);
      const lines = this.setting('RS') === '' ? this.#record.split('\n') : [this.#record];
      this.#fields = lines
        .flatMap((l) => splitFields(l, this.setting('FS')))
        .map((input) => ({ input }));
    } else {
      this.field(i);
      checkCount(i);
      this.#fields[i - 1] = value;
      this.#rebuild(this.#fields.length);
    }
  }

  #rebuild(length: number): void {
    checkCount(length);
    const separator = this.setting('OFS');
    this.#fields = Array.from({ length }, (_, i) => this.#fields[i] ?? '');
    const texts = this.#fields.map((v) => this.text(v));
    checkLength(texts.reduce((n, t) => n + t.length + separator.length, 0));
    this.#record = texts.join(separator);
  }
}
