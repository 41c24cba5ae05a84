import type { CSSProperties } from 'react';
import { useTranslation } from 'react-i18next';
import type { PodRow } from '../../../../../protocol/rows.ts';
import { hopFlag } from '../../../../panels/canvas/hopFlag.ts';
import { componentMark } from '../../../../base/graph/componentMark.ts';
import { messageLook } from '../../../../base/graph/messageMark.ts';
import { Mark } from '../../../../base/kit/Mark.tsx';
import type { ClusterView } from '../../../../base/stores/clusterStore.ts';
import { isSystem } from '../../../../base/stores/isSystem.ts';
import { binaryOf } from '../../../../base/story/actors.ts';
import type { Hop } from '../../../../base/story/Hop.ts';
import type { Box, Card, MapGeometry, Station } from './mapGeometry.ts';
import {
  API_Y,
  BANDS,
  MAP_HEIGHT,
  mapGeometry,
  middleOf,
  NETWORK_Y,
  routeBetween,
} from './mapGeometry.ts';
import { PodCard } from './PodCard.tsx';
import './lectureMap.css';

interface Props {
  readonly cluster: ClusterView;
  /** The parts that have a name, and those that are lit. */
  readonly parts: readonly string[];
  readonly light: readonly string[];
  readonly hop: Hop | undefined;
  /** Does not show who leads, which could answer an open question. */
  readonly hidesRoles: boolean;
  readonly width: number;
}

const LABELS: Readonly<Record<string, string>> = {
  'kube-scheduler': 'scheduler',
  'kube-controller-manager': 'controller-manager',
  coredns: 'CoreDNS',
};
/** The programs whose mark shows who leads. */
const ELECTED = new Set(['etcd', 'kube-scheduler', 'kube-controller-manager']);
/** These are no clients of the API server in the picture. */
const OFF_LINE = new Set(['containerd', 'coredns']);
const WAITING_MAX = 2;
/** A wider tank has room for two Pods in a row. */
const WIDE_TANK = 300;

const byNumber = new Intl.Collator('en', { numeric: true });
const styleOf = ({ x, y, w, h }: Box): CSSProperties => ({ left: x, top: y, width: w, height: h });
const isDns = (pod: PodRow): boolean => isSystem(pod.namespace) && pod.name.startsWith('coredns-');

function podsOn({ podsOn: on, pods }: ClusterView, node: string): readonly PodRow[] {
  return (on[node] ?? []).flatMap((uid) => pods.get(uid) ?? []);
}

function isLit({ light, hop }: Props, { id, binary }: Station): boolean {
  return hop ? hop.pairs.some((p) => p.from === id || p.to === id) : light.includes(binary);
}

function StationPill({ station, ...p }: Props & { station: Station }) {
  const { t } = useTranslation('canvas');
  const { id, binary } = station;
  const own = p.cluster.components[id]?.state;
  const showsRole = p.light.includes(binary) ? !p.hidesRoles : binary === 'etcd';
  const state = showsRole || own === 'down' ? own : undefined;
  const isMarked = state && (ELECTED.has(binary) || state === 'down');
  const isNamed = binary === 'etcd' && state === 'leader' && station.hasRoom;
  return (
    <li
      className={`slide-station ${isNamed ? 'named' : ''} ${binary} ${state ?? ''} ${isLit(p, station) ? 'lit' : ''}`}
      style={styleOf(station)}
      data-id={id}
    >
      {isMarked && ELECTED.has(binary) && <Mark name={componentMark(binary, state)} size={18} />}
      {LABELS[binary] ?? binary}
      {isMarked && <span className={isNamed ? undefined : 'sr'}>{t(`state.${state}`)}</span>}
    </li>
  );
}

function Tank({ card, ...p }: Props & { card: Card }) {
  const { cluster, parts } = p;
  const pods = podsOn(cluster, card.name).filter(
    (pod) => !isSystem(pod.namespace) || (isDns(pod) && parts.includes('coredns')),
  );
  const water = card.water!;
  const hasRuntime = card.stations.some((s) => s.binary === 'containerd');
  const rows = hasRuntime ? 2 : 3;
  const isWide = water.w > WIDE_TANK;
  const columns = isWide && pods.length > rows ? 2 : 1;
  const shown = pods.length > rows * columns ? pods.slice(0, rows * columns - 1) : pods;
  const q = water.w / 4;
  return (
    <div
      className={`slide-tank ${hasRuntime ? 'low' : ''} ${isWide ? 'wide' : ''}`}
      style={styleOf(water)}
    >
      <svg width={water.w} height={water.h} aria-hidden="true">
        <path d={`M0 ${water.h}V8q${q / 2} -12 ${q} 0t${q} 0t${q} 0t${q} 0V${water.h}z`} />
      </svg>
      <div style={{ gridTemplateColumns: `repeat(${columns}, minmax(0, 300px))` }}>
        {shown.map((pod) => (
          <PodCard
            key={pod.uid}
            pod={pod}
            objects={cluster.objects}
            worded={pods.length === 1}
            name={columns > 1 ? 'end' : undefined}
          />
        ))}
        {shown.length < pods.length && <b>+{pods.length - shown.length}</b>}
      </div>
    </div>
  );
}

function Machine({ card, ...p }: Props & { card: Card }) {
  const { t } = useTranslation('lecture');
  const { name, label, water, stations } = card;
  const isOff = p.cluster.nodes[name]?.powered === false;
  const hasDns = podsOn(p.cluster, name).some(isDns);
  return (
    <li className={isOff ? 'slide-machine off' : 'slide-machine'} data-id={`Node/${name}`}>
      <b className="name" style={{ left: label[0], top: label[1] }}>
        {name}
      </b>
      {isOff && (
        <b className="power" style={{ left: card.x + card.w - 8, top: card.y - 30 }}>
          {t('poweredOff')}
        </b>
      )}
      {water && <Tank {...p} card={card} />}
      <ul>
        {stations
          .filter((s) => s.binary !== 'coredns' || hasDns)
          .map((station) => (
            <StationPill key={station.id} {...p} station={station} />
          ))}
      </ul>
    </li>
  );
}

/** The cards, and the API line, the Raft line and the Pod network with their spurs. */
function Lines({ g, cluster, parts }: Props & { g: MapGeometry }) {
  const cards = [...g.controlPlane, ...g.workers];
  const stations = cards.flatMap((c) => c.stations);
  const members = stations.filter((s) => s.binary === 'etcd');
  const clients = stations.filter((s) => s.binary !== 'etcd' && !OFF_LINE.has(s.binary));
  const raft = members.map((s, i) => `${i ? 'L' : 'M'}${s.spur} ${middleOf(s)}`).join('');
  const inner = stations.flatMap((s) => {
    const owner = { etcd: 'kube-apiserver', containerd: 'kubelet' }[s.binary];
    return owner ? routeBetween(g, s.id, s.id.replace(s.binary, owner)) : [];
  });
  const network = g.workers.map((c) => `M${c.x + 60} ${NETWORK_Y}v-26`).join('');
  return (
    <>
      {cards.map(({ name, x, y, w, h }) => (
        <rect
          key={name}
          className={cluster.nodes[name]?.powered === false ? 'card off' : 'card'}
          {...{ x, y, width: w, height: h, rx: 12 }}
        />
      ))}
      <g className="quiet">
        <path className="raft" d={raft} />
        <path className="raft core" d={raft} />
        <path className="api trunk" d={`M0 ${API_Y}H${g.width - 30}`} />
        <path
          className="api"
          d={inner.join('') + clients.map((s) => `M${s.spur} ${middleOf(s)}V${API_Y}`).join('')}
        />
        {clients.map((s) => (
          <circle key={s.id} cx={s.spur} cy={API_Y} r={6} />
        ))}
      </g>
      {parts.includes('cni') && (
        <>
          <path className="data" d={`M24 ${NETWORK_Y}H${g.width - 24}${network}`} />
          <path className="data core" d={`M24 ${NETWORK_Y}H${g.width - 24}`} />
        </>
      )}
    </>
  );
}

/** The routes of a hop, each with a mark that travels once. */
function LitRoutes({ g, hop }: { g: MapGeometry; hop: Hop }) {
  const routes = new Set(hop.pairs.flatMap(({ from, to }) => routeBetween(g, from, to) || []));
  const hue = hop.failed ? 'fail' : messageLook(hop).line;
  return [...routes].map((d) => (
    <g key={`${hop.row} ${d}`} className="route" style={{ color: `var(--${hue})` }}>
      <path className="halo" d={d} />
      <path d={d} />
      <circle r={11} style={{ offsetPath: `path('${d}')` }} />
    </g>
  ));
}

/** The cluster at the size of a lecture: only the parts that a step mentions have names. */
export function LectureMap(props: Props) {
  const { t } = useTranslation('canvas');
  const { cluster, light, hop, width } = props;
  const ends = hop?.pairs.flatMap((p) => [binaryOf(p.from), binaryOf(p.to)]) ?? [];
  const p = { ...props, parts: [...props.parts, ...light, ...ends] };
  const names = cluster.machines.toSorted(byNumber.compare);
  const controlPlane = names.filter((n) => cluster.nodes[n]!.controlPlane);
  const workers = names.filter((n) => !controlPlane.includes(n));
  const g = mapGeometry({ controlPlane, workers }, new Set(p.parts), width);
  const waiting = podsOn(cluster, '').filter((pod) => !isSystem(pod.namespace));
  const isOnLine = !ends.some((binary) => binary === 'etcd' || binary === 'containerd');
  const flag = hop && isOnLine ? hopFlag(hop) : '';
  const spotlit = hop ? 'hop' : light.join(' ');
  return (
    <figure
      className="slide-map"
      aria-label={t('cluster')}
      data-light={spotlit || undefined}
      style={{ width: g.width, height: MAP_HEIGHT, scale: String(width / g.width) }}
    >
      {(['controlPlane', 'workers'] as const).map((band) => (
        <h2 key={band} className={band} style={{ top: BANDS[band].y, height: BANDS[band].h }}>
          {t(band)}
        </h2>
      ))}
      <svg width={g.width} height={MAP_HEIGHT} aria-hidden="true">
        <Lines {...p} g={g} />
        {hop && <LitRoutes g={g} hop={hop} />}
      </svg>
      {(['controlPlane', 'workers'] as const).map((band) => (
        <ul key={band} className={band} aria-label={t(band)}>
          {g[band].map((card) => (
            <Machine key={card.name} {...p} card={card} />
          ))}
        </ul>
      ))}
      <div className="slide-line" style={{ top: API_Y }}>
        {ends.includes('kubectl') && <b className="plate-of client">kubectl</b>}
        <span className="grow" />
        {waiting.slice(0, WAITING_MAX).map((pod) => (
          <PodCard key={pod.uid} pod={pod} objects={cluster.objects} />
        ))}
        {waiting.length > WAITING_MAX && <b>+{waiting.length - WAITING_MAX}</b>}
        <span className="grow" />
        <b className={flag && hop?.failed ? 'plate-of failed' : 'plate-of'}>{flag || 'API'}</b>
      </div>
      {p.parts.includes('cni') && (
        <b className="plate-of network" style={{ top: NETWORK_Y }}>
          {t('network', { ns: 'lecture' })}
        </b>
      )}
    </figure>
  );
}
