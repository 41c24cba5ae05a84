import type { ReactNode } from 'react';
import { proxyMark } from '../../../../base/kit/proxyMark.ts';
import type { Drawing } from '../drawing.ts';
import { flaggedStep, flagOf } from '../flags.ts';
import type { Point } from '../geometry.ts';
import { boxAround } from '../geometry.ts';
import type { Leg } from '../legs.ts';
import { legOf } from '../legs.ts';
import type { Step } from '../steps.ts';
import type { Drawn } from './marks.tsx';
import { At, Sign } from './marks.tsx';
import { Pennant } from './Pennant.tsx';

const ORIGIN: Point = [0, 0];

/** A `late` leg begins after this part of its step. */
const LATE = 0.4;

function toneOf({ kind }: Step): string {
  if (kind === 'fail' || kind === 'bounce') return 'hollow reset';
  return kind === 'reply' ? 'hollow' : '';
}

function isDeadEnd({ kind }: Step): boolean {
  return kind === 'miss' || kind === 'stop';
}

/** Returns the steps up to the current one in which something travels. */
function travelled(d: Drawing): readonly { i: number; step: Step; leg: Leg }[] {
  return d.steps.slice(0, d.beat + 1).flatMap((step, i) => {
    const leg = legOf(d, step);
    return leg ? { i, step, leg } : [];
  });
}

function timingOf(d: Drawing, i: number, leg: Leg) {
  return d.timing(i, leg.motion === 'late' ? LATE : 0);
}

/** The way that the packet has come. It fades when the reply starts. */
export function Trail({ d }: Drawn) {
  const proxied = d.setting.mode === 'userspace' && d.request?.dials.length !== 0;
  const legs = travelled(d).filter(
    ({ step }) => step.kind !== 'bounce' && !(proxied && step.kind === 'pick'),
  );
  const strokes = (returns: boolean, width: string): ReactNode =>
    legs
      .filter(({ step }) => (toneOf(step) !== '') === returns)
      .map(({ i, step, leg }) => {
        const timing = timingOf(d, i, leg);
        if (proxied && step.kind === 'miss' && i < d.beat && !d.quick) {
          return width === 'line' && <path key={i} className="path-dead" d={leg.d} />;
        }
        const look = `path-trail ${width} ${toneOf(step)} ${timing ? `grows ${leg.motion ?? ''}` : ''}`;
        return <path key={i} className={look} style={timing} d={leg.d} pathLength={1} />;
      });
  const hasReturned = !d.quick && legs.some(({ step }) => toneOf(step) !== '');
  return (
    <>
      <g className={hasReturned ? 'path-past' : undefined}>
        {!hasReturned && !d.quick && <g className="path-halo">{strokes(false, 'wide')}</g>}
        {strokes(false, 'line')}
      </g>
      {!d.quick && <g className="path-halo">{strokes(true, 'wide')}</g>}
      {!d.quick && strokes(true, 'line')}
    </>
  );
}

interface CarriedProps extends Drawn {
  readonly i: number;
  readonly leg: Leg;
  readonly children: ReactNode;
}

/** Moves its content along a leg while that step moves, and leaves it at the end. */
function Carried({ d, i, leg, children }: CarriedProps) {
  const timing = timingOf(d, i, leg);
  if (!timing) return <g transform={`translate(${leg.end.join(' ')})`}>{children}</g>;
  const style = { ...timing, offsetPath: `path('${leg.d}')` };
  return (
    <g className={`path-carried ${leg.motion ?? ''}`} style={style}>
      {children}
    </g>
  );
}

function FlagOnPacket({ d }: Drawn) {
  const i = flaggedStep(d);
  const step = d.steps[i];
  const [flag, leg] = step ? [flagOf(d, step), legOf(d, step)] : [];
  if (!step || !flag || !leg) return null;
  // A reply carries its flag above itself until it has passed the connection's entry.
  const pennant = (
    <At when={step.kind !== 'reply' || d.moment(i, 0.75)}>
      {(isPast) => (
        <At when={flag.changesAt === undefined || d.moment(i, flag.changesAt)}>
          {(changed) => (
            <Pennant
              flag={isPast ? flag : { ...flag, side: 'above' }}
              tone={toneOf(step)}
              changed={changed}
            />
          )}
        </At>
      )}
    </At>
  );
  if (flag.stays) return <g transform={`translate(${flag.stays.join(' ')})`}>{pennant}</g>;
  return (
    <Carried key={i} d={d} i={i} leg={leg}>
      {pennant}
    </Carried>
  );
}

function Cross({ at }: { at: Point }) {
  return (
    <g data-part="cross">
      <circle className="cross" cx={at[0]} cy={at[1]} r={19} />
      <Sign name="m-lost" at={at} size={24} />
    </g>
  );
}

/** The packet with its flag, and a cross wherever one has ended. */
export function Packet({ d }: Drawn) {
  const legs = travelled(d);
  const moving = d.quick ? legs : legs.slice(-1);
  return (
    <>
      {legs
        .filter(({ step }) => isDeadEnd(step))
        .map(({ i, leg }) => (
          <At key={i} when={d.moment(i)}>
            {(done) => done && <Cross at={leg.end} />}
          </At>
        ))}
      <FlagOnPacket d={d} />
      {moving.map(({ i, step, leg }) => (
        <At key={i} when={!d.quick || d.moment(i, 0)}>
          {(begun) =>
            begun && (
              <At when={(isDeadEnd(step) || i < legs.at(-1)!.i) && d.moment(i)}>
                {(ended) =>
                  !ended && (
                    <Carried d={d} i={i} leg={leg}>
                      <g
                        className={`path-packet ${toneOf(step)} ${leg.motion ?? ''}`}
                        style={timingOf(d, i, leg)}
                        data-part="packet"
                      >
                        <rect {...boxAround(ORIGIN, 38)} rx={8} />
                        <Sign name={proxyMark(d.setting.mode)} at={ORIGIN} size={40} />
                      </g>
                    </Carried>
                  )
                }
              </At>
            )
          }
        </At>
      ))}
    </>
  );
}
