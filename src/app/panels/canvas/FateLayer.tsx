import type { Layout } from '../../base/graph/layout.ts';
import { fateOf } from '../../base/graph/walk.ts';
import { Mark } from '../../base/kit/Mark.tsx';
import { useWhy } from '../../base/stores/whyStore.ts';
import './fate.css';
import { useWalk } from './useWalk.ts';

/**
 * Renders the scheduler's table on the machines: they drop out filter by filter, then their scores
 * grow. The walk beside the map provides the text.
 */
export function FateLayer({ layout }: { layout: Layout }) {
  const { walk, row } = useWalk();
  const lit = useWhy((s) => s.lit);
  if (!walk) return null;
  return (
    <div aria-hidden>
      {[...layout.places.values()].map(({ name, x, y, w, h }) => {
        const f = fateOf(walk, row, name);
        const facts = lit?.node === name ? lit.facts : [];
        return (
          <div
            key={name}
            className={`fate ${f.state}${facts.length > 0 ? ' lit' : ''}`}
            data-id={`Fate/${name}`}
            style={{ left: x, top: y, width: w, height: h }}
          >
            {f.plugin !== '' && (
              <b className="fate-out">
                <Mark name="error" /> {f.plugin}
              </b>
            )}
            {f.points !== undefined && (
              <b className="fate-points">
                <i style={{ width: `${100 * f.share}%` }} />
                <span>{f.points}</span>
              </b>
            )}
            {facts.length > 0 && (
              <ul className="fate-facts">
                {facts.map((fact) => (
                  <li key={fact}>{fact}</li>
                ))}
              </ul>
            )}
          </div>
        );
      })}
    </div>
  );
}
