import type { Kind } from '../../Kind.ts';
import { kind } from '../../Kind.ts';
import { dns1123Subdomain } from '../../meta/names.ts';
import { mapList } from '../../meta/setDefaults.ts';
import type { ServiceAccount } from './fields.ts';
import { SERVICE_ACCOUNT_FIELDS } from './fields.ts';
import { SERVICE_ACCOUNT_TABLE } from './table.ts';

/** Keeps only the names in references to Secrets. Models: cleanSecretReferences */
function withNames(o: ServiceAccount): ServiceAccount {
  return mapList(o, 'secrets', (s) => (s.name === undefined ? {} : { name: s.name }));
}

/** Models: pkg/registry/core/serviceaccount/strategy.go */
export const SERVICE_ACCOUNT: Kind = kind<ServiceAccount>({
  group: '',
  version: 'v1',
  kind: 'ServiceAccount',
  resource: 'serviceaccounts',
  shortNames: ['sa'],
  namespaced: true,
  fields: SERVICE_ACCOUNT_FIELDS,
  validateName: dns1123Subdomain,
  prepareForCreate: withNames,
  prepareForUpdate: withNames,
  deleteAnswersObject: true,
  table: SERVICE_ACCOUNT_TABLE,
});
