import type { TypeOf } from '../../fields/Field.ts';
import { list, obj, str, struct } from '../../fields/Field.ts';
import { kindStruct } from '../../meta/ObjectMeta.ts';
import { CONDITION } from '../../meta/condition.ts';

const SERVICE_CIDR_SPEC = struct('v1.ServiceCIDRSpec', {
  cidrs: list(str()),
});

const SERVICE_CIDR_STATUS = struct('v1.ServiceCIDRStatus', {
  conditions: list(
    obj(() => CONDITION),
    { mergeKey: 'type' },
  ),
});

/** Models: networking/v1 ServiceCIDR */
export const SERVICE_CIDR_FIELDS = kindStruct('v1.ServiceCIDR', {
  spec: obj(() => SERVICE_CIDR_SPEC, { always: true }),
  status: obj(() => SERVICE_CIDR_STATUS, { always: true }),
});

/** A decoded ServiceCIDR. */
export type ServiceCIDR = TypeOf<typeof SERVICE_CIDR_FIELDS>;
