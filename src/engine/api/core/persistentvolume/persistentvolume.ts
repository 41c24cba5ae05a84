import type { Kind } from '../../Kind.ts';
import { kind } from '../../Kind.ts';
import { defaultQuantities } from '../../meta/defaultQuantities.ts';
import { dns1123Subdomain } from '../../meta/names.ts';
import { mapField, setDefaults, withField } from '../../meta/setDefaults.ts';
import { rfc3339 } from '../../../sim/rfc3339.ts';
import type { SimTime } from '../../../sim/time.ts';
import { statusOnly } from '../../meta/specStrategy.ts';
import type { PersistentVolume } from './fields.ts';
import { defaultSources } from '../pod/defaultVolume.ts';
import { PERSISTENT_VOLUME_FIELDS, PERSISTENT_VOLUME_SPEC } from './fields.ts';
import { PERSISTENT_VOLUME_TABLE } from './table.ts';
import { validateVolume, validateVolumeUpdate, volumeWarnings } from './validate.ts';

const SPEC = { persistentVolumeReclaimPolicy: 'Retain' } as const;

function defaults(o: PersistentVolume): PersistentVolume {
  let s = setDefaults(o.spec ?? {}, SPEC);
  s = withField(s, 'volumeMode', s.volumeMode ?? 'Filesystem');
  s = mapField(s, 'capacity', defaultQuantities);
  s = defaultSources(s, PERSISTENT_VOLUME_SPEC);
  s = mapField(s, 'hostPath', (h) => withField(h, 'type', h.type ?? ''));
  const pv = withField(o, 'spec', s);
  return pv.status?.phase ? pv : { ...pv, status: { ...pv.status, phase: 'Pending' } };
}

/**
 * Sets `lastPhaseTransitionTime` when the phase changed, unless the client set it.
 * Models: PrepareForUpdate of the status
 */
function withPhaseTime(o: PersistentVolume, old: PersistentVolume, now: SimTime): PersistentVolume {
  const next = statusOnly(o, old);
  const givenTime = next.status?.lastPhaseTransitionTime;
  const moved = next.status?.phase !== old.status?.phase;
  if (!moved || (givenTime !== undefined && givenTime !== old.status?.lastPhaseTransitionTime))
    return next;
  return { ...next, status: { ...next.status, lastPhaseTransitionTime: rfc3339(now) } };
}

/** Models: pkg/registry/core/persistentvolume/strategy.go */
export const PERSISTENT_VOLUME: Kind = kind<PersistentVolume>({
  group: '',
  version: 'v1',
  kind: 'PersistentVolume',
  resource: 'persistentvolumes',
  shortNames: ['pv'],
  namespaced: false,
  fields: PERSISTENT_VOLUME_FIELDS,
  validateName: dns1123Subdomain,
  defaults,
  validate: validateVolume,
  validateUpdate: validateVolumeUpdate,
  validateStatusUpdate: () => [],
  warnings: volumeWarnings,
  prepareForCreate: (o) => {
    const at = o.metadata?.creationTimestamp;
    return { ...o, status: { phase: 'Pending', ...(at ? { lastPhaseTransitionTime: at } : {}) } };
  },
  prepareForUpdate: (o, old) => ({ ...o, status: old.status ?? {} }),
  prepareForStatusUpdate: withPhaseTime,
  deleteAnswersObject: true,
  table: PERSISTENT_VOLUME_TABLE,
});
