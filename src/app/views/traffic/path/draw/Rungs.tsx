import { use } from 'react';
import { LeastType } from '../../../../base/draw/LeastType.ts';
import { fitName } from '../../../../base/draw/fitText.ts';
import { middleOf, rectAround } from '../../../../base/kit/geometry.ts';
import { Box, LabeledBox, Line, Text } from '../../../../base/draw/shapes.tsx';
import { textWidth } from '../../../../base/kit/textWidth.ts';
import { When } from './marks.tsx';
import type { Drawing } from '../drawing.ts';
import { memoByValue } from '../memoByValue.ts';
import { ladderEnd } from '../places.ts';
import { settingTime } from '../requestTime.ts';
import type { Rung } from '../rungs.ts';
import { THIN_STEP } from '../rungs.ts';
import type { Drawn } from './marks.tsx';

/** A rule before and after the packet has read it. `mark` is the path of its verdict. */
const RUNG_LOOKS = {
  unread: { fill: 'pale', tone: 'ink-1', mark: '' },
  passed: { fill: 'half', tone: 'ink-1', mark: 'm9,-5l10,10m0,-10l-10,10' },
  matched: { fill: 'mode', tone: 'on-fill', mark: 'm7,0l5,5 9,-10' },
};

interface RungProps {
  readonly rung: Rung;
  readonly spine: number;
  /** The size of the address. */
  readonly size: number;
  readonly state: keyof typeof RUNG_LOOKS;
}

const Rule = memoByValue(function Rule({ rung: { entry, box }, spine, size, state }: RungProps) {
  const [, y] = middleOf(box);
  const { x, w: width } = box;
  const text = entry.address || 'NodePorts';
  const room = width - 40 - textWidth(text, size, 'mono');
  const { fill, tone, mark } = RUNG_LOOKS[state];
  const least = Math.max(13, use(LeastType));
  return (
    <g className={state} style={{ color: `var(--${tone})` }} data-part="rung">
      <Line path={`M${spine},${y}H${x}`} tone="mode" />
      <Box rect={box} round={5} fill={fill} tone="mode" />
      {mark && <Line path={`M${x},${y}${mark}`} tone={tone} width={2.5} />}
      <Text at={[x + 28, y]} font="mono" heavy={state === 'matched'} size={size}>
        {text}
      </Text>
      {entry.name !== '' && (
        <Text
          at={[x + width - 7, y]}
          align="end"
          font="sans"
          size={Math.max(13, size - 3)}
          max={room}
          whole
        >
          {fitName(entry.name, least, room)}
        </Text>
      )}
    </g>
  );
});

/** Returns the moment at which the packet has come down to a height. */
function reached(d: Drawing, y: number) {
  const part = (y - d.plan.border) / (ladderEnd(d) - d.plan.border);
  return part <= 1 && d.moment('find', part);
}

const THIN = { tone: 'mode', width: 0.8 };
const READ = { className: 'read', fill: 'wait-fill' };

function ThinRungs({ d, rung: { entry, box, thin } }: Drawn & { rung: Rung }) {
  const heights = Array.from({ length: thin }, (_, i) => box.y + THIN_STEP * i);
  return (
    <g data-part="thin" data-rules={entry.count}>
      <Line path={heights.map((y) => `M${d.plan.spine},${y + 2}H${box.x}`).join('')} {...THIN} />
      {heights.map((y) => (
        <When key={y} when={reached(d, y)}>
          {(read) => (
            <Box rect={{ ...box, y, h: 4.5 }} round={2} fill="pale" {...THIN} {...(read && READ)} />
          )}
        </When>
      ))}
    </g>
  );
}

/** What the rules of many Services cost, beside their rungs. */
function Cost({ d }: Drawn) {
  const run = d.rungs.find((r) => r.thin > 0);
  const us = Math.round(settingTime(d.setting, d.count.services).rules);
  if (!run || !d.whatIf || d.later || us === 0 || d.setting.own < 0) return null;
  const [middle, y] = middleOf(run.box);
  const x = d.plan.large ? d.plan.spine / 2 - 2 : middle;
  const rect = rectAround([x, y], 100, d.plan.type.title + 12);
  return (
    <g data-part="cost">
      <LabeledBox
        rect={rect}
        round={4}
        fill="wait-fill"
        ink="on-wait"
        size={d.plan.type.title}
      >{`+${us} µs`}</LabeledBox>
    </g>
  );
}

function AllRungs({ d }: Drawn) {
  const { spine, type } = d.plan;
  return (
    <>
      {d.rungs.map((rung) => {
        const { index } = rung.entry;
        if (rung.thin > 0) return <ThinRungs key={index} d={d} rung={rung} />;
        const verdict = index === d.setting.own ? 'matched' : 'passed';
        return (
          <When key={index} when={reached(d, middleOf(rung.box)[1])}>
            {(read) => (
              <Rule {...{ rung, spine }} size={type.text} state={read ? verdict : 'unread'} />
            )}
          </When>
        );
      })}
      <Cost d={d} />
    </>
  );
}

/** A list of rules that is read from the top. */
export const Rungs = memoByValue(AllRungs, ({ d }) => [
  d.rungs,
  d.count,
  d.later,
  d.setting.own,
  d.setting.mode,
  d.moment('find'),
]);
