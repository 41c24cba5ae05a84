import { Fragment } from 'react';
import type { NodeRow } from '../../../protocol/rows.ts';
import { NodeCard, PodCard } from '../../base/draw/cards.tsx';
import { nodeStateOf } from '../../base/draw/things.ts';
import type { Family } from './ownership.ts';
import { podsIn } from './ownership.ts';
import { Arrow, Claim, More, ObjectCard, type Pointers } from './parts.tsx';

const PODS_MAX = 3;

interface Props extends Pointers {
  readonly families: readonly Family[];
  readonly nodes: readonly NodeRow[];
}

/** A row for each workload across a column for each node, which shows the rule of each controller. */
export function WorkloadsOnNodes({ families, nodes, light, remarks }: Props) {
  const cardOf = (kind: string) => ({
    kind,
    remark: remarks.get(kind),
    isLit: light.includes(kind),
  });
  return (
    <div className="objects-matrix" style={{ '--nodes': nodes.length, '--rows': families.length }}>
      <div className="objects-tanks">
        {nodes.map((node) => (
          <NodeCard key={node.name} node={{ name: node.name, state: nodeStateOf(node) }} />
        ))}
      </div>
      {families.map((family, i) => (
        <div key={family.top?.uid ?? ''} className="objects-row" style={{ gridRow: i + 2 }}>
          <div className="objects-via">
            {[family.top, ...family.branches.map(({ via }) => via)].map(
              (owner) =>
                owner && (
                  <Fragment key={owner.uid}>
                    <ObjectCard {...cardOf(owner.kind)} />
                    <Arrow />
                  </Fragment>
                ),
            )}
          </div>
          {nodes.map(({ name }) => {
            const pods = podsIn(family).filter((pod) => pod.node === name);
            return (
              <div key={name} className="objects-cell">
                {pods.slice(0, PODS_MAX).map((pod) => (
                  <div key={pod.uid}>
                    <PodCard
                      pod={{ ...pod, condition: pod }}
                      note={pod.class !== 'good' && pod.status}
                      data-id={`Pod/${pod.namespace}/${pod.name}`}
                    >
                      <span className="sr">{name}</span>
                    </PodCard>
                    {pod.claims?.map((claim) => (
                      <Claim key={claim} name={claim} />
                    ))}
                  </div>
                ))}
                <More count={pods.length - PODS_MAX} />
              </div>
            );
          })}
        </div>
      ))}
    </div>
  );
}
