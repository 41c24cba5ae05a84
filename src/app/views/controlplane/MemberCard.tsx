import { useTranslation } from 'react-i18next';
import type { MemberView } from '../../../protocol/controlPlane.ts';
import { Button } from '../../base/kit/Button.tsx';
import { cutOff, heal, slow, start, stop } from '../../base/session/actions.ts';
import { formatNumber } from '../../base/kit/formatNumber.ts';
import { Mark } from '../../base/kit/Mark.tsx';
import { RichText } from '../../base/kit/RichText.tsx';
import { hasMajority } from './isReached.ts';
import { LogEnd } from './LogEnd.tsx';
import { memberMark, roleName } from './memberMark.ts';
import { type MemberProps, Neighbours } from './Neighbours.tsx';
import { useMemberWords } from './useMemberWords.ts';

/** One-way latency of a member that was made slow, ms. */
const SLOW_MS = 100;

/** Renders the actions on a member's machine, each of which can be undone. */
function Doings({ member, alone }: { readonly member: MemberView; readonly alone: boolean }) {
  const { t } = useTranslation('controlplane');
  const { machine, role, cutOff: cut, latencyMs } = member;
  const ill = cut || latencyMs > 1;
  const well = !ill && !alone && role !== 'stopped';
  const all = [
    role === 'stopped'
      ? { id: 'start' as const, act: () => start(machine) }
      : { id: 'stop' as const, act: () => stop(machine) },
    ...(ill ? [{ id: 'heal' as const, act: () => heal(machine) }] : []),
    ...(well ? [{ id: 'cut' as const, act: () => cutOff(machine) }] : []),
    ...(well ? [{ id: 'slow' as const, act: () => slow(machine, SLOW_MS) }] : []),
  ] as const;
  return (
    <div className="doings flex-wrap" data-no-picture>
      {all.map(({ id, act }) => (
        <Button
          key={id}
          data-id={`${id}/${machine}`}
          aria-label={t('do.of', { what: t(`do.${id}`), machine })}
          onClick={act}
        >
          {t(`do.${id}`)}
        </Button>
      ))}
    </div>
  );
}

/** Renders an etcd member: its role, the end of its log, and its current activity. */
export function MemberCard({ member, view }: MemberProps) {
  const { t } = useTranslation('controlplane');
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
      {isStarted && <Neighbours member={member} view={view} />}
      {isStarted && <Doings member={member} alone={view.members.length === 1} />}
    </li>
  );
}
