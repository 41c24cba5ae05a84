import type { TypeOf } from '../../fields/Field.ts';
import { obj, str, struct } from '../../fields/Field.ts';
import { kindStruct } from '../../meta/ObjectMeta.ts';

const PARENT_REFERENCE = struct('v1.ParentReference', {
  group: str(),
  resource: str(),
  namespace: str(),
  name: str(),
});

const IP_ADDRESS_SPEC = struct('v1.IPAddressSpec', {
  parentRef: obj(() => PARENT_REFERENCE, { pointer: true }),
});

/** Models: networking/v1 IPAddress */
export const IP_ADDRESS_FIELDS = kindStruct('v1.IPAddress', {
  spec: obj(() => IP_ADDRESS_SPEC, { always: true }),
});

/** A decoded IPAddress. */
export type IPAddress = TypeOf<typeof IP_ADDRESS_FIELDS>;
