import type { Kind } from '../../Kind.ts';
import { kind } from '../../Kind.ts';
import type { FieldError } from '../../meta/FieldError.ts';
import { invalid } from '../../meta/FieldError.ts';
import { dns1123Label, qualifiedName } from '../../meta/names.ts';
import { standardFinalizer } from '../../meta/validateObjectMeta.ts';
import type { Namespace } from './fields.ts';
import { NAMESPACE_FIELDS } from './fields.ts';
import { NAMESPACE_TABLE } from './table.ts';

const NAME_LABEL = 'kubernetes.io/metadata.name';

/** Sets the label that names the namespace for selectors; it cannot be changed. */
function withNameLabel(o: Namespace): Namespace {
  const name = o.metadata?.name;
  if (name === undefined || o.metadata?.labels?.[NAME_LABEL] === name) return o;
  const labels = { ...o.metadata?.labels, [NAME_LABEL]: name };
  return { ...o, metadata: { ...o.metadata, labels } };
}

/** Models: pkg/apis/core/validation ValidateNamespace */
function validate(o: Namespace): readonly FieldError[] {
  const field = 'spec.finalizers';
  return (o.spec?.finalizers ?? []).flatMap((f) => [
    ...qualifiedName(f).map((m) => invalid(field, f, m)),
    ...standardFinalizer(f, field),
  ]);
}

/** Models: ValidateNamespaceStatusUpdate */
function validateStatusUpdate(o: Namespace): readonly FieldError[] {
  const ends = o.metadata?.deletionTimestamp !== undefined;
  const [phase, not] = ends ? ['Terminating', ' not'] : ['Active', ''];
  if (o.status?.phase === phase) return [];
  const text = `may only be '${phase}' if \`deletionTimestamp\` is${not} empty`;
  return [invalid('status.Phase', o.status?.phase ?? '', text)];
}

/** Models: pkg/registry/core/namespace/strategy.go */
export const NAMESPACE: Kind = kind<Namespace>({
  group: '',
  version: 'v1',
  kind: 'Namespace',
  resource: 'namespaces',
  shortNames: ['ns'],
  namespaced: false,
  fields: NAMESPACE_FIELDS,
  validateName: dns1123Label,
  defaults: withNameLabel,
  prepareForCreate: (o) => ({
    ...o,
    spec: { finalizers: [...new Set([...(o.spec?.finalizers ?? []), 'kubernetes'])] },
    status: { phase: 'Active' },
  }),
  validate,
  prepareForUpdate: (o, old) => ({ ...o, spec: old.spec ?? {}, status: old.status ?? {} }),
  prepareForStatusUpdate: (o, old) => ({ ...o, spec: old.spec ?? {} }),
  validateStatusUpdate,
  deleteAnswersObject: true,
  selectable: { 'status.phase': (o) => o.status?.phase ?? '' },
  table: NAMESPACE_TABLE,
});
