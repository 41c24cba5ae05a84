import { memo, useEffect, useRef } from 'react';
import { useTranslation } from 'react-i18next';
import { CELL, totalOf } from '../../base/draw/nodeModel.ts';
import { cellWidths } from '../../base/graph/cellWidths.ts';
import type { Layout, MachineRect } from '../../base/graph/layout.ts';
import { interiorOf } from '../../base/graph/stations.ts';
import { rectStyle } from '../../base/kit/geometry.ts';
import { readCluster } from '../../base/stores/clusterStore.ts';
import { rowListeners } from '../../base/stores/rowListeners.ts';
import { select, useView } from '../../base/stores/viewStore.ts';
import { usePodName } from './drawing/usePodName.ts';
import { podsOn, shownOn, tilesOn, useOfPods } from './usePods.ts';
import { MapButton } from './drawing/MapButton.tsx';

interface TileProps {
  readonly uid: string;
  readonly selected: boolean;
  readonly say: ReturnType<typeof usePodName>;
}

/** Renders a Pod's slot in a small rack. Its name is set outside React; `TileMarks` draws it. */
const PodTile = memo(function PodTile({ uid, selected, say }: TileProps) {
  const item = useRef<HTMLLIElement>(null);
  useEffect(() => {
    const write = (): false => {
      const pod = readCluster().pods.get(uid);
      if (pod) item.current?.setAttribute('aria-label', say(pod));
      return false;
    };
    write();
    return rowListeners.listen(uid, write);
  }, [uid, say]);
  const { namespace = '', name = '' } = readCluster().pods.get(uid) ?? {};
  return (
    <li
      ref={item}
      className={selected ? 'sel' : ''}
      data-id={`Pod/${namespace}/${name}`}
      data-uid={uid}
    >
      <MapButton title={name} aria-label={name} onClick={() => select(uid)} />
    </li>
  );
});

function uidsShown(node: string): readonly string[] {
  return tilesOn(node).map((p) => p.uid);
}

/** Returns how many Pods a tile represents, and the CPUs that all of the node's Pods request. */
function countsOn(node: string): readonly number[] {
  const running = podsOn(node).filter((pod) => !pod.hasEnded);
  return [shownOn(node).length, totalOf(running, 'milliCPU') / CELL.milliCPU];
}

/** Renders one mark for each Pod that fits into a small rack, above one bar for its CPUs. */
export function TileBody({ card, layout }: { card: MachineRect; layout: Layout }) {
  const { name: node, cpuCells = 0 } = card;
  const { t } = useTranslation('canvas');
  const say = usePodName();
  const uids = useOfPods(node, uidsShown);
  const [count = 0, cpus = 0] = useOfPods(node, countsOn);
  const more = count - uids.length;
  const isKnown = layout.apiOnly?.allPods ?? true;
  const cell = cellWidths(layout).cpu;
  const bar = rectStyle({ ...interiorOf(card, layout).cells!, w: cpuCells * cell });
  const selected = useView((s) => (uids.includes(s.selected) ? s.selected : ''));
  return (
    <>
      <ul className="tiles" aria-label={t('podsOf', { node })}>
        {uids.map((uid) => (
          <PodTile key={uid} uid={uid} selected={uid === selected} say={say} />
        ))}
        {more > 0 && (
          <li className="more" title={t('morePods', { count: more })}>
            +{more}
          </li>
        )}
      </ul>
      <div
        className="tile-bar"
        style={{ ...bar, backgroundSize: `${isKnown ? cpus * cell : 0}px` }}
        title={`${isKnown ? `${cpus} / ` : ''}${cpuCells} CPU`}
      />
    </>
  );
}
