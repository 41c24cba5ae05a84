import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { NodeCard } from '../../../base/draw/cards.tsx';
import { rectStyle } from '../../../base/kit/geometry.ts';
import { useSize } from '../../../base/kit/useSize.ts';
import { Mark } from '../../../base/kit/Mark.tsx';
import type { Board } from './Board.ts';
import { arrivals } from './Flights.tsx';
import { Grouped } from './Grouped.tsx';
import { emFor, JUNCTION_SHARE, largeBoard } from './largeBoard.ts';
import { OnBoard } from './OnBoard.tsx';
import { SceneGroup } from './SceneGroup.tsx';
import type { ShowProps } from './Show.ts';

/** The machines and the API line, with only the components that take part. */
function Machines({ board, ...p }: ShowProps & { board: Board }) {
  const { t } = useTranslation('schedule');
  const { nodes, scheduler } = p.show.first;
  const { cards, junction, width, em } = board;
  const targets = new Set(arrivals(p).all.map((a) => a.node));
  const spurs = nodes.map(({ name, controlPlane }) => {
    const { box, kubelet } = cards.get(name)!;
    const [x, y] = controlPlane ? [box.x + box.w * JUNCTION_SHARE, box.y + box.h] : kubelet;
    return `M${x} ${y}V${junction[1]}`;
  });
  return (
    <div aria-hidden="true">
      <svg className="sched-way quiet">
        <path d={`M${em / 4} ${junction[1]}H${width - em}${spurs.join('')}`} />
      </svg>
      <b className="sched-plate" style={{ top: junction[1] }}>
        API
      </b>
      {nodes.map(({ name, controlPlane }) => (
        <NodeCard
          key={name}
          node={{ name }}
          className="sched-machine"
          style={rectStyle(cards.get(name)!.box)}
        >
          {controlPlane ? (
            <p className={name === scheduler ? 'lit' : undefined}>
              <span className="scheduler">
                <Mark name={name === scheduler ? 'c-lead' : 'c-stand'} />
                {t('scheduler')}
              </span>
              <i />
              <span className="apiserver">kube-apiserver</span>
            </p>
          ) : (
            <span className={targets.has(name) ? 'kubelet lit' : 'kubelet'}>kubelet</span>
          )}
        </NodeCard>
      ))}
    </div>
  );
}

/** The scene in a box of its own. */
export function Large(p: ShowProps) {
  const [box, setBox] = useState<HTMLElement | null>(null);
  const { width, height } = useSize(box);
  const board = largeBoard(p.show, width, height);
  return (
    <div className="sched-large" ref={setBox}>
      {width > 0 && (
        <SceneGroup {...p} className="large" style={{ fontSize: emFor(width, height) }}>
          {board && <Machines {...p} board={board} />}
          {board ? (
            <OnBoard {...p} board={board} tray={false} />
          ) : (
            <Grouped {...p} closable={false} />
          )}
        </SceneGroup>
      )}
    </div>
  );
}
