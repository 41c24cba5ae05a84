import { rectBetween } from '../../../../base/kit/geometry.ts';
import { Box, Disc, Plate, Text } from '../../../../base/draw/shapes.tsx';
import { When } from './marks.tsx';
import { verdictAt } from '../places.ts';
import type { Plan } from '../Plan.ts';
import { pointAt } from '../Plan.ts';
import type { Drawn } from './marks.tsx';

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
  const bar = rectBetween(
    pointAt(plan, along - half, plan.exits[0] - pad),
    pointAt(plan, along + half, plan.exits[2] + pad),
  );
  return (
    <When when={d.moment('dnat', part)}>
      {(passed) => (
        <g data-part={name}>
          {!shares && (
            <Box rect={bar} round={half} fill="panel" tone={passed ? 'ink-1' : 'ink-3'} width={3} />
          )}
          {d.exits.map((card) => {
            const lit = passed && card === d.picked;
            const at = d.onExit(along, card.exit);
            return (
              <Disc
                key={card.place}
                at={at}
                radius={lit ? 7 : 3.5}
                fill={lit ? 'data' : 'line-3'}
              />
            );
          })}
          <Text
            at={label}
            align="middle"
            tone={passed ? 'ink-1' : 'ink-3'}
            size={plan.large ? plan.type.title : 14}
          >
            {name}
          </Text>
        </g>
      )}
    </When>
  );
}

/** Where the kernel rewrites addresses, or the verdict of the rule that stops the packet. */
export function Gates({ d }: Drawn) {
  const { gate, gates, type } = d.plan;
  const end = d.steps[d.indexOf('stop')]?.attempt.end;
  if (end === 'rejected' || end === 'dropped') {
    return (
      <When when={d.moment('stop')}>
        {(done) => (
          <Plate hollow at={verdictAt(d)} tone={done ? 'fail' : 'ink-3'} size={type.text}>
            {d.failsAtHook ? 'EHOSTUNREACH' : end === 'rejected' ? 'REJECT' : 'DROP'}
          </Plate>
        )}
      </When>
    );
  }
  if (d.exits.length === 0 || d.setting.mode === 'ebpf') return null;
  if (!d.masquerades) return <Gate d={d} name="DNAT" place={gate} part={0.4} />;
  return (
    <>
      <Gate d={d} name="DNAT" place={gates[0]} part={0.3} />
      <Gate d={d} name="SNAT" place={gates[1]} part={0.5} shares={gates[1][0] === gates[0][0]} />
    </>
  );
}
