import { useTranslation } from 'react-i18next';
import type { AccessCaller, ServiceAccess } from '../../../../protocol/serviceAccess.ts';
import { ServiceDisc } from '../../../base/draw/cards.tsx';
import { Box } from '../../../base/draw/shapes.tsx';
import { type Point, type Rect, rectAround } from '../../../base/kit/geometry.ts';
import { textWidth } from '../../../base/kit/textWidth.ts';
import { Fence } from '../diagram/figures.tsx';
import { Html } from './controls.tsx';
import { Cross, Label } from './wires.tsx';

/** The walls of the nodes' network and of the cluster, and the Service's outline, which is thin because it is no firewall. */
export function Walls({
  rects: [nodes, cluster, service],
  width,
}: {
  rects: readonly [Rect, Rect, Rect];
  width: number;
}) {
  return (
    <>
      <Box rect={nodes} round={width * 5} fill="line-2 20 canvas" tone="line-2" width={width} />
      <Box
        rect={cluster}
        round={width * 3.6}
        fill="ok 8 canvas"
        tone="ok 36 canvas"
        width={width}
      />
      <Box rect={service} round={width * 2.2} fill="panel" tone="line-3" width={1.5} />
    </>
  );
}

/** A part of the picture, at its place. */
export interface PartProps {
  readonly access: ServiceAccess;
  readonly rect: Rect;
}

/** The Service's name and selector. */
export function ServiceTitle({ access: { name, selector, podCount }, rect }: PartProps) {
  return (
    <Html rect={rect}>
      <div className="expose-title flex-row">
        <ServiceDisc />
        <span className="cut" title={name}>
          Service <b translate="no">{name}</b>
        </span>
        <code
          className="cut"
          title={selector.join(',')}
          data-unmatched={podCount === 0 || undefined}
        >
          {selector.join(',')}
        </code>
      </div>
    </Html>
  );
}

/** Returns the direction in which NetworkPolicies have dropped a caller's request, if they have. */
export function droppedAt(caller: AccessCaller | undefined): 'ingress' | 'egress' | undefined {
  return caller?.result?.lastStop?.gate?.direction;
}

/** The fence of the NetworkPolicies around the Pods. It has a cross at `gate` if it lets no caller in. */
export function PolicyFence({ access, rect, gate }: PartProps & { gate: Point }) {
  const { policies, callers } = access;
  if (policies.length === 0) return null;
  const tested = [callers.visitor, callers.you, callers.client, callers.entrance].filter(
    (caller) => caller?.result,
  );
  const dropped = tested.filter((caller) => droppedAt(caller) === 'ingress');
  const at: Point = [rect.x + 84, rect.y + rect.h];
  return (
    <g data-id="service/fence">
      <title>{policies.join(', ')}</title>
      <Fence box={rect} />
      <Box rect={rectAround(at, textWidth('NetworkPolicy', 18) + 14, 22)} fill="panel" />
      <Label at={at} font="bold" tone={dropped.length > 0 ? 'fail' : 'ink-2'}>
        NetworkPolicy
      </Label>
      {dropped.length > 0 && dropped.length === tested.length && <Cross at={gate} tone="fail" />}
    </g>
  );
}

/** Counts the Pods that are not drawn. */
export function MorePods({ count, at }: { count: number; at: Point }) {
  const { t } = useTranslation('serviceAccess');
  return (
    count > 0 && (
      <Label at={at} align="end" size={17}>
        {t('morePods', { count })}
      </Label>
    )
  );
}
