import type { CSSProperties, KeyboardEvent, MouseEvent } from 'react';
import { useEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { keyIn } from '../../../base/kit/keys.ts';
import { useCluster } from '../../../base/stores/clusterStore.ts';
import { selectWhenThere } from '../../../base/stores/selectWhenThere.ts';
import { useView } from '../../../base/stores/viewStore.ts';
import { STEP } from '../useSpatialKeys.ts';
import { Button } from '../../../base/kit/Button.tsx';
import type { Painting } from './paintField.ts';
import { podsAt, stateAt } from './paintField.ts';
import type { ZoneGrid } from './ZoneGrid.ts';

interface Props extends Pick<Painting, 'field' | 'names' | 'grid'> {
  readonly scroller: HTMLElement;
  readonly width: number;
}

/** Height of the label beside the cursor, px. */
const TIP_PX = 30;

function boxOf(grid: ZoneGrid, node: number): CSSProperties {
  const [x, y] = grid.place(node);
  return { left: x - 1, top: y - 1, width: grid.size + 2, height: grid.size + 2 };
}

function scrollToNode(scroller: HTMLElement, grid: ZoneGrid, node: number): void {
  const [, y] = grid.place(node);
  const { scrollTop, clientHeight } = scroller;
  if (y < scrollTop || y + grid.pitch > scrollTop + clientHeight)
    scroller.scrollTo({ top: y - (clientHeight - grid.pitch) / 2 });
}

/** Selects nodes of the field by pointer and arrow keys, and labels the one under the cursor. */
export function FieldCursor({ field, names, grid, scroller, width }: Props) {
  const { t } = useTranslation('overview');
  const { t: say } = useTranslation('canvas');
  const selected = useView((s) => s.selected);
  const chosen = names.indexOf(
    useCluster((s) => s.pods.get(selected)?.node ?? selected.replace('Node/', '')),
  );
  const [moved, move] = useState<number>();
  const cursor = Math.min(moved ?? Math.max(chosen, 0), names.length - 1);
  useEffect(() => {
    if (chosen >= 0) scrollToNode(scroller, grid, chosen);
  }, [scroller, grid, chosen]);
  const under = ({ nativeEvent: e }: MouseEvent) => grid.at([e.offsetX, e.offsetY]);
  const onClick = (e: MouseEvent): void => {
    const node = e.type === 'click' && e.detail === 0 ? cursor : under(e);
    e.preventDefault();
    if (node === undefined) return;
    move(node);
    selectWhenThere(`Node/${names[node]}`);
  };
  const onKeyDown = (e: KeyboardEvent): void => {
    const key = keyIn('map', e);
    if (!key || key === 'choose' || key === 'menu') return;
    e.preventDefault();
    const next = grid.neighbour(cursor, STEP[key][0], STEP[key][1]);
    move(next);
    scrollToNode(scroller, grid, next);
  };
  const [x, y] = grid.place(cursor);
  const name = names[cursor];
  const status = t(`state.${stateAt(field, cursor)}`);
  return (
    <>
      <Button
        look="plain"
        className="cover"
        data-id="field/nodes"
        aria-label={say('field')}
        onClick={onClick}
        onContextMenu={onClick}
        onKeyDown={onKeyDown}
        onPointerMove={(e) => move(under(e) ?? cursor)}
        onBlur={() => move(undefined)}
      />
      {chosen >= 0 && <i className="chosen" style={boxOf(grid, chosen)} />}
      <i className="cursor" style={boxOf(grid, cursor)} />
      <ul
        className="tip"
        aria-label={say('nodes')}
        aria-live="polite"
        style={{
          left: x,
          top: y < TIP_PX ? y + grid.pitch + 4 : y - TIP_PX,
          translate: `${(-100 * x) / width}%`,
        }}
      >
        <li data-id={`Node/${name}`} aria-label={say('nodeItem', { name, status })}>
          <b translate="no">{name}</b> · {status} ·{' '}
          {t('podCount', { count: podsAt(field, cursor) })}
        </li>
      </ul>
    </>
  );
}
