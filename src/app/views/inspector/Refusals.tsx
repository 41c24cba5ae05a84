import type { Answers } from '../../../protocol/questions.ts';
import { Explained } from '../../base/kit/Explained.tsx';
import { formatNumber } from '../../base/kit/formatNumber.ts';

type Refused = NonNullable<Answers['decision']>['refused'];

const NAMES_MAX = 30;

/** One entry for each reason, with all nodes that have it. */
function byReason(refused: Refused): Refused {
  const groups = new Map<string, Refused[number]>();
  for (const r of refused) {
    const key = `${r.status.plugin} ${r.status.reasons.join()}`;
    const known = groups.get(key);
    groups.set(key, known ? { ...known, nodes: [...known.nodes, ...r.nodes] } : r);
  }
  return [...groups.values()];
}

/** Renders which plugins rejected which nodes, or the Pod before filtering, and why. */
export function Refusals({ d }: { d: NonNullable<Answers['decision']> }) {
  return (
    <ul className="event-list divided">
      {byReason(d.refused).map(({ status, nodes }) => (
        <li key={`${status.plugin} ${nodes[0]}`}>
          <p>
            <b>{status.plugin}</b>
          </p>
          <Explained message={status.reasons.join(', ')} />
          <p className="dim">
            {nodes.slice(0, NAMES_MAX).join(', ')}
            {nodes.length > NAMES_MAX && ` … (${formatNumber(nodes.length)})`}
          </p>
        </li>
      ))}
      {d.refused.length === 0 && d.otherwise && (
        <li>
          <p>
            <b>{d.otherwise.plugin}</b>
          </p>
          <Explained message={d.otherwise.reasons.join(', ')} />
        </li>
      )}
    </ul>
  );
}
