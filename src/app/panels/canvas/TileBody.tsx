import { memo, useEffect, useRef } from 'react';
import { useTranslation } from 'react-i18next';
import { readCluster } from '../../base/stores/clusterStore.ts';
import { rowListeners } from '../../base/stores/rowListeners.ts';
import { select, useView } from '../../base/stores/viewStore.ts';
import { usePodName } from './usePodName.ts';
import { shownOn, tilesOn, useOfPods } from './usePods.ts';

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
      <button
        type="button"
        className="nopan"
        tabIndex={-1}
        title={name}
        aria-label={name}
        onClick={() => select(uid)}
      />
    </li>
  );
});

function uidsOn(node: string): readonly string[] {
  return shownOn(node).map((p) => p.uid);
}

function uidsShown(node: string): readonly string[] {
  return tilesOn(node).map((p) => p.uid);
}

/** Renders one mark for each Pod that fits into a small rack. */
export function TileBody({ node }: { node: string }) {
  const { t } = useTranslation('canvas');
  const say = usePodName();
  const uids = useOfPods(node, uidsShown);
  const more = useOfPods(node, uidsOn).length - uids.length;
  const selected = useView((s) => (uids.includes(s.selected) ? s.selected : ''));
  return (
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
  );
}
