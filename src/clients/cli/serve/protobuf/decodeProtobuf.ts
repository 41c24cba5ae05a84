import { BinaryReader, WireType } from '@bufbuild/protobuf/wire';
import { DEPTH_MAX, TOO_DEEP } from '../../../../engine/go/depth.ts';
import { parseGoJson } from '../../../../engine/go/json/parseGoJson.ts';
import { rfc3339, rfc3339Micro } from '../../../../engine/sim/rfc3339.ts';
import type { Message, MessageField } from './messages.ts';
import { messageName, MESSAGES, parseFields } from './messages.ts';

type Json = Record<string, unknown>;

const MAGIC = Buffer.from('k8s\0');
const ENVELOPE = parseFields(['1:type:raw', '2:object:raw']);
const TYPE_META = parseFields(['1:apiVersion:string', '2:kind:string']);
const EMPTY = new Uint8Array();

const bufferOf = (b: Uint8Array): Buffer => Buffer.from(b.buffer, b.byteOffset, b.length);

function embeddedJson(m: Json): unknown {
  const [base64] = Object.values(m) as string[];
  return base64 ? parseGoJson(Buffer.from(base64, 'base64').toString()).value : null;
}

function time(format: (us: number) => string): (m: Json) => unknown {
  return ({ seconds, nanos = 0 }) =>
    seconds === undefined ? null : format(Number(seconds) * 1e6 + Math.floor(Number(nanos) / 1000));
}

/** Messages whose JSON is not an object of their fields, by the last part of their names. */
const CUSTOM_JSON: Readonly<Record<string, (m: Json) => unknown>> = {
  Time: time(rfc3339),
  MicroTime: time(rfc3339Micro),
  Quantity: (m) => m['string'] ?? '0',
  IntOrString: (m) => (m['type'] === 1 ? (m['strVal'] ?? '') : (m['intVal'] ?? 0)),
  RawExtension: embeddedJson,
  FieldsV1: embeddedJson,
  JSON: embeddedJson,
  ExtraValue: (m) => m['items'] ?? [],
  JSONSchemaPropsOrArray: (m) => m['jSONSchemas'] ?? m['schema'],
  JSONSchemaPropsOrBool: (m) => m['schema'] ?? m['allows'],
  JSONSchemaPropsOrStringArray: (m) => m['property'] ?? m['schema'],
};

const WIRE_TYPES: Readonly<Record<string, WireType>> = {
  bool: WireType.Varint,
  int32: WireType.Varint,
  int64: WireType.Varint,
  double: WireType.Bit64,
};

function readValue(reader: BinaryReader, type: string, depth: number): unknown {
  switch (type) {
    case 'string':
      return bufferOf(reader.bytes()).toString();
    case 'bytes':
      return bufferOf(reader.bytes()).toString('base64');
    case 'raw':
      return reader.bytes();
    case 'bool':
      return reader.bool();
    case 'int32':
      return reader.int32();
    case 'int64':
      return Number(reader.int64());
    case 'double':
      return reader.double();
    default: {
      const message = readMessage(reader.bytes(), MESSAGES.get(type)!, depth + 1);
      const convert = CUSTOM_JSON[type.slice(type.lastIndexOf('.') + 1)];
      return convert ? convert(message) : message;
    }
  }
}

function readField(
  reader: BinaryReader,
  { name, container, type }: MessageField,
  into: Json,
  depth: number,
): void {
  if (container === '{}') {
    const entry = readMessage(
      reader.bytes(),
      parseFields(['1:key:string', `2:value:${type}`]),
      depth,
    );
    const map = (into[name] ??= Object.create(null)) as Json;
    map[(entry['key'] ?? '') as string] = 'value' in entry ? entry['value'] : '';
    return;
  }
  const value = readValue(reader, type, depth);
  if (container === '[]') ((into[name] ??= []) as unknown[]).push(value);
  else if (name === '') Object.assign(into, value);
  else into[name] = value;
}

function readMessage(bytes: Uint8Array, message: Message, depth: number): Json {
  if (depth > DEPTH_MAX) throw new Error(TOO_DEEP);
  const reader = new BinaryReader(bytes);
  const out: Json = {};
  while (reader.pos < reader.len) {
    const [number, wireType] = reader.tag();
    const field = message.get(number);
    if (!field) {
      reader.skip(wireType, number);
      continue;
    }
    const scalar = field.container === '{}' ? undefined : WIRE_TYPES[field.type];
    if (wireType === (scalar ?? WireType.LengthDelimited)) readField(reader, field, out, depth);
    else if (field.container === '[]' && wireType === WireType.LengthDelimited) {
      const packed = new BinaryReader(reader.bytes());
      while (packed.pos < packed.len) readField(packed, field, out, depth);
    } else throw new Error(`proto: wrong wireType = ${wireType} for field ${field.name}`);
  }
  return out;
}

/**
 * Converts a body of type `application/vnd.kubernetes.protobuf` to JSON text. Throws when it is
 * malformed. Models: apimachinery pkg/runtime/serializer/protobuf
 */
export function decodeProtobuf(body: Buffer): string {
  if (!body.subarray(0, MAGIC.length).equals(MAGIC)) {
    throw new Error(
      'provided data does not appear to be a protobuf message, expected prefix [107 56 115 0]',
    );
  }
  const envelope = readMessage(body.subarray(MAGIC.length), ENVELOPE, 0) as Record<
    string,
    Uint8Array
  >;
  const { apiVersion = '', kind = '' } = readMessage(
    envelope['type'] ?? EMPTY,
    TYPE_META,
    0,
  ) as Record<string, string>;
  const message = MESSAGES.get(messageName(apiVersion, kind));
  if (!message) throw new Error(`no kind "${kind}" is registered for version "${apiVersion}"`);
  return JSON.stringify({
    kind,
    apiVersion,
    ...readMessage(envelope['object'] ?? EMPTY, message, 0),
  });
}
