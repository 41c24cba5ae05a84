import { ListFilter } from 'lucide-react';
import { memo, useMemo, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { Finding } from '../../../protocol/problems.ts';
import type { ObjectRow } from '../../../protocol/rows.ts';
import type { Rect } from '../../base/kit/geometry.ts';
import { rectStyle } from '../../base/kit/geometry.ts';
import type { Layout } from '../../base/graph/layout.ts';
import { hasLowBand } from '../../base/graph/layout.ts';
import type { ShelfRow } from '../../base/graph/shelf.ts';
import { scrolledTo, shelf, steadyRows } from '../../base/graph/shelf.ts';
import type { MenuEntry } from '../../base/kit/LazyMenu.tsx';
import { KindIcon, shortKind } from '../../base/kit/KindIcon.tsx';
import { LazyMenu } from '../../base/kit/LazyMenu.tsx';
import { ProblemNumber } from '../../base/kit/ProblemNumber.tsx';
import { readCluster, useCluster, useShownCluster } from '../../base/stores/clusterStore.ts';
import { isSystem } from '../../base/stores/isSystem.ts';
import { keyOfRow } from '../../base/stores/keyOfRow.ts';
import { useProblems } from '../../base/stores/problemStore.ts';
import { isAbout } from '../../base/stores/problemKey.ts';
import { useLateSelection } from '../../base/stores/useLateSelection.ts';
import {
  drawNamespace,
  hover,
  select,
  unfoldSystem,
  useView,
} from '../../base/stores/viewStore.ts';
import { addNodePlace } from './AddNode.tsx';
import { objectDetail } from './objectDetail.ts';
import { MapButton } from './MapButton.tsx';

/** Objects on the shelf and in its menu at most; kubectl has the rest. */
const SHOWN_MAX = 40;
const LISTED_MAX = 300;

/** Height of a row with its gap, and of what is above the rows. */
const ROW_PX = 34;
const TITLE_PX = 22;
/** Height of the band's own title, and of the link to all objects. */
const BAND_TITLE_PX = 62;
const LINK_PX = 24;
const ICONS_FROM_W = 118;
/** The characters of a kind and its count that fit a row, and a slim one. */
const KIND_MAX = { roomy: 14, slim: 13 };

/** Kinds that show a ready/desired count. */
const COUNTED = new Set([
  'Deployment',
  'ReplicaSet',
  'StatefulSet',
  'DaemonSet',
  'Job',
  'ReplicationController',
]);

const Item = memo(function Item({ uid, depth, slim }: ShelfRow & { slim: boolean }) {
  const { t } = useTranslation('canvas');
  const o = useCluster((s) => s.objects[uid]);
  const selected = useView((s) => s.selected === uid);
  const problems = useProblems();
  if (!o) return null;
  const at = problems.findIndex((p) => isAbout(p, keyOfRow(o.kind, o)));
  const counted = COUNTED.has(o.kind);
  const short = counted && (o.ready < o.wanted || o.old !== undefined);
  const key = o.namespace === '' ? o.name : `${o.namespace}/${o.name}`;
  const ready = counted ? `${o.ready}/${o.wanted}` : '';
  const count = o.old ? t('oldPods', { n: o.old }) : ready;
  const isLong = o.kind.length + count.length > KIND_MAX[slim ? 'slim' : 'roomy'];
  return (
    <li
      className={`${selected ? 'sel' : ''} ${depth > 0 ? 'in' : ''} ${short ? 'short' : ''}`}
      data-id={`${o.kind}/${key}`}
      data-kin={uid}
      aria-label={t('objectItem', {
        kind: o.kind,
        key,
        count: o.old ? `${ready}, ${count}` : ready,
      })}
      title={`${o.kind} ${key}\n${objectDetail(o, t)}`}
      onPointerEnter={() => hover(uid)}
      onPointerLeave={() => hover('')}
    >
      <MapButton onClick={() => select(uid)}>
        {at < 0 ? (
          <KindIcon kind={o.kind} size={20} />
        ) : (
          <ProblemNumber n={at + 1} tone={problems[at]!.tone} />
        )}
        <b translate="no" className="cut">
          {depth > 0 ? o.name.slice(o.name.lastIndexOf('-') + 1) : o.name}
        </b>
        <span className="kind cut" translate="no">
          {isLong ? shortKind(o.kind) : o.kind}
        </span>
        <span className="n">{count}</span>
        {at >= 0 && <span className="sr">{t('hasProblem', { n: at + 1 })}</span>}
      </MapButton>
    </li>
  );
});

function entryOf({ uid, kind, namespace, name }: ObjectRow): MenuEntry {
  const act = (): void => select(uid);
  return { id: `object/${uid}`, label: name, hint: `${kind} ${namespace}`, act };
}

function useEntries(): () => readonly MenuEntry[] {
  const { t } = useTranslation('canvas');
  return () => {
    const { namespace, system } = useView.getState();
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
        act: () => drawNamespace(''),
      },
      ...names.map((name) => ({
        id: `namespace/${name}`,
        label: name,
        checked: namespace === name,
        act: () => drawNamespace(name),
      })),
      {
        id: 'namespace/system',
        label: t('systemToo'),
        apart: true,
        checked: system,
        act: () => unfoldSystem(!system),
      },
    ];
  };
}

/** Moves objects with a problem to the top, with what they own, since few rows may fit. */
function troubledFirst(
  rows: readonly ShelfRow[],
  problems: readonly Finding[],
): readonly ShelfRow[] {
  if (problems.length === 0) return rows;
  const keys = new Set(problems.flatMap((p) => [p.object, p.at]));
  const troubled: ShelfRow[] = [];
  const rest: ShelfRow[] = [];
  let group = rest;
  for (const row of rows) {
    const o = readCluster().objects[row.uid];
    if (row.depth === 0) group = o && keys.has(keyOfRow(o.kind, o)) ? troubled : rest;
    group.push(row);
  }
  return [...troubled, ...rest];
}

/** Returns the rows. `held` are those that were drawn when the pointer came. */
function useRows(held: readonly ShelfRow[] | undefined): readonly ShelfRow[] {
  const objects = useCluster((s) => s.objects);
  const namespace = useView((s) => s.namespace);
  const system = useView((s) => s.system && s.details);
  const selected = useLateSelection();
  const owner = useCluster((s) => s.pods.get(selected)?.owner ?? '');
  const cluster = useShownCluster();
  const rows = useMemo(
    () => shelf(objects, cluster.getState().pods, { namespace, isSystem, system, selected }),
    // The owner of a selected Pod may become known later.
    // oxlint-disable-next-line react-hooks/exhaustive-deps
    [objects, namespace, system, selected, owner],
  );
  const problems = useProblems();
  const ordered = useMemo(() => troubledFirst(rows, problems), [rows, problems]);
  return held ? steadyRows(held, objects, { rows: ordered, selected }) : ordered;
}

/** Returns the shelf's place: in the workers' gutter, or without a gutter beside their title. */
function placeIn(layout: Layout): Rect {
  const band = layout.bands.workers.h > 0 ? layout.bands.workers : layout.bands.controlPlane;
  if (layout.narrow) return { x: band.w - 126, y: band.y, w: 120, h: LINK_PX };
  const top = hasLowBand(layout) ? BAND_TITLE_PX - 16 : BAND_TITLE_PX;
  return {
    x: band.x + 4,
    y: band.y + top,
    w: layout.gutter - 12,
    h: band.h - top - 4 - (addNodePlace(layout)?.h ?? 0),
  };
}

/** The menu that chooses a namespace, after the name of what is shown. */
function Title() {
  const { t } = useTranslation('canvas');
  const namespace = useView((s) => s.namespace);
  const entries = useEntries();
  return (
    <p className="title">
      <span className="cut">{namespace === '' ? t('objects') : namespace}</span>
      <LazyMenu
        name={t('namespaces')}
        dataId="button/namespaces"
        className="btn bare nopan"
        entries={entries}
      >
        <ListFilter size={13} strokeWidth={1.75} aria-hidden="true" />
      </LazyMenu>
    </p>
  );
}

interface Props {
  readonly layout: Layout;
  /** The uid of an object that must be visible, in a picture that nobody can scroll. */
  readonly shows?: string;
}

/**
 * Lists objects that are on no machine: workloads, Services, configuration. Their lines appear on
 * selection. Without Details it is there only once the user has such an object.
 */
export const Shelf = memo(function Shelf({ layout, shows = '' }: Props) {
  const { t } = useTranslation('canvas');
  const [held, hold] = useState<readonly ShelfRow[]>();
  const rows = useRows(held);
  const filtered = useView((s) => s.namespace !== '');
  const box = placeIn(layout);
  const titled = (layout.details || filtered) && (layout.narrow || box.h >= TITLE_PX + LINK_PX);
  // A list that is removed under the pointer reports no leave.
  if (held && rows.length === 0) hold(undefined);
  if (rows.length === 0 && !titled) return null;
  const named = !titled && box.h >= TITLE_PX + ROW_PX;
  const slim = box.w < ICONS_FROM_W;
  const room = box.h - (titled || named ? TITLE_PX : 0);
  const whole = rows.length <= SHOWN_MAX && rows.length * ROW_PX <= Math.max(room, 0);
  const fit = whole ? rows.length : Math.floor((room - LINK_PX) / ROW_PX);
  const all = t('allObjects');
  const entries = (): readonly MenuEntry[] =>
    rows.slice(0, LISTED_MAX).map((r) => entryOf(readCluster().objects[r.uid]!));
  return (
    <div className={slim ? 'shelf slim' : 'shelf'} style={rectStyle(box)}>
      {titled && <Title />}
      {named && <p className="title">{t('objects')}</p>}
      {fit > 0 && (
        <ul
          className="nowheel"
          style={{ height: fit * ROW_PX }}
          aria-label={t('objects')}
          // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- it scrolls; the map's arrow keys reach its rows
          tabIndex={0}
          onPointerEnter={() => hold(rows)}
          onPointerDown={() => hold(rows)}
          onPointerLeave={() => hold(undefined)}
        >
          {scrolledTo(shows, rows, fit)
            .slice(0, SHOWN_MAX)
            .map((r) => (
              <Item key={r.uid} uid={r.uid} depth={r.depth} slim={slim} />
            ))}
        </ul>
      )}
      {!whole && (
        <LazyMenu name={all} dataId="button/objects" className="link nopan" entries={entries}>
          {all}
        </LazyMenu>
      )}
      {rows.length === 0 && !layout.narrow && <p>{t('noObjects')}</p>}
    </div>
  );
});
