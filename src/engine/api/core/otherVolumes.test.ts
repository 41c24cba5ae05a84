import { expect, it } from 'vitest';
import type { FieldError } from '../meta/FieldError.ts';
import { checkOtherVolume } from './otherVolumes.ts';

function mistakes(type: string, source: object, persistent = false): string[] {
  const out: FieldError[] = [];
  checkOtherVolume(type, source, 'v', { out, persistent });
  return out.map((e) => `${e.field}: ${e.message}`);
}

it('validates volumes that no node here has as a real server does', () => {
  expect(mistakes('rbd', { monitors: [] })).toEqual([
    'v.rbd.monitors: Required value',
    'v.rbd.image: Required value',
  ]);
  expect(mistakes('iscsi', { targetPortal: 'a', iqn: 'b', lun: 300 })).toEqual([
    'v.iscsi.iqn: Invalid value: "b": must be valid format starting with iqn, eui, or naa',
    'v.iscsi.lun: Invalid value: 300: must be between 0 and 255, inclusive',
  ]);
  const iqn = 'iqn.2001-04.com.example:storage.disk1';
  expect(mistakes('iscsi', { targetPortal: 'a', iqn })).toEqual([]);
  expect(mistakes('fc', { targetWWNs: ['a'] })).toEqual([
    'v.fc.lun: Required value: lun is required if targetWWNs is specified',
  ]);
});

it('requires the namespace of a Secret only in a PersistentVolume', () => {
  const cinder = { volumeID: 'a', secretRef: { name: 'b' } };
  expect(mistakes('cinder', cinder)).toEqual([]);
  expect(mistakes('cinder', cinder, true)).toEqual([
    'v.cinder.secretRef.namespace: Required value',
  ]);
});
