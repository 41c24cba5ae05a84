import table from './messages.txt?raw';

/** A field of a protobuf message. */
export interface MessageField {
  /** The name in JSON; '' for an embedded struct. */
  readonly name: string;
  /** `[]` for a list, `{}` for a map. */
  readonly container: string;
  /** A scalar type or the name of a message. */
  readonly type: string;
}

/** The fields of a message by number. */
export type Message = ReadonlyMap<number, MessageField>;

/** Parses fields in the notation of the table: `2:containers:[]core.v1.Container`. */
export function parseFields(fields: readonly string[]): Message {
  return new Map(
    fields.map((field) => {
      const [, number, name = '', container = '', type = ''] = /^(\d+):(.*):(\W*)(.+)/.exec(field)!;
      return [Number(number), { name, container, type }];
    }),
  );
}

/** The API's messages by names such as `core.v1.Pod`. `tooling/build/reference/protobufTable.mjs` generates the table. */
export const MESSAGES: ReadonlyMap<string, Message> = new Map(
  table
    .trim()
    .split(/\r?\n/)
    .map((line) => {
      const [name = '', ...fields] = line.split(' ');
      return [name, parseFields(fields)];
    }),
);

/** Returns the name of a kind's message. */
export function messageName(apiVersion: string, kind: string): string {
  if (kind === 'DeleteOptions') return 'meta.v1.DeleteOptions';
  const [version, group = 'core'] = apiVersion.split('/').reverse();
  return `${group.split('.')[0]}.${version}.${kind}`;
}

/** Returns the type of a message's field by its JSON name, also in embedded structs. */
export function fieldType(message: string, name: string): string | undefined {
  for (const field of MESSAGES.get(message)?.values() ?? []) {
    const type =
      field.name === '' ? fieldType(field.type, name) : field.name === name && field.type;
    if (type) return type;
  }
  return undefined;
}
