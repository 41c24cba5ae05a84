import { base64ErrorAt } from '../../../engine/go/base64.ts';
import type { StatusBody } from '../../../engine/kubectl/errors.ts';

/** A field that a refusal is about. */
export interface RefusedField {
  readonly path: string;
  readonly message: string;
  /** Whether a value is the kind of value that was refused: finds it in lists. */
  readonly wrong: (value: unknown) => boolean;
}

const anything = (): boolean => true;

/** The field of a kind that holds base64. Go's decoder does not name it in its error. */
const BASE64_FIELDS: ReadonlyMap<unknown, string> = new Map([
  ['Secret', 'data'],
  ['ConfigMap', 'binaryData'],
  ['CertificateSigningRequest', 'spec.request'],
]);

const isNotBase64 = (value: unknown): boolean =>
  typeof value === 'string' && base64ErrorAt(value) !== undefined;

/**
 * Returns the fields that a Status names: its causes, or the paths that strict decoding and JSON
 * unmarshalling write into the message.
 */
export function refusedFields(s: StatusBody, kind: unknown): readonly RefusedField[] {
  const path = BASE64_FIELDS.get(kind);
  const [message] = /illegal base64 data at input byte \d+$/.exec(s.message ?? '') ?? [];
  if (path && message) return [{ path, message, wrong: isNotBase64 }];
  const causes = s.details?.causes ?? [];
  const named = namedInMessage(s.message ?? '');
  // The cause of a rejected patch is the whole patch, and only its message has the field.
  const isPatch = causes[0]?.field === 'patch' && named.length > 0;
  if (causes.length > 0 && !isPatch) {
    return causes
      .filter((c) => c.field !== undefined && c.field !== '' && c.field !== '<nil>')
      .map((c) => ({
        path: c.field!,
        message: `${c.field!}: ${c.message ?? ''}`,
        wrong: anything,
      }));
  }
  return named;
}

function namedInMessage(text: string): readonly RefusedField[] {
  const strict = [...text.matchAll(/(unknown|duplicate) field "([^"]+)"/g)];
  if (strict.length > 0) {
    return strict.map((m) => ({ path: m[2]!, message: m[0], wrong: anything }));
  }
  return unmarshalling(text);
}

/** `json: cannot unmarshal string into Go struct field ContainerPort.spec.… of type int32` */
function unmarshalling(text: string): readonly RefusedField[] {
  const m = /json: cannot unmarshal (\S+).* into Go struct field [^.\s]+\.(\S+) of type \S+/.exec(
    text,
  );
  if (m) {
    const wrong = (v: unknown): boolean => jsonType(v) === m[1];
    // A step with a capital is a struct that Go embeds, which a manifest does not name.
    return [{ path: m[2]!.replace(/\.[A-Z]\w*(?=\.)/g, ''), message: m[0], wrong }];
  }
  return [];
}

function jsonType(v: unknown): string {
  if (Array.isArray(v)) return 'array';
  if (typeof v === 'boolean') return 'bool';
  return v === undefined ? 'object' : typeof v;
}
