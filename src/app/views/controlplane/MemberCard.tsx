import type { PropsWithChildren } from 'react';
import { useTranslation } from 'react-i18next';
import { formatNumber } from '../../base/kit/formatNumber.ts';
import { Mark } from '../../base/kit/Mark.tsx';
import { RichText } from '../../base/kit/RichText.tsx';
import { hasMajority } from './isReached.ts';
import { LogEnd } from './LogEnd.tsx';
import { memberMark, roleName } from './memberMark.ts';
import { type MemberProps, Neighbours } from './Neighbours.tsx';
import { useMemberWords } from './useMemberWords.ts';

/** Renders an etcd member: its role, the end of its log, and its current activity. Its children are its buttons. */
export function MemberCard({ children, ...props }: PropsWithChildren<MemberProps>) {
  const { t } = useTranslation('controlplane');
  const { member, view } = props;
  const { machine, role, term, commit, cutOff: cut, latencyMs } = member;
  const words = useMemberWords(member, view);
  const name = roleName(member, role);
  const isStarted = role !== 'unstarted';
  const bad = role === 'stopped' || cut;
  return (
    <li
      className={`flex-column member surface ${name} ${bad ? 'bad' : ''}`}
      data-id={`member/${machine}`}
    >
      <header className="flex-row">
        <Mark name={memberMark(member)} size={18} />
        <b className="cut">etcd · {machine}</b>
        <span className="role">{t(name)}</span>
      </header>
      {!isStarted && <code className="cut">{member.peerUrl}</code>}
      <dl className="flex-row">
        <dt className="dim">{t('term')}</dt>
        <dd>{term}</dd>
        <dt className="dim">{t('commit')}</dt>
        <dd>{formatNumber(commit)}</dd>
        {latencyMs > 1 && !cut && <dt className="wait dim">{t('slow', { ms: latencyMs })}</dt>}
      </dl>
      <LogEnd member={member} />
      <p className="side-text">{words}</p>
      {!isStarted && !member.isLearner && !hasMajority(view) && (
        <p className="stops side-text">
          <RichText text={t('unstarted.lost')} />
        </p>
      )}
      {isStarted && <Neighbours {...props} />}
      {isStarted && children}
    </li>
  );
}
