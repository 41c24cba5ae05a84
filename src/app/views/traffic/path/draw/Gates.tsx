import { boxBetween } from '../geometry.ts';
import { verdictAt } from '../places.ts';
import type { Plan } from '../Plan.ts';
import { pointAt } from '../Plan.ts';
import type { Drawn } from './marks.tsx';
import { At, Label, Pill } from './marks.tsx';

interface GateProps extends Drawn {
  readonly name: string;
  readonly place: Plan['gate'];
  /** The part of the step after which the packet has passed it. */
  readonly part: number;
  /** It is a second label on the gate before it. */
  readonly shares?: boolean;
}

function Gate({ d, name, place: [along, label], part, shares }: GateProps) {
  const { plan } = d;
  const [half, pad] = plan.large ? [11, 20] : [10, 16];
  const bar = boxBetween(
    pointAt(plan, along - half, plan.exits[0] - pad),
    pointAt(plan, along + half, plan.exits[2] + pad),
  );
  return (
    <At when={d.moment('dnat', part)}>
      {(passed) => (
        <g className={`path-gate ${passed ? 'crossed' : ''}`} data-part={name}>
          {!shares && <rect {...bar} rx={half} />}
          {d.exits.map((card) => {
            const lit = passed && card === d.picked;
            const [cx, cy] = d.onExit(along, card.exit);
            return (
              <circle
                key={card.place}
                className={lit ? 'lit' : undefined}
                {...{ cx, cy }}
                r={lit ? 7 : 3.5}
              />
            );
          })}
          <Label
            at={label}
            look={`centre heavy ${passed ? '' : 'faint'}`}
            size={plan.large ? 20 : 14}
          >
            {name}
          </Label>
        </g>
      )}
    </At>
  );
}

/** Where the kernel rewrites addresses, or the verdict of the rule that stops the packet. */
export function Gates({ d }: Drawn) {
  const { gate, gates, type } = d.plan;
  const end = d.steps[d.indexOf('stop')]?.attempt.end;
  if (end === 'rejected' || end === 'dropped') {
    return (
      <At when={d.moment('stop')}>
        {(done) => (
          <Pill at={verdictAt(d)} tone={done ? 'failed' : ''} size={type.text}>
            {end === 'rejected' ? 'REJECT' : 'DROP'}
          </Pill>
        )}
      </At>
    );
  }
  if (d.exits.length === 0) return null;
  if (!d.masquerades) return <Gate d={d} name="DNAT" place={gate} part={0.4} />;
  return (
    <>
      <Gate d={d} name="DNAT" place={gates[0]} part={0.3} />
      <Gate d={d} name="SNAT" place={gates[1]} part={0.5} shares={gates[1][0] === gates[0][0]} />
    </>
  );
}
