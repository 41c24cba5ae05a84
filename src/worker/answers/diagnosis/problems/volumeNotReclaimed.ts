import type { Rule } from '../Rule.ts';
import { code, MESSAGE_MAX, plain } from '../wording.ts';

/** A released PersistentVolume is in the phase `Failed`. */
export const volumeNotReclaimed: Rule<'volume'> = {
  id: 'volume-not-reclaimed',
  of: 'volume',
  tone: 'amber',
  find({ object: { spec, status }, name }) {
    const policy = spec?.persistentVolumeReclaimPolicy ?? '';
    if (status?.phase !== 'Failed' || policy === 'Retain') return [];
    const why = plain(status.message ?? '', MESSAGE_MAX);
    const says = {
      en: `**The reclaim policy ${code(policy)} has failed for the PersistentVolume ${name},** so no claim can use it: ${why}.`,
      ko: `**PersistentVolume ${name}의 반환 정책 ${code(policy)}[이/가] 실패해** 어떤 PVC도 이 볼륨을 쓸 수 없습니다. ${why}`,
    };
    return [{ field: ['spec', 'persistentVolumeReclaimPolicy'], says }];
  },
};
