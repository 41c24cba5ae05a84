import { BinaryWriter, WireType } from '@bufbuild/protobuf/wire';

// Field numbers are those of gnostic's OpenAPIv2.proto. Only what client-go reads is written.

/** Writes a JSON value as fields of the current message. */
type Write = (w: BinaryWriter, value: never) => void;

const text =
  (field: number): Write =>
  (w, value: string) =>
    void w.tag(field, WireType.LengthDelimited).string(value);

const each =
  (write: Write): Write =>
  (w, values: never[]) =>
    values.forEach((value) => write(w, value));

const nested =
  (field: number, write: Write): Write =>
  (w, value) => {
    write(w.tag(field, WireType.LengthDelimited).fork(), value);
    w.join();
  };

/** Writes the members of an object as pairs of name and value. */
function named(field: number, write: Write, prefix = ''): Write {
  const pair = nested(field, members({ 0: text(1), 1: nested(2, write) }));
  return (w, object: object) => {
    for (const entry of Object.entries(object)) {
      if (entry[0].startsWith(prefix) && entry[1] !== undefined) pair(w, entry as never);
    }
  };
}

/** Writes the given members of an object, and its `x-` members into the field `extensions`. */
function members(writers: Readonly<Record<string, Write>>, extensions?: number): Write {
  const rest = extensions === undefined ? undefined : named(extensions, any, 'x-');
  return (w, object: Record<string, never>) => {
    for (const name in writers) if (object[name] !== undefined) writers[name]!(w, object[name]);
    rest?.(w, object as never);
  };
}

const any: Write = (w, value) => text(2)(w, JSON.stringify(value) as never);
const subschema: Write = (w, value) => schema(w, value);

const schema = members(
  {
    $ref: text(1),
    format: text(2),
    description: text(4),
    required: each(text(19)),
    enum: each(nested(20, any)),
    additionalProperties: nested(21, (w, value: object | boolean) => {
      if (typeof value === 'boolean') w.tag(2, WireType.Varint).bool(value);
      else nested(1, subschema)(w, value as never);
    }),
    type: nested(22, text(1)),
    items: nested(23, nested(1, subschema)),
    properties: nested(25, named(1, subschema)),
  },
  31,
);

const queryParameter = nested(
  8,
  nested(1, nested(2, nested(3, members({ in: text(2), name: text(4), type: text(6) })))),
);

const operation = members(
  {
    consumes: each(text(7)),
    parameters: each(
      (w, p: { readonly in: string }) => p.in === 'query' && queryParameter(w, p as never),
    ),
  },
  13,
);

const pathItem = members({
  get: nested(2, operation),
  put: nested(3, operation),
  post: nested(4, operation),
  delete: nested(5, operation),
  patch: nested(8, operation),
});

const document = members({
  swagger: text(1),
  info: nested(2, members({ title: text(1), version: text(2) })),
  paths: nested(8, named(2, pathItem)),
  definitions: nested(9, named(1, schema)),
});

/** Encodes an OpenAPI v2 document as protobuf, the only form in which client-go reads it. */
export function encodeVersion2(json: object): Buffer {
  const writer = new BinaryWriter();
  document(writer, json as never);
  return Buffer.from(writer.finish());
}
