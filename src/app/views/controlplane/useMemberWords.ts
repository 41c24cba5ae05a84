import { useTranslation } from 'react-i18next';
import type { Translate } from '../../base/kit/translate.ts';
import type { ControlPlaneView, MemberView } from '../../../protocol/controlPlane.ts';

/** Consecutive missed heartbeats after which a follower counts as out of contact. */
const SILENT_TICKS = 3;

function isWhat(m: MemberView, view: ControlPlaneView, t: Translate<'controlplane'>): string {
  if (m.role === 'leader') {
    const lonely = m.cutOff && view.quorum > 1;
    return t(lonely ? 'is.lonely' : 'is.leader');
  }
  if (m.role === 'unstarted') return t(m.isLearner ? 'is.unstarted.learner' : 'is.unstarted');
  if (m.role !== 'follower') return t(`is.${m.role}`);
  if (m.silentTicks >= SILENT_TICKS) return t('is.silent');
  if (m.leader === '') return '';
  const { leader, vote } = m;
  if (m.isLearner) return t('is.learner', { leader });
  return vote === '' ? t('is.follower.new', { leader }) : t('is.follower', { leader, vote });
}

/** Describes a member's current activity in a sentence or two. */
export function useMemberWords(m: MemberView, view: ControlPlaneView): string {
  const { t } = useTranslation('controlplane');
  const doomed = m.log.filter((e) => e.doomed).length;
  const newest = Math.max(...view.members.map((x) => x.commit));
  const behind = newest - m.commit;
  const more = [
    doomed > 0 ? t('is.doomed', { count: doomed }) : '',
    // One heartbeat carries the commit index, so a few entries do not count as lag.
    behind > m.log.length && m.role !== 'unstarted' ? t('is.behind', { count: behind }) : '',
  ];
  return [isWhat(m, view, t), ...more].filter((s) => s !== '').join(' ');
}
