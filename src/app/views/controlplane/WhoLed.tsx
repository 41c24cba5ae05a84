import { useTranslation } from 'react-i18next';
import type { ControlPlaneView, MemberView } from '../../../protocol/controlPlane.ts';
import { clockParts, duration } from '../../base/kit/clock.ts';
import { roleName } from './memberMark.ts';
import { changeOf, chartStart } from './reigns.ts';

interface Props {
  readonly view: ControlPlaneView;
}

interface TrackProps {
  readonly member: MemberView;
  readonly start: number;
  readonly now: number;
}

/** A member's roles as bars over time. */
function Track({ member, start, now }: TrackProps) {
  const { t } = useTranslation('controlplane');
  const { machine, roles } = member;
  const at = (us: number): number => (100 * Math.max(0, us - start)) / (now - start);
  return (
    <li>
      <b className="cut">{machine}</b>
      <div className="track">
        {roles.map((r, i) => {
          const left = at(r.from);
          const width = at(roles[i + 1]?.from ?? now) - left;
          if (width <= 0) return null;
          const name =
            r.role === 'leader' ? t('led.term', { term: r.term }) : t(roleName(member, r.role));
          return (
            <span
              key={r.from}
              className={`cut ${r.role}`}
              title={name}
              style={{ left: `${left}%`, width: `${width}%` }}
            >
              {width > 6 && name}
            </span>
          );
        })}
      </div>
    </li>
  );
}

/** Renders the leaders over time and the length of periods without one. */
export function WhoLed({ view }: Props) {
  const { t } = useTranslation('controlplane');
  const { members, now } = view;
  const start = chartStart(view);
  const change = changeOf(view);
  const clock = (us: number): string => clockParts(Math.floor(us))[0];
  return (
    <section className="led surface" aria-label={t('led')} data-id="region/led">
      <header className="flex-spread">
        <b>{t('led')}</b>
        <output className="prose" data-id="led/change">
          {change?.is === 'since' &&
            t('led.since', { machine: change.machine, at: clock(change.at) })}
          {change && change.is !== 'since' && t(`led.${change.is}`, { time: duration(change.us) })}
        </output>
      </header>
      <ul>
        {members.map((m) => (
          <Track key={m.key} member={m} start={start} now={now} />
        ))}
      </ul>
      <footer className="flex-spread">
        <span>{clock(start)}</span>
        <span>{clock(now)}</span>
      </footer>
    </section>
  );
}
