import { useTranslation } from 'react-i18next';
import type { Crossing, PacketFault, Station } from '../../../../../protocol/wholeRequest.ts';
import { Box, Disc, LabeledBox, Line, Note, Sign, Text } from '../../../../base/draw/shapes.tsx';
import type { Rect } from '../../../../base/kit/geometry.ts';
import { middleOf, rectAround } from '../../../../base/kit/geometry.ts';
import { textWidth } from '../../../../base/kit/textWidth.ts';
import { faultParams } from '../legBeat.ts';
import { isSlim } from './networkLayout.ts';
import { packetAt, wireIndex } from './networkSteps.ts';
import { Address } from './PacketCard.tsx';
import { Controls } from '../../../../base/draw/Controls.tsx';

interface Props {
  readonly crossing: Crossing;
  readonly index: number;
  readonly rect: Rect;
  /** The packet has come this far, and has ended. */
  readonly isReached: boolean;
  readonly hasEnded: boolean;
  readonly opens: boolean;
}

function InterfaceBox({
  station,
  crossing,
  index,
  rect,
  hasEnded,
  opens,
}: Props & { station: Extract<Station, { device: string }> }) {
  const { t } = useTranslation('legs');
  const { kind, device, packet, node } = station;
  const isMissed = hasEnded && !packet;
  const [, y] = middleOf(rect);
  const name = kind === 'veth' ? kind : device;
  const right = rect.x + rect.w - (opens ? 36 : 12);
  const tunnel = index < wireIndex(crossing) ? 'wrap' : 'unwrap';
  const role = kind === 'tunnel' ? tunnel : kind;
  const ip = crossing.nodes.find((own) => own.name === node)?.ip ?? '';
  return (
    <>
      <Box rect={rect} round={8} fill="raised" tone="line-3" dashed={isMissed} />
      <Text
        at={[rect.x + (kind === 'pod' && !opens ? 26 : 12), y]}
        size={20}
        tone={isMissed ? 'ink-3' : 'ink-1'}
      >
        {name}
      </Text>
      {role === 'ethernet' && (
        <Address ip={ip} rect={rectAround([right - 56, y], 112, 26)} size={20} />
      )}
      {role !== 'ethernet' && role !== 'pod' && (
        <Note at={[right, y]} align="end" size={16} max={right - rect.x - 26 - textWidth(name, 20)}>
          {t(`role.${role}`)}
        </Note>
      )}
      {opens && <Lens x={right + 18} y={y} />}
    </>
  );
}

export function Lens({ x, y }: { x: number; y: number }) {
  return (
    <Controls>
      <Disc at={[x - 1, y - 1]} radius={5.5} tone="ink-3" />
      <Line path={`M${x + 3} ${y + 3}l4 4`} tone="ink-3" />
    </Controls>
  );
}

function RouteBox({
  station,
  crossing,
  index,
  rect,
  isReached,
}: Props & { station: Extract<Station, { kind: 'route' }> }) {
  const { t } = useTranslation('legs');
  const { range, nextHop } = station;
  const [x, y, max] = [rect.x + 11, rect.y + 19, rect.w - 20];
  const size = Math.min(19, max / textWidth(`${range} ${nextHop}`, 1, 'mono'));
  const indent = textWidth(`${range} `, size, 'mono');
  const ttls = new Set([index - 1, index].map((i) => packetAt(crossing, i).ttl));
  return (
    <>
      <Box rect={rect} round={8} fill={isReached ? 'api 14' : 'panel'} tone="api" width={2.5} />
      <Text at={[x, y]} size={20} tone="api">
        {t('route')}
      </Text>
      {isReached && (
        <Text
          at={[x + max - 2, y]}
          align="end"
          size={18}
          tone="ink-2"
        >{`TTL ${[...ttls].join(' → ')}`}</Text>
      )}
      <Text at={[x, y + 30]} size={size} font="mono" max={indent - size / 2} whole>
        {range}
      </Text>
      <Text
        at={[x + indent, y + 30]}
        size={size}
        font="mono"
        heavy
        tone="api"
        max={max - indent}
        whole
      >
        {nextHop}
      </Text>
    </>
  );
}

/** The cause of a failure. Without a title it has one line. */
export function FaultBox({
  fault,
  rect,
  title,
}: {
  fault: PacketFault;
  rect: Rect;
  title?: string | undefined;
}) {
  const { t } = useTranslation('legs');
  const [, y] = middleOf(rect);
  const indent = title ? 68 : 36;
  const look = { tone: 'fail', max: rect.w - indent - 8 };
  return (
    <>
      <Box rect={rect} round={8} fill="fail 10" tone="fail" width={3} />
      {title ? (
        <>
          <Disc at={[rect.x + 34, y]} radius={22} fill="fail" />
          <Line path={`M${rect.x + 26} ${y - 8}l16 16m0 -16l-16 16`} tone="on-fill" width={4.5} />
          <Text at={[rect.x + indent, y - 15]} size={18} {...look}>
            {title}
          </Text>
        </>
      ) : (
        <Sign name="m-lost" at={[rect.x + 19, y]} size={20} />
      )}
      <Text at={[rect.x + indent, title ? y + 13 : y]} size={title ? 24 : 19} {...look}>
        {t(`fault.${fault.cause}`, faultParams(fault))}
      </Text>
    </>
  );
}

/** An interface, a route, the Service's translation or a fault. The wire is part of the trail. */
export function StationShape(props: Props) {
  const { t } = useTranslation('legs');
  const { crossing, index, rect, isReached } = props;
  const station = crossing.stations[index]!;
  if ('device' in station) return <InterfaceBox {...props} station={station} />;
  if (station.kind === 'route') return <RouteBox {...props} station={station} />;
  if (station.kind === 'wire') return null;
  if (station.kind === 'fault') {
    const title = isSlim(station) ? undefined : t('dropped');
    return (
      isReached && (
        <g className="leg-arrives">
          <FaultBox fault={station.fault} {...{ rect, title }} />
        </g>
      )
    );
  }
  const [fill, ink] = station.kind === 'proxy' ? ['ink-1', 'panel'] : ['panel', 'ink-1'];
  return (
    <LabeledBox
      {...{ rect, fill, ink }}
      round={rect.h / 2}
      tone="ink-1"
      size={16}
      max={rect.w - 16}
    >
      {t(`mark.${station.kind}`)}
    </LabeledBox>
  );
}
