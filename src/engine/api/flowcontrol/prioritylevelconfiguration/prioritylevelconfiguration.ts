import type { Kind } from '../../Kind.ts';
import { kind } from '../../Kind.ts';
import type { FieldError } from '../../meta/FieldError.ts';
import { required } from '../../meta/FieldError.ts';
import { checkOneOf } from '../../meta/checks.ts';
import { dns1123Subdomain } from '../../meta/names.ts';
import { mapField, setPointers } from '../../meta/setDefaults.ts';
import { specStrategy } from '../../meta/specStrategy.ts';
import { storedOnly } from '../../meta/storedOnly.ts';
import type { PriorityLevelConfiguration } from './fields.ts';
import { PRIORITY_LEVEL_CONFIGURATION_FIELDS } from './fields.ts';
import { PRIORITY_LEVEL_CONFIGURATION_TABLE } from './table.ts';

function validate(o: PriorityLevelConfiguration): readonly FieldError[] {
  const out: FieldError[] = [];
  const { type = '', limited } = o.spec ?? {};
  checkOneOf(type, ['Exempt', 'Limited'], 'spec.type', out);
  if (type === 'Limited' && !limited)
    out.push(required('spec.limited', 'must not be empty when type is Limited'));
  return out;
}

/** Models: the registry strategy of flowcontrol/v1 PriorityLevelConfiguration */
export const PRIORITY_LEVEL_CONFIGURATION: Kind = kind<PriorityLevelConfiguration>({
  group: 'flowcontrol.apiserver.k8s.io',
  version: 'v1',
  kind: 'PriorityLevelConfiguration',
  resource: 'prioritylevelconfigurations',
  namespaced: false,
  fields: PRIORITY_LEVEL_CONFIGURATION_FIELDS,
  validateName: dns1123Subdomain,
  noInformer: true,
  validate,
  warnings: storedOnly('priority and fairness'),
  defaults: (o) =>
    mapField(o, 'spec', (s) =>
      mapField(s, 'limited', (l) =>
        setPointers(l, { nominalConcurrencyShares: 30, lendablePercent: 0 }),
      ),
    ),
  ...specStrategy<PriorityLevelConfiguration>(PRIORITY_LEVEL_CONFIGURATION_FIELDS),
  table: PRIORITY_LEVEL_CONFIGURATION_TABLE,
});
