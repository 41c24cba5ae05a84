import { useTranslation } from 'react-i18next';
import { formatNumber } from '../../../../base/kit/formatNumber.ts';
import type { Drawing, Moment } from '../drawing.ts';
import {
  barBox,
  BORDER,
  DOWN,
  LANE,
  lineThrough,
  MIDDLE,
  REDIRECT,
  SOCKET,
  SPINE,
  UP,
} from '../geometry.ts';
import type { Card } from '../layout.ts';
import { numberOf } from '../layout.ts';
import { passedBars } from '../places.ts';
import { laneUsedAt } from './Conntrack.tsx';
import type { Drawn } from './marks.tsx';
import { At, Label, Pill } from './marks.tsx';

/** userspace: the rules, which only lead packets to kube-proxy. */
export function Redirects({ d }: Drawn) {
  const { t } = useTranslation('path');
  const { own, entries } = d.setting;
  const bars = passedBars(d.setting);
  const target = entries.find((e) => e.index === own)?.rule?.text.match(/-j (\w+)/)?.[1];
  return (
    <>
      {bars.map((entry, row) => {
        const box = barBox(row + 5 - bars.length);
        const y = box.y + 5;
        return (
          <At key={entry.index} when={d.moment('find', (y - BORDER) / (MIDDLE + 30 - BORDER))}>
            {(read) => (
              <g className={`path-rung thin ${read ? 'passed' : ''}`} data-part="rung">
                <path className="tie" d={`M${SPINE},${y}H${box.x}`} />
                <rect {...box} rx={3} />
                {entry.count > 1 && (
                  <Label at={[box.x + box.width + 6, y]} look="bold soft" size={16} max={90}>
                    {t('more', { more: formatNumber(entry.count) })}
                  </Label>
                )}
              </g>
            )}
          </At>
        );
      })}
      {target && (
        <At when={d.moment('find')}>
          {(found) => (
            <Pill at={REDIRECT} tone={found ? 'lit' : ''}>
              {target}
            </Pill>
          )}
        </At>
      )}
      <Label at={[SPINE + 22, 426]} look="soft">
        {t('redirects')}
      </Label>
    </>
  );
}

/** Returns the cards whose turn it is before and after a moment. */
function turnOf(d: Drawing): readonly [Card | undefined, Moment, Card | undefined] {
  const i = d.steps.findLastIndex((s, k) => k <= d.beat && /pick|arrive|miss/.test(s.kind));
  const step = d.steps[i];
  if (!step) return [d.previous, false, undefined];
  const card = d.cardOf(step.attempt);
  if (d.quick) return [d.previous, d.moment('pick', 0.5), card];
  return [d.previous, step.kind === 'pick' ? d.moment(i, 0.5) : true, card];
}

function Turns({ d, y }: Drawn & { y: number }) {
  const [before, when, after] = turnOf(d);
  const xOf = (nth: number): number => 750 - 52 * (d.exits.length - 1 - nth);
  const loop = lineThrough(
    [
      [750, y + 24],
      [750, y + 38],
      [xOf(0), y + 38],
      [xOf(0), y + 25],
    ],
    10,
  );
  const hasLoop = d.exits.length > 1 && d.setting.client.at !== 'outside';
  return (
    <>
      <At when={when}>
        {(done) =>
          d.exits.map((card, nth) => (
            <g
              key={card.y}
              className={`path-turn ${card === (done ? after : before) ? 'hit' : ''}`}
              data-part="turn"
            >
              <circle cx={xOf(nth)} cy={y} r={19} />
              <Label at={[xOf(nth), y]} look="centre heavy" size={20} max={32}>
                {numberOf(card)}
              </Label>
            </g>
          ))
        }
      </At>
      {hasLoop && <path className="on-solid" d={`${loop}m-5,5l5,-6 5,6`} />}
    </>
  );
}

/** userspace: kube-proxy on the path, between two connections. */
export function Arch({ d }: Drawn) {
  const { t } = useTranslation('path');
  const { client, proxyRuns, service } = d.setting;
  const top = client.at === 'outside' ? 48 : 22;
  const dial = d.steps.findIndex((s) => s.kind === 'arrive' || s.kind === 'miss');
  const proxied = service.by !== 'Headless';
  const legs = [
    { x: UP, opened: proxied && (d.bypasses || d.moment('climb', 0.6)) },
    { x: DOWN, opened: proxied && (d.bypasses || d.moment(dial, 0.2)) },
  ];
  const how = d.request?.sticky ? 'sticky' : 'scheduler.rr';
  return (
    <>
      <g className={proxied && proxyRuns ? undefined : 'unused'} data-part="arch">
        <rect className="solid" x={428} y={top} width={360} height={SOCKET - top} rx={14} />
        <Label at={[450, top + 28]} look="heavy inverse" size={26}>
          kube-proxy
        </Label>
        <Label at={[450, top + 55]} look="inverse">
          {t(proxyRuns ? how : 'down')}
        </Label>
        <Turns d={d} y={top + 36} />
        <path className="on-solid dotted" d={`M${UP},${SOCKET - 12}H${DOWN}`} />
        {legs.map(({ x, opened }, i) => (
          <g key={x}>
            <circle className="listener" cx={x} cy={SOCKET} r={9} />
            <At when={opened}>
              {(open) => (
                <Label at={[x + 16, 190]} look={`heavy ${open ? 'data' : 'faint'}`}>
                  {t('connection', { number: i + 1 })}
                </Label>
              )}
            </At>
          </g>
        ))}
      </g>
      <At when={laneUsedAt(d, 0.7)}>
        {(used) => (
          <Pill at={[412, LANE]} tone={used ? 'lit' : ''}>
            conntrack
          </Pill>
        )}
      </At>
    </>
  );
}
