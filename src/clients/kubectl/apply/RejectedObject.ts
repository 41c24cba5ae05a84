import { isMistyped } from '../../../engine/api/helpers/isSlip.ts';
import { templatePath } from '../../../engine/api/helpers/podTemplate.ts';
import { KINDS } from '../../../engine/api/kinds.ts';
import { productsOf } from '../../../engine/api/operators/productsOf.ts';
import { isMap } from '../../../engine/go/json/jsonValue.ts';
import type { ManifestDocument } from '../../../engine/kubectl/manifest/readManifest.ts';
import type { Creator } from '../../../protocol/wouldCreate.ts';

/** What is known of an object that an apply has not stored. A part that is unknown is ''. */
export interface RejectedObject extends Creator {
  /** For a workload: the labels of its template and of its selector, as far as they can be read. */
  readonly podLabels: readonly Readonly<Record<string, unknown>>[];
}

/** A rejected object can have any shape. */
function valueAt(value: unknown, ...path: readonly string[]): unknown {
  return path.reduce((at, key) => (isMap(at) ? at[key] : undefined), value);
}

const asText = (value: unknown): string => (typeof value === 'string' ? value : '');

/** Describes an object, which is in `namespace` unless it names another. A mistyped kind is corrected. */
export function rejectedObject(object: unknown, namespace: string): RejectedObject {
  const written = asText(valueAt(object, 'kind'));
  const kind = KINDS.find((known) => isMistyped(written, known.kind))?.kind ?? written;
  const template = templatePath(kind) ?? ['spec', 'template'];
  const labels = valueAt(object, ...template, 'metadata', 'labels');
  return {
    kind,
    namespace: asText(valueAt(object, 'metadata', 'namespace')) || namespace,
    name: asText(valueAt(object, 'metadata', 'name')),
    products: productsOf(object),
    podLabels: isMap(labels)
      ? [labels, valueAt(object, 'spec', 'selector', 'matchLabels')].filter(isMap)
      : [],
  };
}

/** Describes the objects of a document that kubectl has not sent. Invalid YAML is read line by line. */
export function rejectedIn(
  { value, text }: ManifestDocument,
  namespace: string,
): readonly RejectedObject[] {
  const items = Array.isArray(value) ? value : valueAt(value, 'items');
  if (Array.isArray(items)) return items.map((item) => rejectedObject(item, namespace));
  const pairs = [
    ...text.replace(/#.*/g, '').matchAll(/(?<![\w/-])(kind|name|namespace)"?: *["']?([\w.-]+)/g),
  ];
  const first = (key: string) => pairs.find((pair) => pair[1] === key)?.[2];
  const guessed = {
    kind: first('kind'),
    metadata: { name: first('name'), namespace: first('namespace') },
  };
  return [rejectedObject(isMap(value) ? value : guessed, namespace)];
}
