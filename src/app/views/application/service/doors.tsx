import { LogIn } from 'lucide-react';
import { useTranslation } from 'react-i18next';
import type { AccessEntrance, ServiceAccess } from '../../../../protocol/serviceAccess.ts';
import { Box, LabeledBox, Line, Text } from '../../../base/draw/shapes.tsx';
import { type Point, type Rect, rectAround, rectAt } from '../../../base/kit/geometry.ts';
import { textWidth } from '../../../base/kit/textWidth.ts';
import type { ServiceType } from './AccessActions.ts';
import { PortText, Suggestion } from './controls.tsx';
import type { PartProps } from './places.tsx';
import { Label } from './wires.tsx';

/** The type, and the caller that uses its door, for each wall from the outermost one. */
export const WALLS = [
  { type: 'LoadBalancer', caller: 'visitor' },
  { type: 'NodePort', caller: 'you' },
  { type: 'ClusterIP', caller: 'client' },
] as const;

/** Returns whether a Service has the door of a type. That of a load balancer may still lack its address. */
export function hasDoor({ type, callers }: ServiceAccess, door: ServiceType): boolean {
  if (door === 'LoadBalancer') return type === door || callers.visitor !== undefined;
  return door === 'NodePort' ? callers.you !== undefined : type !== 'Headless';
}

interface DoorProps extends PartProps {
  readonly type: ServiceType;
  /** Where the button is that adds a missing door. */
  readonly suggestion: Rect;
}

/** A type as a door in a wall, with its number above the name of its field. */
export function Door({ access, type, rect, suggestion }: DoorProps) {
  const { t } = useTranslation('serviceAccess');
  if (!hasDoor(access, type)) {
    if (access.type === 'Headless' || access.type === 'LoadBalancer') return null;
    return (
      <Suggestion
        rect={suggestion}
        id={`add/${type}`}
        name={type}
        label={t('setType', { type })}
        onPress={(actions) => actions.setType(type)}
      />
    );
  }
  const { x, y, w, h } = rect;
  const port = access.ports[access.portIndex]!;
  const isNodePort = type === 'NodePort';
  const isPending = type === 'LoadBalancer' && !access.callers.visitor;
  const exception = isPending
    ? '<pending>'
    : isNodePort && access.localNodes && t('someNodes', access.localNodes);
  const field =
    (isNodePort ? 'nodePort' : 'port') + (port.protocol === 'TCP' ? '' : ` ${port.protocol}`);
  const isTall = h > 100;
  const [head, middle, max] = [isTall ? 53 : 27, x + w / 2, w - 8];
  const tone = isPending ? 'wait' : 'panel';
  return (
    <g data-id={`service/door/${type}`}>
      {isNodePort &&
        isTall &&
        [12, 6].map((step) => (
          <Box
            key={step}
            rect={rectAt(x + step, y + h - 40 + step, w - 2 * step, 40)}
            fill="panel"
            tone="ink-2"
          />
        ))}
      <Box
        rect={rect}
        fill="panel"
        tone={isPending ? 'wait' : 'ink-2'}
        width={2.5}
        dashed={isPending}
      />
      {!isPending && (
        <Line
          path={`M${x} ${y + head}V${y + 10}q0 -10 10 -10h${w - 20}q10 0 10 10V${y + head}z`}
          fill="ink-2"
          tone="ink-2"
        />
      )}
      <Text
        at={[middle, y + (isTall ? 17 : 14)]}
        align="middle"
        size={isTall ? 20 : 17}
        {...{ tone, max }}
      >
        {type === 'LoadBalancer' && access.type !== type ? 'externalIPs' : type}
      </Text>
      {isTall && (
        <Label at={[middle, y + 39]} {...{ tone, max }}>
          {exception || t(`door.${type}`)}
        </Label>
      )}
      <PortText
        rect={rectAround([middle, y + (isTall ? 82 : 45)], w - 14, isTall ? 44 : 32)}
        value={isNodePort ? port.nodePort : port.port}
        size={isTall ? 30 : 26}
        field={type === 'ClusterIP' ? 'port' : undefined}
      />
      <Label at={[middle, y + h - (isTall ? 21 : 13)]} size={isTall ? 18 : 17} max={max}>
        {(!isTall && exception) || field}
      </Label>
    </g>
  );
}

/** A small door of the controller's own Service. */
export function Hatch({ at, port }: { at: Point; port: number }) {
  if (port === 0) return null;
  const rect = rectAround(at, Math.max(48, textWidth(String(port), 20) + 14), 36);
  return (
    <LabeledBox rect={rect} round={8} fill="panel" tone="ink-2" size={20}>
      {port}
    </LabeledBox>
  );
}

/** Says whose the small doors are, in two lines. */
export function HatchNote({
  entrance: { doors },
  at: [x, y],
}: {
  entrance: AccessEntrance;
  at: Point;
}) {
  const { t } = useTranslation('serviceAccess');
  const [outermost] = Object.entries(doors).find(([, port]) => port > 0) ?? [];
  return (
    outermost && (
      <>
        <Label at={[x, y]}>{t('controllers')}</Label>
        <Label at={[x, y + 22]}>{outermost}</Label>
      </>
    )
  );
}

/** The controller of an Ingress or a Gateway, which is a caller inside the cluster, with its rule. */
export function Controller({ access, rect }: PartProps) {
  const { t } = useTranslation('serviceAccess');
  const { kind, path, backendPort, misses, hasController } = access.callers.entrance!;
  const [x, y, max] = [rect.x + 10, rect.y + rect.h / 2, rect.w - 16];
  const rules = [`${path} → ${access.name}:${backendPort}`, `${path} → :${backendPort}`];
  const rule = rules.find((text) => textWidth(text, 16, 'mono') <= max) ?? `→ :${backendPort}`;
  const tone = hasController ? 'ink-2' : 'fail';
  return (
    <g data-id="service/controller">
      <title>{rules[0]}</title>
      <Box rect={rect} fill="panel" tone={tone} width={2.5} dashed={!hasController} />
      <Box rect={rectAt(x, y - 37, 28, 28)} round={7} fill="ink-2" />
      <LogIn x={x + 5} y={y - 32} size={18} color="var(--panel)" />
      <Text at={[x + 35, y - 23]} size={20} max={max - 35}>
        {kind}
      </Text>
      <Label at={[x, y + 5]} align="start" {...{ tone, max }}>
        {t(hasController ? `podOf.${kind}` : 'noController')}
      </Label>
      <Text at={[x, y + 28]} size={18} font="mono" heavy tone={misses ? 'fail' : 'ink-1'} max={max}>
        {rule}
      </Text>
    </g>
  );
}
