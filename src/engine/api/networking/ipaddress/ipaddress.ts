import type { Kind } from '../../Kind.ts';
import { kind } from '../../Kind.ts';
import { required } from '../../meta/FieldError.ts';
import { immutableSpec } from '../../meta/storedOnly.ts';
import type { IPAddress } from './fields.ts';
import { IP_ADDRESS_FIELDS } from './fields.ts';
import { IP_ADDRESS_TABLE } from './table.ts';
import { familyOf } from '../../../go/ip.ts';

/** Models: the registry strategy of networking/v1 IPAddress */
export const IP_ADDRESS: Kind = kind<IPAddress>({
  group: 'networking.k8s.io',
  version: 'v1',
  kind: 'IPAddress',
  resource: 'ipaddresses',
  namespaced: false,
  fields: IP_ADDRESS_FIELDS,
  validateName: (name) =>
    familyOf(name) ? [] : ['must be a valid IP address, (e.g. 10.9.8.7 or 2001:db8::ffff)'],
  noInformer: true,
  shortNames: ['ip'],
  validate: (o) => (o.spec?.parentRef ? [] : [required('spec.parentRef')]),
  validateUpdate: immutableSpec,
  table: IP_ADDRESS_TABLE,
});
