import type { Field } from '../../../engine/api/fields/Field.ts';
import type { Kind } from '../../../engine/api/Kind.ts';
import type { FieldError } from '../../../engine/api/meta/FieldError.ts';
import { fieldPathSteps } from '../../../protocol/fieldPathSteps.ts';
import type { FieldPath } from '../../../protocol/problems.ts';
import { valueAt } from '../apply/editManifest.ts';
import { positionOf } from '../manifest/positionOf.ts';
import type { ManifestDocument } from '../../../engine/kubectl/manifest/readManifest.ts';
import type { Unmet } from './Misfit.ts';

/** Validation runs on internal types, and some of its paths cannot be written in a manifest. */
function isWritable(kind: Kind, path: FieldPath): boolean {
  let field: Field | undefined = { type: 'struct', struct: () => kind.fields };
  for (const step of path) field = field?.struct ? field.struct().fields[step] : field?.of;
  return field !== undefined;
}

const namesIn = (path: FieldPath): readonly string[] =>
  path.filter((step) => typeof step === 'string');

/** Returns the rule in a message of validation, without the value and the examples. */
export function reasonIn(message: string): string {
  return message
    .replace(
      /^(?:Required value|Forbidden|\w+ value: (?:".*?"|[[{].*[\]}]|\S+)|Invalid value): /,
      '',
    )
    .split(/ \((?:e\.g\.|regex)/)[0]!;
}

/** Returns the first label of a workload's selector that its Pod template lacks, and where that belongs. */
function unmatchedLabel(doc: ManifestDocument): Pick<Unmet, 'at' | 'params'> | undefined {
  const path = ['spec', 'template', 'metadata', 'labels'];
  const wanted = Object.entries(valueAt(doc.value, ['spec', 'selector', 'matchLabels']) ?? {});
  const [key, value] =
    wanted.find(([name, one]) => valueAt(doc.value, [...path, name]) !== one) ?? [];
  if (key === undefined) return undefined;
  return {
    at: positionOf(doc, `${path.join('.')}[${key}]`).line - 1,
    params: { key: `${key}: ${String(value)}` },
  };
}

/** Describes an error of validation at its field, or at the nearest one that is written. */
export function unmetRule(doc: ManifestDocument, kind: Kind, error: FieldError): Unmet {
  const path = fieldPathSteps(error.field);
  const absentAt = path.findIndex((_, i) => valueAt(doc.value, path.slice(0, i + 1)) === undefined);
  const isEmpty = (valueAt(doc.value, path) ?? '') === '';
  const isRequired = /^(?:Required value|\w+ value: (?:0|""|null):)/.test(error.message);
  const place = {
    at: positionOf(doc, error.field).line - 1,
    message: `${error.field}: ${error.message}`,
  };
  const key = namesIn(path).at(-1) ?? kind.kind;
  if (isEmpty && isRequired && isWritable(kind, path)) {
    const absent = absentAt < 0 ? '' : namesIn(path.slice(absentAt)).join('.');
    const parent = namesIn(path.slice(0, absentAt)).at(-1) ?? kind.kind;
    // A manifest has many fields called `name`.
    const isName = error.field === 'metadata.name';
    const params = isName
      ? { key: error.field, parent: kind.kind }
      : { key: absent || key, parent };
    return { ...place, subject: 'missing', code: absent ? 'required' : 'empty', params };
  }
  const label = error.message.includes('does not match template') && unmatchedLabel(doc);
  if (label)
    return { ...place, ...label, subject: isEmpty ? 'missing' : 'value', code: 'unmatched' };
  // The rules of a custom resource all fail as invalid values, whatever they miss.
  const isAboutOthers = kind.custom !== undefined || /NotFound|Forbidden/.test(error.type);
  const subject = isEmpty || isRequired ? 'missing' : isAboutOthers ? 'conflict' : 'value';
  return { ...place, subject, code: 'rejected', params: { key, reason: reasonIn(error.message) } };
}
