import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { Translate } from '../../base/kit/translate.ts';
import type { ControlPlaneView, LeaseView } from '../../../protocol/controlPlane.ts';
import { duration } from '../../base/kit/clock.ts';
import { RichText } from '../../base/kit/RichText.tsx';
import { hasMajority } from './isReached.ts';
import { Text } from '../../base/draw/shapes.tsx';
import { TimerArc } from '../../base/draw/TimerArc.tsx';

function secondsLeft(l: LeaseView, now: number): number {
  return l.seconds - (now - l.renewedAt) / 1e6;
}

interface RingProps {
  readonly lease: LeaseView;
  readonly now: number;
  readonly title: string;
  readonly children: ReactNode;
}

/** Renders the time left on a Lease before another candidate may acquire it. */
function Ring({ lease, now, title, children }: RingProps) {
  const { t } = useTranslation('controlplane');
  const left = Math.max(0, secondsLeft(lease, now));
  const part = Math.min(1, left / Math.max(1, lease.seconds));
  const tone = part < 0.6 ? 'wait' : 'ok';
  return (
    <li data-id={`lease/${lease.name}`} className="surface flex-row prose">
      <svg
        width={44}
        viewBox="-22 -22 44 44"
        role="img"
        aria-label={t('lease.left', { seconds: left.toFixed(0) })}
      >
        <TimerArc at={[0, 0]} radius={18} width={5} tone={tone} share={part} />
        <Text at={[0, 0]} align="middle" size={12} tone={left === 0 ? 'fail' : 'ink-1'}>
          {left.toFixed(left < 10 ? 1 : 0)}
        </Text>
      </svg>
      <div className="grow">
        <b>{title}</b>
        {children}
      </div>
    </li>
  );
}

/** Describes the state of a leader's Lease. */
function holding(l: LeaseView, view: ControlPlaneView, t: Translate<'controlplane'>): string {
  const { members, now } = view;
  const stuck = !hasMajority(view);
  if (secondsLeft(l, now) <= 0) return t(stuck ? 'lease.expired.stuck' : 'lease.expired');
  const holder = members.find((m) => m.machine === l.holder);
  const state = holder?.role === 'stopped' ? 'stopped' : holder?.cutOff ? 'silent' : 'held';
  return t(stuck ? `lease.${state}.stuck` : `lease.${state}`, { holder: l.holder });
}

/** Renders the leaders' Leases and the nodes' heartbeats with their remaining validity. */
export function Leases({ view }: { readonly view: ControlPlaneView }) {
  const { t } = useTranslation('controlplane');
  const { leaders, nodes, now } = view;
  const [oldest] = nodes;
  const since = oldest ? now - oldest.renewedAt : 0;
  return (
    <section className="leases" aria-label={t('leases')}>
      <ul>
        {leaders.toReversed().map((l) => (
          <Ring key={l.name} lease={l} now={now} title={l.name}>
            <p>
              <RichText text={holding(l, view, t)} />
            </p>
          </Ring>
        ))}
        {oldest && (
          <Ring lease={oldest} now={now} title={t('lease.nodes', { count: nodes.length })}>
            <p>
              {since > 12e6
                ? t('lease.nodes.late', { time: duration(since), node: oldest.name })
                : t('lease.nodes.good', { node: oldest.name })}
            </p>
          </Ring>
        )}
      </ul>
    </section>
  );
}
