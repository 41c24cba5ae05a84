import { describe, expect, it } from 'vitest';
import type { AdmissionCase } from '../../../tooling/testing/admissionOf.ts';
import { admissionOf, named, UNCHANGED } from '../../../tooling/testing/admissionOf.ts';

const kind = 'PersistentVolumeClaim';
const BY_ANNOTATION = {
  metadata: { annotations: { 'volume.beta.kubernetes.io/storage-class': 'fixed' } },
};

describe('[AS23] DefaultStorageClass', () => {
  const annotations = { 'storageclass.kubernetes.io/is-default-class': 'true' };
  const { outcome } = admissionOf('DefaultStorageClass', {
    kind,
    stored: { storageclasses: [named('fast'), named('standard', {}, { annotations })] },
  });

  it.each<AdmissionCase>([
    [
      'fills in the default',
      { object: { spec: { volumeMode: 'Block' } } },
      { spec: { volumeMode: 'Block', storageClassName: 'standard' } },
    ],
    ['keeps a class', { object: { spec: { storageClassName: 'fast' } } }, UNCHANGED],
    ['keeps the choice of no class', { object: { spec: { storageClassName: '' } } }, UNCHANGED],
    ['respects the older annotation', { object: BY_ANNOTATION }, UNCHANGED],
    ['needs a default', { object: {}, stored: { storageclasses: [named('fast')] } }, UNCHANGED],
    ['leaves updates', { object: {}, old: {} }, UNCHANGED],
    ['leaves volumes', { object: {}, kind: 'PersistentVolume' }, UNCHANGED],
  ])('%s', (_, request, expected) => expect(outcome(request)).toEqual(expected));
});

describe.each([
  [kind, 'kubernetes.io/pvc-protection'],
  ['PersistentVolume', 'kubernetes.io/pv-protection'],
])('[AS23] the finalizer of a %s', (kind, finalizer) => {
  const { outcome } = admissionOf('StorageObjectInUseProtection', { kind });
  const held = (...finalizers: readonly string[]) => named('web', { spec: {} }, { finalizers });

  it.each<AdmissionCase>([
    ['is added', { object: named('web', { spec: {} }) }, held(finalizer)],
    ['comes last', { object: held('orphan') }, held('orphan', finalizer)],
    ['is not repeated', { object: held(finalizer) }, UNCHANGED],
    ['can be removed', { object: held(), old: held(finalizer) }, UNCHANGED],
  ])('%s', (_, request, expected) => expect(outcome(request)).toEqual(expected));
});

describe('[AS23] the size of a claim', () => {
  const claim = (storage: string, storageClassName?: string, phase = 'Bound') => ({
    spec: { storageClassName, volumeName: 'disk', resources: { requests: { storage } } },
    status: { phase },
  });
  const grown = (className?: string, phase?: string) => ({
    old: claim('1Gi', className, phase),
    object: claim('1025Mi', className, phase),
  });
  const { outcome, warnings } = admissionOf('PersistentVolumeClaimResize', {
    kind,
    stored: {
      storageclasses: [named('growing', { allowVolumeExpansion: true }), named('fixed')],
      persistentvolumes: [named('disk')],
    },
  });
  const FIXED =
    'only dynamically provisioned pvc can be resized and the storageclass that provisions the pvc must support resize';
  const same = { ...grown('fixed'), object: claim('1024Mi', 'fixed') };

  it.each<AdmissionCase>([
    ['grows if its class allows it', grown('growing'), UNCHANGED],
    ['does not grow otherwise', grown('fixed'), FIXED],
    ['does not grow without a class', grown(), FIXED],
    ['does not grow with a missing class', grown('none'), FIXED],
    [
      'does not grow by changing its class',
      { ...grown('growing'), old: claim('1Gi', 'fixed') },
      FIXED,
    ],
    [
      'follows the older annotation first',
      {
        old: { ...claim('1Gi', 'growing'), ...BY_ANNOTATION },
        object: { ...claim('2Gi', 'growing'), ...BY_ANNOTATION },
      },
      FIXED,
    ],
    [
      'does not grow unbound',
      grown('growing', 'Pending'),
      'Only bound persistent volume claims can be expanded',
    ],
    ['may stay', same, UNCHANGED],
    ['is free in a new claim', { object: claim('1Gi') }, UNCHANGED],
    ['is not checked with the status', { ...grown(), subresource: 'status' }, UNCHANGED],
  ])('%s', (_, request, expected) => expect(outcome(request)).toEqual(expected));

  it.each<AdmissionCase>([
    [
      'warns that the volume does not grow',
      grown('growing'),
      ['not modelled: expanding a volume that is not a cloud disk; it keeps its size'],
    ],
    ['does not warn if it stays', same, []],
    ['does not warn in a new claim', { object: claim('1Gi') }, []],
    ['does not warn with the status', { ...grown(), subresource: 'status' }, []],
  ])('%s', (_, request, expected) => expect(warnings(request)).toEqual(expected));
});
