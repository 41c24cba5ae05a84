import { Fragment } from 'react';
import { useTranslation } from 'react-i18next';
import type { AccessCaller, ServiceAccess } from '../../../../protocol/serviceAccess.ts';
import { Plate, Text } from '../../../base/draw/shapes.tsx';
import { type Point, rectAround, rectAt, type Size } from '../../../base/kit/geometry.ts';
import { Backend, isPlugged, Plug, plugPlace } from './Backend.tsx';
import { Caller, placeOf, PLACES } from './Caller.tsx';
import { causeOf } from './causeOf.ts';
import { Controller, Door, hasDoor, Hatch, HatchNote, WALLS } from './doors.tsx';
import { droppedAt, MorePods, PolicyFence, ServiceTitle, Walls } from './places.tsx';
import { StopForward } from './StopForward.tsx';
import { arrives, Cross, Label, StrayPlug, Wire, Wires } from './wires.tsx';
import type { Way } from './wording.ts';
import { tellingBackend } from './tellingBackend.ts';

/** The size of the narrow picture in its own units. */
const NARROW: Size = { width: 366, height: 664 };

/** For each place: the middle of its caller, and its inner wall. */
const ROWS = [
  { caller: 62, wall: 112 },
  { caller: 190, wall: 250 },
  { caller: 328, wall: 388 },
] as const;
const [INTERNET, NODES, CLUSTER] = ROWS;
const DOORS_X = 96;
/** The controller's doors leave room for their note on the left. */
const HATCHES_X = 144;
const CALLERS_X = 186;
const SOCKET: Point = [192, 530];

interface Props {
  readonly access: ServiceAccess;
}

const card = (y: number) => rectAt(CALLERS_X, y - 40, 162, 80);

/** Returns the way from a caller to the left and then down. */
const downFrom = (y: number, end: number, x = DOORS_X): Point[] => [
  [CALLERS_X, y - 12],
  [x, y - 12],
  [x, end],
];

function WallDoor({ access, index }: Props & { index: number }) {
  const { wall } = ROWS[index]!;
  return (
    <Door
      access={access}
      type={WALLS[index]!.type}
      rect={rectAt(DOORS_X - 68, wall - 34, 136, 84)}
      suggestion={rectAround([DOORS_X, wall + 26], 144, 36)}
    />
  );
}

/** Returns the wire from a caller inside the cluster to the ClusterIP. */
function innerWire(access: ServiceAccess, caller: AccessCaller & { misses: boolean }) {
  const hasTip = hasDoor(access, 'ClusterIP') && !caller.misses;
  const stray: Point[] = [
    [CALLERS_X, CLUSTER.caller],
    [150, CLUSTER.caller],
  ];
  return {
    through: caller.misses ? stray : downFrom(CLUSTER.caller, CLUSTER.wall - 34),
    hasTip,
    isLit: arrives(caller),
  };
}

function ServiceWay({ access }: Props) {
  const { visitor, you, client } = access.callers;
  const isBridged = hasDoor(access, 'LoadBalancer') && !you;
  const outer = [visitor, you].map((caller, i) => {
    const { caller: y, wall } = ROWS[i]!;
    const isOpen = hasDoor(access, WALLS[i]!.type);
    const end: Point = [i === 1 && isBridged ? 146 : DOORS_X, wall - (isOpen ? 34 : 19)];
    const through: Point[] = [[CALLERS_X, y - 12], [end[0], y - 12], end];
    return { through, end, hasTip: isOpen, isLit: arrives(caller), dashed: isOpen && !caller };
  });
  const inner: Point = [DOORS_X, CLUSTER.wall - 34];
  return (
    <>
      <Wires
        all={[
          ...outer,
          hasDoor(access, 'LoadBalancer') && {
            through: [[DOORS_X, INTERNET.wall], you ? outer[1]!.end : inner],
            hasTip: true,
            isLit: arrives(visitor),
          },
          you && {
            through: [[DOORS_X, NODES.wall], inner],
            hasTip: true,
            isLit: arrives(visitor, you),
          },
          client && innerWire(access, client),
        ]}
      />
      {outer.map((way) => !way.hasTip && <Cross key={way.end[1]} at={way.end} />)}
      {client?.misses && <StrayPlug at={[146, CLUSTER.caller]} turn={172} port={client.port} />}
      {droppedAt(client) === 'egress' && <Cross at={[160, CLUSTER.caller - 8]} tone="fail" />}
      {WALLS.map(({ caller }, index) => (
        <Fragment key={caller}>
          <Caller access={access} id={caller} rect={card(ROWS[index]!.caller)} />
          <WallDoor {...{ access, index }} />
        </Fragment>
      ))}
    </>
  );
}

function EntranceWay({ access }: Props) {
  const { entrance } = access.callers;
  const isPublic = placeOf(access, 'entrance') === 'internet';
  const { caller: y, wall } = isPublic ? INTERNET : NODES;
  return (
    <>
      {entrance && (
        <>
          <Wire
            through={[...downFrom(y, 296, HATCHES_X), [CALLERS_X, 296]]}
            isLit={arrives(entrance)}
            dashed={!entrance.hasController}
          />
          <Wire {...innerWire(access, entrance)} dashed={!entrance.hasController} />
          {entrance.misses && (
            <StrayPlug at={[146, CLUSTER.caller]} turn={172} port={entrance.backendPort} />
          )}
          <Hatch at={[HATCHES_X, INTERNET.wall]} port={entrance.doors.LoadBalancer} />
          <Hatch
            at={[HATCHES_X, NODES.wall]}
            port={entrance.doors.NodePort || entrance.doors.hostPort}
          />
          <HatchNote entrance={entrance} at={[76, wall - 52]} />
          <Controller access={access} rect={rectAt(CALLERS_X, 286, 162, 92)} />
        </>
      )}
      <Caller access={access} id="entrance" rect={card(y)} />
      <WallDoor access={access} index={2} />
    </>
  );
}

function ForwardWay({ access }: Props) {
  const { t } = useTranslation('serviceAccess');
  const { forward } = access.callers;
  const [x, y] = SOCKET;
  const fails = forward?.result?.hasArrived === false;
  return (
    <>
      {forward && (
        <>
          <Wire
            through={[...downFrom(NODES.caller, y), [x - 9, y]]}
            isLit={!fails}
            isTunnel
            hasTip
          />
          <Plate at={[DOORS_X, 296]} tone="api" size={17} hollow>
            kube-apiserver
          </Plate>
          <Plate at={[DOORS_X, 346]} tone="api" size={17} hollow>
            kubelet
          </Plate>
          <Label at={[104, y + 40]} size={17} tone={fails ? 'fail' : 'api'} max={164}>
            {t('toOnePod', { port: forward.podPort })}
          </Label>
          {fails && <Cross at={[x - 28, y]} tone="fail" />}
        </>
      )}
      <Caller access={access} id="forward" rect={card(NODES.caller)} />
      {forward && <StopForward card={card(NODES.caller)} />}
    </>
  );
}

const WAYS = { service: ServiceWay, entrance: EntranceWay, forward: ForwardWay };

/** Returns the sizes of a way's picture, the fullest first. A lower one omits places from which no client calls, unless the way `isChosen`. */
export function narrowSizes(access: ServiceAccess, way: Way, isChosen = false): Size[] {
  const within = (wall: number): Size => ({ ...NARROW, height: NARROW.height - wall + 4 });
  const hasInternet = way === 'service' || placeOf(access, way) === 'internet';
  if (!hasInternet) return [within(INTERNET.wall)];
  const { visitor, you } = access.callers;
  // The closed doors matter less than the ports, and than a fault, whose callout takes their room.
  const isInside = way === 'service' && !visitor && !you && (!isChosen || causeOf(access));
  return isInside ? [NARROW, within(NODES.wall)] : [NARROW];
}

/** One way into a Service, running downward to one Pod. */
export function NarrowPicture({ access, way, height }: Props & { way: Way; height: number }) {
  const { t } = useTranslation('serviceAccess');
  const { backends, callers } = access;
  const isDirect = way === 'forward';
  const backend = isDirect ? backends.at(-1) : tellingBackend(access);
  const slot = { access, backend, at: SOCKET };
  const plug = plugPlace(slot);
  const isLit =
    isPlugged(slot) &&
    (way === 'entrance'
      ? arrives(callers.entrance)
      : arrives(callers.visitor, callers.you, callers.client));
  const through: Point[] = [
    [DOORS_X, CLUSTER.wall - 34],
    [DOORS_X, 412],
    [48, 412],
    [48, plug[1]],
    plug,
  ];
  const ShownWay = WAYS[way];
  const size = { ...NARROW, height };
  const top = NARROW.height - size.height;
  return (
    <svg
      className="expose-picture"
      data-narrow
      style={top > INTERNET.wall ? { overflow: 'hidden' } : undefined}
      {...size}
      viewBox={`0 ${top} ${size.width} ${size.height}`}
    >
      <Walls
        width={6}
        rects={[
          rectAt(3, INTERNET.wall, 360, 549),
          rectAt(9, NODES.wall, 348, 405),
          rectAt(15, CLUSTER.wall, 336, 261),
        ]}
      />
      {PLACES.map(
        (place, i) =>
          ROWS[i]!.caller > top && (
            <Text key={place} at={[CALLERS_X, ROWS[i]!.caller - (i ? 56 : 52)]} size={17}>
              {t(`place.${place}`)}
            </Text>
          ),
      )}
      {!isDirect && <Wire {...{ through, isLit }} dashed={backend?.isReady === false} />}
      <ShownWay access={access} />
      <ServiceTitle access={access} rect={rectAt(176, 400, 170, 40)} />
      {!isDirect && (
        <PolicyFence access={access} rect={rectAt(24, 456, 321, 178)} gate={[48, 460]} />
      )}
      {!isDirect && <Plug {...slot} isFirst />}
      <Backend {...slot} />
      <MorePods count={access.podCount - (backend?.count ?? 0)} at={[338, 614]} />
    </svg>
  );
}
