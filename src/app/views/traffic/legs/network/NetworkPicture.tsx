import { type ComponentType, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Box, Line, Note, Sign, Text } from '../../../../base/draw/shapes.tsx';
import { lineThrough, middleOf } from '../../../../base/kit/geometry.ts';
import { ipOf } from '../../path/steps.ts';
import { LegFrame } from '../LegFrame.tsx';
import type { LegProps } from '../LegProps.ts';
import { Ends, NodeTank } from './Ends.tsx';
import { focusOf, networkLayout, overviewLayout } from './networkLayout.ts';
import type { NetworkStep } from './networkSteps.ts';
import { networkSteps, packetAt, responseEnd, wireIndex } from './networkSteps.ts';
import { PacketCard } from './PacketCard.tsx';
import { readoutHeight } from './ReadoutCard.tsx';
import { readoutOf } from './readoutOf.ts';
import { FaultBox, Lens, StationShape } from './StationShape.tsx';
import { type LaidCrossing, Trail, Wiring } from './Wiring.tsx';
import { Controls } from '../../../../base/draw/Controls.tsx';
import { stationKeys } from './stationKeys.ts';

interface Laid extends LegProps, LaidCrossing {
  readonly step: NetworkStep;
  /** The index of the station whose readout is open, or -1. */
  readonly open: number;
}

/** The input of the buttons over the stations. */
export type SpotsProps = Laid & { readonly onOpen: (key: string) => void };

/** The packet as it is now. At the end it is shown as it was on the wire. */
function Packet({ request: { client }, crossing, layout, step }: Laid) {
  const { t } = useTranslation('legs');
  const { stations, server } = crossing;
  const wire = wireIndex(crossing);
  const isOver = step.motion !== 'out' || step.beat.result !== undefined;
  const isOnWire = stations[wire]?.packet !== undefined && (isOver || step.reach === wire);
  const isWrapping = stations[step.reach]?.kind === 'tunnel' && step.reach < wire;
  const packet = packetAt(crossing, isOnWire || isWrapping ? wire : step.reach);
  const isBetweenPods =
    client.at === 'pod' &&
    server.namespace !== '' &&
    ipOf(packet.from) === client.ip &&
    ipOf(packet.to) === server.ip;
  const rect = layout.packet;
  const points = !layout.isUpright && (isOnWire || (isOver && wire < 0));
  // The server shows the TTL on arrival. Above the wire, it would be read as the TTL there.
  const hidesTtl = wire >= 0 && !isOver && step.reach === stations.length - 1;
  return (
    <>
      <PacketCard {...{ packet, rect, isBetweenPods, points, hidesTtl }} />
      {points && isOnWire && !packet.outer && (
        <Text at={[middleOf(rect)[0], rect.y - 22]} align="middle" size={20} tone="ink-2">
          {t('notWrapped')}
        </Text>
      )}
    </>
  );
}

function Stations({ crossing, layout, step, controls, open }: Laid) {
  const { t } = useTranslation('legs');
  const hasEnded = step.beat.result !== undefined;
  const shared = { crossing, hasEnded, opens: controls !== undefined };
  const current =
    step.motion === 'out' && !hasEnded && step.reach !== wireIndex(crossing)
      ? layout.places[step.reach]?.rect
      : undefined;
  const fault = hasEnded ? crossing.responseFault : undefined;
  const end = layout.places[responseEnd(crossing)]?.rect;
  return (
    <>
      {stationKeys(crossing).map((key, index) => {
        const { rect } = layout.places[index]!;
        return (
          rect && (
            <StationShape
              key={key}
              {...shared}
              {...{ index, rect }}
              isReached={index <= step.reach}
            />
          )
        );
      })}
      {current && (
        <Box
          key={step.reach}
          rect={current}
          round={8}
          tone="data"
          width={4}
          className="leg-arrives"
        />
      )}
      {fault && end && (
        <g className="leg-arrives">
          <Box rect={end} round={8} tone="fail" width={4} />
          <Sign name="m-lost" at={[end.x + end.w, end.y]} size={22} ground="panel" />
        </g>
      )}
      {fault && (open < 0 || layout.isUpright) && (
        <FaultBox fault={fault} rect={layout.responseFault} title={t('responseFailed')} />
      )}
    </>
  );
}

/** The line from an open station to its readout, or the hint that there are readouts. */
function Leader({ layout: { readout, places }, open }: Laid) {
  const { t } = useTranslation('legs');
  const rect = places[open]?.rect;
  const top = readout.y + 22;
  if (!rect) {
    return (
      <Controls>
        <Lens x={readout.x + 62} y={top} />
        <Note at={[readout.x + 78, top]} size={18} tone="ink-3" max={310}>
          {t('readout.hint')}
        </Note>
      </Controls>
    );
  }
  const [edge, side] =
    rect.x > readout.x + readout.w ? [readout.x + readout.w, 1] : [readout.x, -1];
  const [gutter, y] = [edge + 12 * side, rect.y + 5];
  return (
    <Line
      path={lineThrough([
        [middleOf(rect)[0], y],
        [gutter, y],
        [gutter, top],
        [edge, top],
      ])}
      tone="select"
    />
  );
}

/** The leg Network: a connection's first packet on its way through interfaces and routes. */
export function NetworkPicture({
  Spots,
  ...props
}: LegProps & { Spots?: ComponentType<SpotsProps> }) {
  const { request, controls, station = '' } = props;
  const crossing = request.crossing!;
  const [chosenAt, setChosenAt] = useState('');
  const open = stationKeys(crossing).indexOf(station);
  const readout = readoutOf(request, open);
  const steps = networkSteps(request);
  const beat = Math.min(props.beat ?? Infinity, steps.length - 1);
  const moment = `${request.id} ${beat}`;
  const { stations, fault, responseFault } = crossing;
  const hasArrived = !fault && !responseFault && steps[beat]!.reach === stations.length - 1;
  const draw = (isUpright: boolean, isLow: boolean) => {
    const isOverview = isLow && hasArrived && !readout;
    const unfolded = readout && { index: open, height: readoutHeight(readout) };
    const layout = isOverview
      ? overviewLayout(crossing)
      : networkLayout(crossing, isUpright, unfolded);
    const laid = { ...props, crossing, layout, open, step: steps[beat]! };
    // After a readout is closed, its station stays in sight until the next beat.
    const packetY = chosenAt === moment ? undefined : focusOf(layout, crossing, laid.step);
    return {
      size: layout.size,
      focusY: readout ? middleOf(layout.readout)[1] : packetY,
      layers: [
        <>
          {layout.frames.map((frame) => (
            <NodeTank key={frame.title.join()} {...{ frame, isUpright }} />
          ))}
          <Wiring {...laid} />
        </>,
        <Trail key={moment} {...laid} start={steps[beat - 1]?.reach ?? -1} />,
        <>
          <Ends {...laid} />
          {controls && !isUpright && <Leader {...laid} />}
          <Stations {...laid} />
          {!isOverview && <Packet {...laid} />}
        </>,
      ],
      controls: controls && Spots && (
        <Spots
          {...laid}
          onOpen={(key) => {
            setChosenAt(moment);
            controls.openStation(key);
          }}
        />
      ),
    };
  };
  return (
    <LegFrame
      leg="network"
      beats={steps.map((step) => step.beat)}
      isOperated={!!controls}
      {...{ beat, draw }}
    />
  );
}
