import { useTranslation } from 'react-i18next';
import type { ControlPlaneView, MemberView } from '../../../protocol/controlPlane.ts';
import { Mark } from '../../base/kit/Mark.tsx';
import { hasMajority, isReached } from './isReached.ts';
import { memberMark } from './memberMark.ts';

function Seat({ member }: { readonly member: MemberView }) {
  const { t } = useTranslation('controlplane');
  const isThere = isReached(member);
  const isLost = !isThere && member.role !== 'unstarted';
  return (
    <li className={isThere ? 'taken' : ''} title={`${member.machine}: ${t(member.role)}`}>
      <i className="centring">
        <Mark name={isLost ? 'c-down' : memberMark(member)} size={20} />
      </i>
      <span className="cut">{member.machine}</span>
    </li>
  );
}

function Row({ members }: { readonly members: readonly MemberView[] }) {
  return (
    <ul className="flex-wrap">
      {members.map((m) => (
        <Seat key={m.key} member={m} />
      ))}
    </ul>
  );
}

/** Draws a seat for each voter, the reachable ones first, and a bracket under those that a majority needs. Learners sit apart. */
export function Seats({ view }: { readonly view: ControlPlaneView }) {
  const { t } = useTranslation('controlplane');
  const { members, quorum, voters, before } = view;
  const seated = members
    .filter((m) => !m.isLearner)
    .toSorted((a, b) => Number(isReached(b)) - Number(isReached(a)));
  const learners = members.filter((m) => m.isLearner);
  return (
    <>
      <header className="flex-spread">
        <b>{t('quorum.needs')}</b>
        <span className="share" data-id="quorum/share">
          {before && (
            <span className="dim" title={t('quorum.before')}>
              {t('quorum.share', before)} →{' '}
            </span>
          )}
          <strong key={voters} className={before ? 'changed' : ''}>
            {t('quorum.share', { quorum, voters })}
          </strong>
        </span>
      </header>
      <div className="seats flex-wrap" aria-hidden>
        <div className={`needed ${hasMajority(view) ? 'enough' : ''}`}>
          <Row members={seated.slice(0, quorum)} />
          <small>{t('seats.needed')}</small>
        </div>
        {voters > quorum && <Row members={seated.slice(quorum)} />}
        {learners.length > 0 && (
          <div className="learners">
            <Row members={learners} />
            <small>{t('seats.learners')}</small>
          </div>
        )}
      </div>
    </>
  );
}
