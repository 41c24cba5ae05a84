import { memo, type ReactNode, use } from 'react';
import { useTranslation } from 'react-i18next';
import type { Finding } from '../../../../protocol/problems.ts';
import type { ObjectRow } from '../../../../protocol/rows.ts';
import type { Rect } from '../../../base/kit/geometry.ts';
import { rectStyle } from '../../../base/kit/geometry.ts';
import type { Layout } from '../../../base/graph/layout.ts';
import { hasLowBand } from '../../../base/graph/layout.ts';
import type { ShelfRow } from '../../../base/graph/shelf.ts';
import { scrolledTo } from '../../../base/graph/shelf.ts';
import { KindIcon, shortKind } from '../../../base/kit/KindIcon.tsx';
import { ProblemNumber } from '../../../base/kit/ProblemNumber.tsx';
import { keyOfRow } from '../../../base/stores/keyOfRow.ts';
import { isAbout } from '../../../base/stores/problemKey.ts';
import { objectDetail } from '../objectDetail.ts';
import { MapButton } from './MapButton.tsx';
import { MapControls } from './MapControls.ts';
import { addNodePlace } from '../../../base/graph/labels.ts';

/** Objects on the shelf at most. */
const SHOWN_MAX = 40;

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

interface ItemProps extends Pick<ShelfRow, 'depth'> {
  readonly object: ObjectRow;
  readonly isSelected: boolean;
  readonly problems: readonly Finding[];
  readonly slim: boolean;
}

const Item = memo(function Item({ object: o, depth, isSelected, problems, slim }: ItemProps) {
  const { t } = useTranslation('canvas');
  const controls = use(MapControls);
  const { uid } = o;
  const at = problems.findIndex((p) => isAbout(p, keyOfRow(o.kind, o)));
  const counted = COUNTED.has(o.kind);
  const short = counted && (o.ready < o.wanted || o.old !== undefined);
  const key = o.namespace === '' ? o.name : `${o.namespace}/${o.name}`;
  const ready = counted ? `${o.ready}/${o.wanted}` : '';
  const count = o.old ? t('oldPods', { n: o.old }) : ready;
  const isLong = o.kind.length + count.length > KIND_MAX[slim ? 'slim' : 'roomy'];
  return (
    <li
      className={`${isSelected ? 'sel' : ''} ${depth > 0 ? 'in' : ''} ${short ? 'short' : ''}`}
      data-id={`${o.kind}/${key}`}
      data-kin={uid}
      aria-label={t('objectItem', {
        kind: o.kind,
        key,
        count: o.old ? `${ready}, ${count}` : ready,
      })}
      title={`${o.kind} ${key}\n${objectDetail(o, t)}`}
      onPointerEnter={() => controls?.hover(uid)}
      onPointerLeave={() => controls?.hover('')}
    >
      <MapButton onClick={() => controls?.select(uid)}>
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

interface Props {
  readonly rows: readonly ShelfRow[];
  /** By uid. */
  readonly objects: Readonly<Record<string, ObjectRow>>;
  readonly problems: readonly Finding[];
  readonly selected: string;
  /** The one namespace that is drawn, or ''. */
  readonly namespace: string;
  readonly layout: Layout;
  /** Without these, nobody can scroll, so the rows begin where the selected one is visible. */
  readonly controls?: {
    readonly namespaceMenu: ReactNode;
    /** Returns what follows the rows if some do not fit. */
    readonly renderRest: (count: number) => ReactNode;
    /** Is called when the pointer enters the rows, presses them or leaves them. */
    readonly onPoint: (isInside: boolean) => void;
  };
}

/** Lists objects that are on no machine: workloads, Services, configuration. Their lines appear on selection. */
export function Shelf({ rows, objects, problems, selected, namespace, layout, controls }: Props) {
  const { t } = useTranslation('canvas');
  const box = placeIn(layout);
  const titled =
    (layout.details || namespace !== '') && (layout.narrow || box.h >= TITLE_PX + LINK_PX);
  if (rows.length === 0 && !titled) return null;
  const named = !titled && box.h >= TITLE_PX + ROW_PX;
  const slim = box.w < ICONS_FROM_W;
  const height = box.h - (titled || named ? TITLE_PX : 0);
  const whole = rows.length <= SHOWN_MAX && rows.length * ROW_PX <= Math.max(height, 0);
  const fit = whole ? rows.length : Math.floor((height - LINK_PX) / ROW_PX);
  return (
    <div className={slim ? 'shelf slim' : 'shelf'} style={rectStyle(box)}>
      {titled && (
        <p className="title">
          <span className="cut">{namespace || t('objects')}</span>
          {controls?.namespaceMenu}
        </p>
      )}
      {named && <p className="title">{t('objects')}</p>}
      {fit > 0 && (
        <ul
          className="nowheel"
          style={{ height: fit * ROW_PX }}
          aria-label={t('objects')}
          // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- it scrolls; the map's arrow keys reach its rows
          tabIndex={0}
          onPointerEnter={() => controls?.onPoint(true)}
          onPointerDown={() => controls?.onPoint(true)}
          onPointerLeave={() => controls?.onPoint(false)}
        >
          {(controls ? rows : scrolledTo(selected, rows, fit))
            .slice(0, SHOWN_MAX)
            .map(({ uid, depth }) => (
              <Item
                key={uid}
                object={objects[uid]!}
                isSelected={uid === selected}
                {...{ depth, problems, slim }}
              />
            ))}
        </ul>
      )}
      {!whole && controls?.renderRest(rows.length - Math.max(0, fit))}
      {rows.length === 0 && !layout.narrow && <p>{t('noObjects')}</p>}
    </div>
  );
}
