import { NOWHERE } from '../../../engine/api/apiextensions/schema/checkValue.ts';
import { decode } from '../../../engine/api/fields/decode.ts';
import type { Pod } from '../../../engine/api/core/pod/fields.ts';
import type { Kind } from '../../../engine/api/Kind.ts';
import type { FieldError } from '../../../engine/api/meta/FieldError.ts';
import type { KubeObject } from '../../../engine/api/meta/ObjectMeta.ts';
import { validateObjectMeta } from '../../../engine/api/meta/validateObjectMeta.ts';

interface Checked {
  /** The message with which decoding fails. */
  readonly refusal: string | undefined;
  readonly errors: readonly FieldError[];
}

function validate(kind: Kind, written: KubeObject): readonly FieldError[] {
  const metadata = {
    ...(written.metadata?.generateName && { name: 'generated' }),
    ...written.metadata,
    namespace: kind.namespaced ? (written.metadata?.namespace ?? 'default') : '',
    uid: 'new',
  };
  // Admission gives each Pod a ServiceAccount, and validation relies on that.
  const admitted = kind.kind === 'Pod' && {
    spec: { serviceAccountName: 'default', ...(written as Pod).spec },
  };
  const object = kind.defaults({ ...written, ...admitted, metadata });
  const pool = { objects: () => [], random: () => 0, dryRun: true };
  const allocated = kind.allocate?.(object, undefined, pool) ?? { object };
  // Which addresses and ports can be had depends on the cluster.
  if (!('object' in allocated)) return [];
  return [
    ...validateObjectMeta(metadata, kind.namespaced, kind.validateName),
    ...kind.validate(kind.prepareForCreate(allocated.object)),
  ];
}

/** Runs the API server's decoding and validation of a new object, without admission. */
export function serverCheck(kind: Kind, written: unknown): Checked {
  const { value, unknown, error } = kind.custom?.decode(written) ?? decode(kind.fields, written);
  if (error !== undefined) return { refusal: error, errors: [] };
  const strict = unknown.map((path) => `unknown field ${JSON.stringify(path)}`).join(', ');
  return {
    refusal: strict === '' ? undefined : `strict decoding error: ${strict}`,
    // An error without a field only says that the other errors kept further rules from running.
    errors: validate(kind, value as KubeObject).filter(({ field }) => field !== NOWHERE),
  };
}
