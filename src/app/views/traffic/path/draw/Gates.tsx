import { EXITS, GATE, STOP } from '../geometry.ts';
import type { Drawn } from './marks.tsx';
import { At, Label, Pill } from './marks.tsx';

interface GateProps extends Drawn {
  readonly name: string;
  readonly x: number;
  readonly labelX: number;
  readonly part: number;
}

function Gate({ d, name, x, labelX, part }: GateProps) {
  return (
    <At when={d.moment('dnat', part)}>
      {(passed) => (
        <g className={`path-gate ${passed ? 'crossed' : ''}`} data-part={name}>
          <rect x={x - 12} y={EXITS[0] - 20} width={24} height={EXITS[2] - EXITS[0] + 40} rx={12} />
          {d.exits.map((card) => {
            const lit = passed && card === d.picked;
            return (
              <circle
                key={card.y}
                className={lit ? 'lit' : undefined}
                cx={x}
                cy={card.exit}
                r={lit ? 7 : 3.5}
              />
            );
          })}
          <Label at={[labelX, 498]} look={`centre heavy ${passed ? '' : 'faint'}`} size={20}>
            {name}
          </Label>
        </g>
      )}
    </At>
  );
}

/** Where the kernel rewrites addresses, or the verdict of the rule that stops the packet. */
export function Gates({ d }: Drawn) {
  const end = d.steps[d.indexOf('stop')]?.attempt.end;
  if (end === 'rejected' || end === 'dropped') {
    return (
      <At when={d.moment('stop')}>
        {(done) => (
          <Pill at={[STOP[0] + 76, STOP[1]]} tone={done ? 'failed' : ''}>
            {end === 'rejected' ? 'REJECT' : 'DROP'}
          </Pill>
        )}
      </At>
    );
  }
  if (d.exits.length === 0) return null;
  if (!d.masquerades) return <Gate d={d} name="DNAT" x={GATE} labelX={GATE} part={0.35} />;
  return (
    <>
      <Gate d={d} name="DNAT" x={GATE - 20} labelX={GATE - 44} part={0.3} />
      <Gate d={d} name="SNAT" x={GATE + 10} labelX={GATE + 22} part={0.4} />
    </>
  );
}
