import type { Kind } from '../../Kind.ts';
import { kind } from '../../Kind.ts';
import { dns1123Subdomain } from '../../meta/names.ts';
import { mapField, withoutField } from '../../meta/setDefaults.ts';
import { statusOnly } from '../../meta/specStrategy.ts';
import { STORAGE_CLASS } from '../persistentvolume/accessModes.ts';
import { defaultClaim } from './defaults.ts';
import type { PersistentVolumeClaim, PersistentVolumeClaimSpec } from './fields.ts';
import { PERSISTENT_VOLUME_CLAIM_FIELDS } from './fields.ts';
import { PERSISTENT_VOLUME_CLAIM_TABLE } from './table.ts';
import { validateClaim } from './validate.ts';
import { claimSpecWarnings } from './warnings.ts';
import { validateClaimStatusUpdate, validateClaimUpdate } from './validateUpdate.ts';

/** The older `dataSource` supports only claims and snapshots. */
function isOldSource(d: NonNullable<PersistentVolumeClaimSpec['dataSource']>): boolean {
  const group = d.apiGroup ?? '';
  if (group === '') return d.kind === 'PersistentVolumeClaim';
  return d.kind === 'VolumeSnapshot' && group === 'snapshot.storage.k8s.io';
}

/** Drops a source in another namespace, whose feature gate is off. Models: DropDisabledFields */
function withoutForeignSource(
  o: PersistentVolumeClaim,
  old: PersistentVolumeClaim | undefined,
): PersistentVolumeClaim {
  if (!o.spec?.dataSourceRef?.namespace || old?.spec?.dataSourceRef) return o;
  return mapField(o, 'spec', (s) => withoutField(s, 'dataSourceRef'));
}

/** Drops a `dataSource` of any other kind. Models: EnforceDataSourceBackwardsCompatibility */
function withoutOddSource(
  o: PersistentVolumeClaim,
  old: PersistentVolumeClaim | undefined,
): PersistentVolumeClaim {
  if (old?.spec?.dataSource || old?.spec?.dataSourceRef) return o;
  const { dataSource, ...spec } = o.spec ?? {};
  return !dataSource || spec.dataSourceRef || isOldSource(dataSource) ? o : { ...o, spec };
}

/**
 * Copies `dataSource` to `dataSourceRef`, or the reverse, when only one is set.
 * Models: NormalizeDataSources
 */
function withSources(o: PersistentVolumeClaim): PersistentVolumeClaim {
  const { dataSource, dataSourceRef } = o.spec ?? {};
  if (dataSource && !dataSourceRef) {
    return { ...o, spec: { ...o.spec, dataSourceRef: dataSource } };
  }
  if (!dataSourceRef || dataSource || dataSourceRef.namespace) return o;
  const { namespace: _, ...source } = dataSourceRef;
  return { ...o, spec: { ...o.spec, dataSource: source } };
}

/** Models: GetWarningsForPersistentVolumeClaim */
function claimWarnings(o: PersistentVolumeClaim): readonly string[] {
  const out: string[] = [];
  if (o.metadata?.annotations?.[STORAGE_CLASS] !== undefined) {
    const text = 'deprecated since v1.8; use "storageClassName" attribute instead';
    out.push(`metadata.annotations[${STORAGE_CLASS}]: ${text}`);
  }
  return [...out, ...claimSpecWarnings(o.spec ?? {}, 'spec')];
}

/** Models: pkg/registry/core/persistentvolumeclaim/strategy.go */
export const PERSISTENT_VOLUME_CLAIM: Kind = kind<PersistentVolumeClaim>({
  group: '',
  version: 'v1',
  kind: 'PersistentVolumeClaim',
  resource: 'persistentvolumeclaims',
  shortNames: ['pvc'],
  namespaced: true,
  fields: PERSISTENT_VOLUME_CLAIM_FIELDS,
  validateName: dns1123Subdomain,
  defaults: defaultClaim,
  validate: validateClaim,
  validateUpdate: validateClaimUpdate,
  validateStatusUpdate: validateClaimStatusUpdate,
  warnings: claimWarnings,
  prepareForCreate: (o) =>
    withSources(
      withoutOddSource(
        withoutForeignSource({ ...o, status: { phase: 'Pending' } }, undefined),
        undefined,
      ),
    ),
  prepareForUpdate: (o, old) =>
    withSources(
      withoutOddSource(withoutForeignSource({ ...o, status: old.status ?? {} }, old), old),
    ),
  prepareForStatusUpdate: statusOnly,
  deleteAnswersObject: true,
  table: PERSISTENT_VOLUME_CLAIM_TABLE,
});
