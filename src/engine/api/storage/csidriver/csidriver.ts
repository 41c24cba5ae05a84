import type { Kind } from '../../Kind.ts';
import { kind } from '../../Kind.ts';
import { dns1123Subdomain } from '../../meta/names.ts';
import { mapField, setPointers, withField, withoutField } from '../../meta/setDefaults.ts';
import { semanticEqual } from '../../meta/semanticEqual.ts';
import { raisedGeneration } from '../../meta/specStrategy.ts';
import type { CSIDriver } from './fields.ts';
import { CSI_DRIVER_FIELDS } from './fields.ts';
import { CSI_DRIVER_TABLE } from './table.ts';
import { validateCsiDriver, validateCsiDriverUpdate } from './validate.ts';

const SPEC = {
  attachRequired: true,
  podInfoOnMount: false,
  storageCapacity: false,
  fsGroupPolicy: 'ReadWriteOnceWithFSType',
  requiresRepublish: false,
  seLinuxMount: false,
} as const;

function defaults(o: CSIDriver): CSIDriver {
  const s = setPointers(o.spec ?? {}, SPEC);
  const modes = s.volumeLifecycleModes?.length ? s.volumeLifecycleModes : ['Persistent' as const];
  return withField(o, 'spec', withField(s, 'volumeLifecycleModes', modes));
}

/** Drops a field whose feature gate is off. Models: PrepareForCreate, PrepareForUpdate */
function withoutPrevention(o: CSIDriver): CSIDriver {
  return mapField(o, 'spec', (s) => withoutField(s, 'preventPodSchedulingIfMissing'));
}

const TOKENS_LOGGED =
  'spec.serviceAccountTokenInSecrets is unset; if supported by this CSI driver, set to true to prevent possible logging of tokens in volume attributes';

/** Models: csiDriverStrategy WarningsOnCreate, WarningsOnUpdate */
function warnings(o: CSIDriver, old: CSIDriver | undefined): readonly string[] {
  const { tokenRequests: asked, serviceAccountTokenInSecrets: secret } = o.spec ?? {};
  if (!asked?.length || secret !== undefined) return [];
  return old && semanticEqual(asked, old.spec?.tokenRequests) ? [] : [TOKENS_LOGGED];
}

/** Models: pkg/registry/storage/csidriver/strategy.go */
export const CSI_DRIVER: Kind = kind<CSIDriver>({
  group: 'storage.k8s.io',
  version: 'v1',
  kind: 'CSIDriver',
  resource: 'csidrivers',
  namespaced: false,
  fields: CSI_DRIVER_FIELDS,
  validateName: dns1123Subdomain,
  updateSparesMeta: true,
  defaults,
  warnings,
  prepareForCreate: withoutPrevention,
  prepareForUpdate: (o, old) => raisedGeneration(withoutPrevention(o), old),
  validate: validateCsiDriver,
  validateUpdate: validateCsiDriverUpdate,
  unconditionalUpdate: false,
  deleteAnswersObject: true,
  table: CSI_DRIVER_TABLE,
});
