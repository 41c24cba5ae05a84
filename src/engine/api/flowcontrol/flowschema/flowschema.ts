import type { Kind } from '../../Kind.ts';
import { kind } from '../../Kind.ts';
import type { FieldError } from '../../meta/FieldError.ts';
import { invalid, required } from '../../meta/FieldError.ts';
import { dns1123Subdomain } from '../../meta/names.ts';
import { mapField } from '../../meta/setDefaults.ts';
import { specStrategy } from '../../meta/specStrategy.ts';
import { storedOnly } from '../../meta/storedOnly.ts';
import type { FlowSchema } from './fields.ts';
import { FLOW_SCHEMA_FIELDS } from './fields.ts';
import { FLOW_SCHEMA_TABLE } from './table.ts';

function validate(o: FlowSchema): readonly FieldError[] {
  const out: FieldError[] = [];
  const { matchingPrecedence: n = 0, priorityLevelConfiguration: level } = o.spec ?? {};
  if (n <= 0) out.push(invalid('spec.matchingPrecedence', n, 'must be a positive value'));
  if (n > 10_000) out.push(invalid('spec.matchingPrecedence', n, 'must not be greater than 10000'));
  if (!level?.name)
    out.push(required('spec.priorityLevelConfiguration.name', 'must reference a priority level'));
  return out;
}

/** Models: the registry strategy of flowcontrol/v1 FlowSchema */
export const FLOW_SCHEMA: Kind = kind<FlowSchema>({
  group: 'flowcontrol.apiserver.k8s.io',
  version: 'v1',
  kind: 'FlowSchema',
  resource: 'flowschemas',
  namespaced: false,
  fields: FLOW_SCHEMA_FIELDS,
  validateName: dns1123Subdomain,
  noInformer: true,
  validate,
  warnings: storedOnly('priority and fairness'),
  defaults: (o) =>
    mapField(o, 'spec', (s) => (s.matchingPrecedence ? s : { ...s, matchingPrecedence: 1000 })),
  ...specStrategy<FlowSchema>(FLOW_SCHEMA_FIELDS),
  table: FLOW_SCHEMA_TABLE,
});
