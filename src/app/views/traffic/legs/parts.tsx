import { useTranslation } from 'react-i18next';
import { Line } from '../../../base/draw/shapes.tsx';
import type { Point, Rect, Size } from '../../../base/kit/geometry.ts';
import { SpotMenu } from '../path/Over.tsx';
import type { LegProps } from './LegProps.ts';

/** A stretch of the packet's way. A new one grows when its beat opens. */
export function Stretch({ path, isNew = false }: { path: string; isNew?: boolean }) {
  const look = `path-trail ${isNew ? 'grows' : ''}`;
  return (
    <>
      <path className={`${look} wide path-halo`} d={path} pathLength={1} />
      <path className={look} d={path} pathLength={1} />
    </>
  );
}

/** An arrowhead with its tip at a point. It points right, turned by some degrees. */
export function Tip({ at, turn = 0, tone = 'data' }: { at: Point; turn?: number; tone?: string }) {
  return (
    <g transform={`translate(${at.join(' ')}) rotate(${turn})`}>
      <Line path="M0 0L-18 -11V11z" fill={tone} />
    </g>
  );
}

interface MenuProps extends LegProps {
  readonly id: 'client' | 'address';
  readonly box: Rect;
  readonly within: Size;
}

/** The menu of clients or addresses, over its part of a picture. */
export function MenuSpot({ id, request, controls, box, within }: MenuProps) {
  const { t } = useTranslation('legs');
  const entries = controls?.[id];
  if (!entries) return null;
  const name =
    id === 'client'
      ? t('path:menu.client', { name: request.client.name || t('path:browser') })
      : t('menu.address', { name: request.address });
  return <SpotMenu {...{ id, box, within, entries }} label={name} />;
}
