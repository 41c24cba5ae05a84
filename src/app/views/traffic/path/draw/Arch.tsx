import { useTranslation } from 'react-i18next';
import { growingRules } from '../../../../../engine/network/latency/responseTime.ts';
import { middleOf } from '../../../../base/kit/geometry.ts';
import { Box, Disc, Note, Plate, Text } from '../../../../base/draw/shapes.tsx';
import { When } from './marks.tsx';
import { formatNumber } from '../../../../base/kit/formatNumber.ts';
import type { Point } from '../../../../base/kit/geometry.ts';
import { timeText } from '../../timeText.ts';
import type { Drawing, Moment } from '../drawing.ts';
import type { Card } from '../layout.ts';
import { archBox, redirectAt } from '../places.ts';
import { requestTime } from '../requestTime.ts';
import type { Drawn } from './marks.tsx';
import { Rungs } from './Rungs.tsx';
import { FindTitle } from './titles.tsx';

/** userspace: the rules, which only lead packets to kube-proxy. */
export function Redirects({ d }: Drawn) {
  const { t } = useTranslation('path');
  const { own, entries } = d.setting;
  const target = entries.find((e) => e.index === own)?.rule?.text.match(/-j (\w+)/)?.[1];
  const run = d.whatIf && own >= 0 && !d.later ? d.rungs[0]?.box : undefined;
  const read = own + 1 + growingRules('userspace', d.count.services).dialRules;
  return (
    <g className="path-list">
      <FindTitle d={d}>{run ? t('read', { rules: formatNumber(read) }) : t('redirects')}</FindTitle>
      <Rungs d={d} />
      {run &&
        d.plan.large &&
        (['both.1', 'both.2'] as const).map((key, i) => (
          <Note key={key} at={[run.x + run.w + 10, middleOf(run)[1] - 9 + 18 * i]} size={14}>
            {t(key)}
          </Note>
        ))}
      {target && (
        <When when={d.moment('find')}>
          {(found) => (
            <Plate
              hollow
              at={redirectAt(d)}
              tone={found ? 'data' : 'ink-3'}
              size={d.plan.type.text}
            >
              {target}
            </Plate>
          )}
        </When>
      )}
    </g>
  );
}

/** Returns the cards whose turn it is before and after a moment. */
function turnOf(d: Drawing): readonly [Card | undefined, Moment, Card | undefined] {
  const i = d.steps.findLastIndex((s, k) => k <= d.beat && /pick|arrive|miss/.test(s.kind));
  const step = d.steps[i];
  if (!step) return [d.previous, false, undefined];
  return [d.previous, step.kind === 'pick' ? d.moment(i, 0.5) : true, d.cardOf(step.attempt)];
}

function Turns({ d }: Drawn) {
  const [before, when, after] = turnOf(d);
  const { turn, radius } = d.plan.arch;
  const xOf = (nth: number): number => turn[0] - 2.4 * radius * (d.exits.length - 1 - nth);
  return (
    <When when={when}>
      {(done) =>
        d.exits.map((card, nth) => {
          const isHit = card === (done ? after : before);
          const at: Point = [xOf(nth), turn[1]];
          const type = { size: radius + 2, max: 2 * radius - 5, tone: isHit ? 'ink-1' : 'panel' };
          return (
            <g key={card.place} className={isHit ? 'hit' : undefined} data-part="turn">
              <Disc {...{ at, radius }} fill={isHit ? 'panel' : 'none'} tone="panel" />
              <Text at={at} align="middle" whole {...type}>
                {card.number}
              </Text>
            </g>
          );
        })
      }
    </When>
  );
}

/** userspace: kube-proxy on the path, between two connections. */
export function Arch({ d }: Drawn) {
  const { t } = useTranslation('path');
  const { proxyRuns, service } = d.setting;
  const { arch, connections, large, upright, type } = d.plan;
  const box = archBox(d);
  const left = box.x + (large ? 18 : 12);
  const top = box.y + (large ? 28 : 20);
  const dial = d.steps.findIndex((s) => s.kind === 'arrive' || s.kind === 'miss');
  const proxied = service.by !== 'Headless';
  const legs = [
    { x: arch.up, opened: proxied && (d.bypasses || d.moment('climb', 0.6)) },
    { x: arch.down, opened: proxied && (d.bypasses || d.moment(dial, 0.2)) },
  ];
  const how = d.request?.sticky ? 'sticky' : 'scheduler.rr';
  const cost =
    large && proxied && d.request?.ok && requestTime(d.request, d.count.services, d.later).proxy;
  return (
    <g className={proxied && proxyRuns ? undefined : 'unused'} data-part="arch">
      <Box rect={box} round={13} fill="ink-1" />
      <Text at={[left, top]} tone="panel" size={type.title + 4}>
        kube-proxy
      </Text>
      {cost && (
        <Text at={[box.x + box.w - 16, top + 1]} align="end" tone="panel" size={20} max={90} whole>
          {`+${timeText(cost).join(' ')}`}
        </Text>
      )}
      <Text
        at={[left, large || upright ? arch.turn[1] : top + 26]}
        font="sans"
        tone="panel"
        size={type.text}
        max={arch.turn[0] - 6 * arch.radius - left}
        whole
      >
        {t(proxyRuns ? how : 'down')}
      </Text>
      <Turns d={d} />
      {legs.map(({ x, opened }, i) => (
        <g key={x}>
          <Disc at={[x, box.y + box.h]} radius={7} fill="panel" tone="data" width={4} />
          <When when={opened}>
            {(open) => (
              <Plate hollow at={connections[i]!} tone={open ? 'data' : 'ink-3'} size={type.text}>
                {t('connection', { number: i + 1 })}
              </Plate>
            )}
          </When>
        </g>
      ))}
    </g>
  );
}
