import type { Kind } from '../../Kind.ts';
import { kind } from '../../Kind.ts';
import type { FieldError } from '../../meta/FieldError.ts';
import { required } from '../../meta/FieldError.ts';
import { checkCIDR } from '../../meta/ip.ts';
import { dns1123Subdomain } from '../../meta/names.ts';
import { statusStrategy } from '../../meta/specStrategy.ts';
import { immutableSpec, storedOnly } from '../../meta/storedOnly.ts';
import type { ServiceCIDR } from './fields.ts';
import { SERVICE_CIDR_FIELDS } from './fields.ts';
import { SERVICE_CIDR_TABLE } from './table.ts';

function validate(o: ServiceCIDR): readonly FieldError[] {
  const out: FieldError[] = [];
  if (!o.spec?.cidrs?.length) out.push(required('spec.cidrs', 'at least one CIDR required'));
  o.spec?.cidrs?.forEach((cidr, i) => checkCIDR(cidr, `spec.cidrs[${i}]`, out));
  return out;
}

/** Models: the registry strategy of networking/v1 ServiceCIDR */
export const SERVICE_CIDR: Kind = kind<ServiceCIDR>({
  group: 'networking.k8s.io',
  version: 'v1',
  kind: 'ServiceCIDR',
  resource: 'servicecidrs',
  namespaced: false,
  fields: SERVICE_CIDR_FIELDS,
  validateName: dns1123Subdomain,
  updateSparesMeta: true,
  noInformer: true,
  validate,
  validateUpdate: immutableSpec,
  warnings: storedOnly('further ranges of Service addresses'),
  ...statusStrategy<ServiceCIDR>(SERVICE_CIDR_FIELDS),
  table: SERVICE_CIDR_TABLE,
});
