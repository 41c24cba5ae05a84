import { ListFilter } from 'lucide-react';
import { memo, useMemo } from 'react';
import { useTranslation } from 'react-i18next';
import type { ObjectRow } from '../../protocol/rows.ts';
import type { Layout } from '../graph/layout.ts';
import { shelf } from '../graph/shelf.ts';
import type { MenuEntry } from '../kit/LazyMenu.tsx';
import { KindIcon } from '../kit/KindIcon.tsx';
import { LazyMenu } from '../kit/LazyMenu.tsx';
import { readCluster, useCluster } from '../stores/clusterStore.ts';
import { isSystem } from '../stores/isSystem.ts';
import { useLateSelection } from '../stores/useLateSelection.ts';
import { useView } from '../stores/viewStore.ts';
import { WaitingPods } from './WaitingPods.tsx';

/** Objects on the shelf and in its menu at most; kubectl has the rest. */
const SHOWN_MAX = 40;
const LISTED_MAX = 300;

/** Height of a row with its gap, and of what is above the rows. */
const ROW_PX = 24;
const TITLE_PX = 22;

/** Kinds that show a ready/desired count. */
const COUNTED = new Set([
  'Deployment',
  'ReplicaSet',
  'StatefulSet',
  'DaemonSet',
  'Job',
  'ReplicationController',
]);

const Item = memo(function Item({ uid, depth }: { uid: string; depth: number }) {
  const { t } = useTranslation('canvas');
  const o = useCluster((s) => s.objects[uid]);
  const selected = useView((s) => s.selected === uid);
  const select = useView((s) => s.select);
  const hover = useView((s) => s.hover);
  if (!o) return null;
  const counted = COUNTED.has(o.kind);
  const short = counted && o.ready < o.wanted;
  const key = o.namespace === '' ? o.name : `${o.namespace}/${o.name}`;
  const count = counted ? `${o.ready}/${o.wanted}` : '';
  return (
    <li
      className={`${selected ? 'sel' : ''} ${depth > 0 ? 'in' : ''} ${short ? 'short' : ''}`}
      data-id={`${o.kind}/${key}`}
      data-kin={uid}
      aria-label={t('objectItem', { kind: o.kind, key, count })}
      title={`${o.kind} ${key}\n${o.detail}`}
      onPointerEnter={() => hover(uid)}
      onPointerLeave={() => hover('')}
    >
      <button type="button" className="nopan" tabIndex={-1} onClick={() => select(uid)}>
        <KindIcon kind={o.kind} size={16} />
        <span className="cut">
          {depth > 0 ? o.name.slice(o.name.lastIndexOf('-') + 1) : o.name}
        </span>
        <span className="n">{count}</span>
      </button>
    </li>
  );
});

function entryOf({ uid, kind, namespace, name }: ObjectRow): MenuEntry {
  const act = (): void => useView.getState().select(uid);
  return { id: `object/${uid}`, label: name, hint: `${kind} ${namespace}`, act };
}

function useEntries(): () => readonly MenuEntry[] {
  const { t } = useTranslation('canvas');
  return () => {
    const { namespace, system, setNamespace, setSystem } = useView.getState();
    const { objects } = readCluster();
    const names = Object.values(objects)
      .filter((o) => o.kind === 'Namespace' && (system || !isSystem(o.name)))
      .map((o) => o.name)
      .sort();
    return [
      {
        id: 'namespace/',
        label: t('allNamespaces'),
        checked: namespace === '',
        act: () => setNamespace(''),
      },
      ...names.map((name) => ({
        id: `namespace/${name}`,
        label: name,
        checked: namespace === name,
        act: () => setNamespace(name),
      })),
      {
        id: 'namespace/system',
        label: t('systemToo'),
        apart: true,
        checked: system,
        act: () => setSystem(!system),
      },
    ];
  };
}

/**
 * Lists objects that are on no machine: workloads, Services, configuration. Their lines appear on
 * selection.
 */
export const ObjectList = memo(function ObjectList({ fit = SHOWN_MAX }: { fit?: number }) {
  const { t } = useTranslation('canvas');
  const objects = useCluster((s) => s.objects);
  const namespace = useView((s) => s.namespace);
  const system = useView((s) => s.system);
  const selected = useLateSelection();
  const owner = useCluster((s) => s.pods.get(selected)?.owner ?? '');
  const entries = useEntries();
  const rows = useMemo(
    () => shelf(objects, readCluster().pods, { namespace, isSystem, system, selected }),
    // The owner of a selected Pod may become known later.
    // oxlint-disable-next-line react-hooks/exhaustive-deps
    [objects, namespace, system, selected, owner],
  );
  const all = t('allObjects', { count: rows.length });
  return (
    <>
      <p className="title">
        {namespace === '' ? t('objects') : namespace}
        <LazyMenu
          name={t('namespaces')}
          dataId="button/namespaces"
          className="btn bare nopan"
          entries={entries}
        >
          <ListFilter size={13} strokeWidth={1.75} aria-hidden="true" />
        </LazyMenu>
      </p>
      {/* oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- it scrolls; the map's arrow keys reach its rows */}
      <ul className="nowheel" aria-label={t('objects')} tabIndex={0}>
        {rows.slice(0, SHOWN_MAX).map((r) => (
          <Item key={r.uid} uid={r.uid} depth={r.depth} />
        ))}
      </ul>
      {rows.length > Math.min(fit, SHOWN_MAX) && (
        <LazyMenu
          name={all}
          dataId="button/objects"
          className="link nopan"
          entries={() => rows.slice(0, LISTED_MAX).map((r) => entryOf(objects[r.uid]!))}
        >
          {all}
        </LazyMenu>
      )}
      {rows.length === 0 && <p>{t('noObjects')}</p>}
    </>
  );
});

/**
 * The objects beside the machines, between kubectl and the browser: as many whole rows as fit.
 * With `withPods`, Pods without a node take their place, and the objects are in a menu.
 */
export function Shelf({ l, withPods }: { l: Layout; withPods: boolean }) {
  const waiting = useCluster((s) => withPods && (s.podsOn['']?.length ?? 0) > 0);
  const top = l.kubectl.y + l.kubectl.h + 6;
  const rows = Math.floor((l.browser.y - 4 - top - TITLE_PX) / ROW_PX);
  const maxHeight = TITLE_PX + rows * ROW_PX + 2;
  return (
    <div className="shelf" style={{ left: l.kubectl.x, top, maxHeight }}>
      {waiting && <WaitingPods />}
      <ObjectList fit={waiting ? 0 : rows} />
    </div>
  );
}
