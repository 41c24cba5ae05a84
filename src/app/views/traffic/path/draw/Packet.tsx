import type { CSSProperties, ReactNode } from 'react';
import type { Point } from '../../../../base/kit/geometry.ts';
import { rectAround } from '../../../../base/kit/geometry.ts';
import { Box, Disc, Sign, Text } from '../../../../base/draw/shapes.tsx';
import { When } from './marks.tsx';
import { MODE_LOOKS } from '../../../../base/kit/modeLooks.ts';
import { flaggedStep, flagsOf } from '../flags.ts';
import { QUICK_TRAVEL_MS } from '../steps.ts';
import type { Travel } from '../travel.ts';
import { timingOf, toneOf, travelled, wayOut } from '../travel.ts';
import type { Drawn } from './marks.tsx';
import { Pennant } from './Pennant.tsx';

const ORIGIN: Point = [0, 0];

/** About this part of the way out lies within the connect hook. */
const CALL_SHARE = 0.75;

function isDeadEnd({ step: { kind } }: Travel): boolean {
  return kind === 'miss' || kind === 'stop';
}

/** Moves its content along a leg while that step moves, and leaves it at the end. */
function Carried({ d, travel, children }: Drawn & { travel: Travel; children: ReactNode }) {
  const { leg } = travel;
  const timing = timingOf(d, travel);
  if (!timing) return <g transform={`translate(${leg.end.join(' ')})`}>{children}</g>;
  const style = { ...timing, offsetPath: `path('${leg.d}')` };
  return (
    <g className={`path-carried ${leg.motion ?? ''}`} style={style}>
      {children}
    </g>
  );
}

function Flags({ d, travel }: Drawn & { travel: Travel }) {
  const { i, step, leg } = travel;
  const after = (part: number | undefined) => part === undefined || d.moment(i, part);
  return flagsOf(d, step).map((flag) => {
    const { stays, side, showsAt, changesAt } = flag;
    // A reply carries its flag above itself until it has passed the connection's entry.
    const turnsAt = step.kind === 'reply' && !stays ? 0.75 : showsAt;
    const pennant = (
      <When when={after(turnsAt)}>
        {(isPast) =>
          (isPast || !stays) && (
            <When when={after(changesAt)}>
              {(changed) => (
                <Pennant
                  {...{ d, changed }}
                  flag={isPast ? flag : { ...flag, side: 'above' }}
                  end={isPast ? (stays ?? leg.end) : undefined}
                  tone={toneOf(step)}
                />
              )}
            </When>
          )
        }
      </When>
    );
    return stays ? (
      <g key={side} transform={`translate(${stays.join(' ')})`}>
        {pennant}
      </g>
    ) : (
      <Carried key={side} d={d} travel={travel}>
        {pennant}
      </Carried>
    );
  });
}

function Crosses({ d, when }: Drawn & { when: (travel: Travel) => number | boolean }) {
  const { packet } = d.plan;
  return travelled(d)
    .filter(isDeadEnd)
    .map((travel) => (
      <When key={travel.i} when={when(travel)}>
        {(done) =>
          done && (
            <g data-part="cross">
              <Disc at={travel.leg.end} radius={packet / 2} fill="panel" tone="fail" width={3} />
              <Sign name="m-lost" at={travel.leg.end} size={packet * 0.62} />
            </g>
          )
        }
      </When>
    ));
}

function Parcel({ d, look, style }: Drawn & { look: string; style?: CSSProperties | undefined }) {
  return (
    <g className={`path-packet ${look}`} style={style} data-part="packet">
      <Box rect={rectAround(ORIGIN, d.plan.packet)} round={7} />
      <Sign name={MODE_LOOKS[d.setting.mode].mark} at={ORIGIN} size={d.plan.packet + 2} />
    </g>
  );
}

/** The client's call of `connect()`. It is round, because no packet exists yet. */
function Call({ d: { plan }, tone }: Drawn & { tone: string }) {
  return (
    <g data-part="call">
      <Disc at={ORIGIN} radius={plan.packet / 2} fill="panel" tone={tone} width={3} />
      <Text at={[0, -1]} align="middle" tone={tone} size={plan.packet / 2}>
        ( )
      </Text>
    </g>
  );
}

/** The packet with its flags, and a cross wherever one has ended. */
export function Packet({ d }: Drawn) {
  const legs = travelled(d);
  const flagged = legs.find(({ i }) => i === flaggedStep(d));
  const last = d.rests ? undefined : legs.at(-1);
  return (
    <>
      <Crosses d={d} when={({ i }) => d.moment(i)} />
      {flagged && <Flags key={`flags ${flagged.i}`} d={d} travel={flagged} />}
      {last && (
        <When key={last.i} when={isDeadEnd(last) && d.moment(last.i)}>
          {(ended) =>
            !ended && (
              <Carried d={d} travel={last}>
                {d.isCall(last.step) ? (
                  <Call d={d} tone={toneOf(last.step) ? 'fail' : 'mode'} />
                ) : (
                  <Parcel
                    d={d}
                    look={`${toneOf(last.step)} ${last.leg.motion ?? ''}`}
                    style={timingOf(d, last)}
                  />
                )}
              </Carried>
            )
          }
        </When>
      )}
    </>
  );
}

/** One of many requests: its packet takes the whole way out in one movement. */
export function QuickPacket({ d }: Drawn) {
  const style = { animationDuration: `${QUICK_TRAVEL_MS}ms`, offsetPath: `path('${wayOut(d)}')` };
  return (
    <>
      <g className="path-carried steady" style={style}>
        <When when={!d.hooks || d.bypasses || (!d.failsAtHook && QUICK_TRAVEL_MS * CALL_SHARE)}>
          {(isSent) => (isSent ? <Parcel d={d} look="" /> : <Call d={d} tone="mode" />)}
        </When>
      </g>
      <Crosses d={d} when={() => QUICK_TRAVEL_MS} />
    </>
  );
}
