import { Minus, Plus } from 'lucide-react';
import { memo, useCallback, useEffect, useMemo, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { plainText } from '../../../protocol/markup.ts';
import { Line, Text } from '../../base/draw/shapes.tsx';
import { lineThrough } from '../../base/kit/geometry.ts';
import { Button, IconButton } from '../../base/kit/Button.tsx';
import { clockParts, duration } from '../../base/kit/clock.ts';
import { afterPaint } from '../../base/session/afterPaint.ts';
import { useCluster } from '../../base/stores/clusterStore.ts';
import { director } from '../../base/stores/Director.ts';
import { useCan } from '../../base/stores/permissions.ts';
import { litHop, usePlayback } from '../../base/stores/playback.ts';
import { keyOfSelection } from '../../base/stores/selectedKey.ts';
import { useLateSelection } from '../../base/stores/useLateSelection.ts';
import { useSay } from '../../base/stores/useSay.ts';
import { setMessageOpen, useView } from '../../base/stores/viewStore.ts';
import type { Hop } from '../../base/story/Hop.ts';
import { EventMarks } from './EventMarks.tsx';
import type { Lane } from './lanes.ts';
import { BOTTOM, LABELS, LANES, laneOfHop } from './lanes.ts';
import { Strokes } from './Strokes.tsx';
import './timeline.css';
import type { Spot, Track } from './useTrack.ts';
import { useBox, useTrack } from './useTrack.ts';
import { late } from '../../base/kit/late.tsx';

const HopMessage = late(async () => (await import('./HopMessage.tsx')).HopMessage);
const RowMessage = late(async () => (await import('./RowMessage.tsx')).RowMessage);

/** The opened message: one of the map, or the lit hop's. */
function Opened() {
  const hop = usePlayback(litHop);
  const open = useView((s) => s.messageOpen);
  const row = useView((s) => s.message);
  const close = useCallback(() => setMessageOpen(false), []);
  if (!open || (!row && !hop)) return null;
  if (row) return <RowMessage row={row} onClose={close} />;
  return <HopMessage hop={hop!} onClose={close} />;
}

const TIME = { align: 'middle', size: 11, font: 'sans', tone: 'ink-3' } as const;
const ZOOMS = [0.5, 1, 1.6, 2.5, 4];

/** Space needed between a time label and a break's label, px. */
const BESIDE = 70;

/** Half the width of a time label in px, so that lane names do not hide the first one. */
const HALF = 36;

/** Returns moments that are written below the axis: the lit one, and others where there is room. */
function labelled(track: Track, lit: number): readonly Spot[] {
  const chosen = track.spots.filter((s) => s.hop.n === lit);
  for (const s of track.spots) {
    const free = chosen.every((c) => Math.abs(c.x - s.x) > 104);
    if (free && track.breaks.every((b) => Math.abs(b.x - s.x) > BESIDE)) chosen.push(s);
  }
  return chosen;
}

interface StationProps {
  readonly hop: Hop;
  readonly x: number;
  readonly y: number;
  readonly state: string;
  readonly open: (n: number) => void;
}

const Station = memo(function Station({ hop, x, y, state, open }: StationProps) {
  const say = useSay();
  const text = useMemo(() => plainText(say(hop)), [say, hop]);
  return (
    <Button
      look="plain"
      className={`station ${state} ${hop.failed ? 'fail' : ''}`}
      style={{ left: x, top: y }}
      title={text}
      aria-label={`${hop.n}. ${text}`}
      aria-current={state.includes('lit') ? 'step' : undefined}
      onClick={() => open(hop.n)}
    >
      {hop.n}
    </Button>
  );
});

function Axis({ track, lit, shown }: { track: Track; lit: number; shown: number }) {
  const y = track.height - BOTTOM;
  const now = track.spots[Math.max(lit, 1) - 1];
  const end = track.spots[shown - 1]?.x ?? track.width;
  return (
    <>
      {shown > 0 && <path className="future" d={`M${end} 4H${track.width}V${y + 8}H${end}z`} />}
      {now && <Line path={`M${now.x} 4V${y + 8}`} tone="ink-1" width={1.5} />}
      {now && <Line path={`M${now.x - 5.5} 2h11l-5.5 7z`} fill="ink-1" />}
      {track.breaks.map((b) => (
        <g key={b.x}>
          <Line
            path={`M${b.x - 4} ${y - 6}l-5 18M${b.x + 3} ${y - 6}l-5 18`}
            tone="ink-3"
            width={1.5}
          />
          {(!now || Math.abs(b.x - now.x) > BESIDE) && (
            <Text at={[b.x, track.height - 12]} {...TIME}>
              {duration(b.us)}
            </Text>
          )}
        </g>
      ))}
      {labelled(track, lit).map((s) => (
        <Text
          key={s.hop.n}
          at={[Math.max(s.x, LABELS + HALF), track.height - 12]}
          {...TIME}
          {...(s.hop.n === lit && { font: 'bold', tone: 'ink-1' })}
        >
          {clockParts(s.hop.at).join('').slice(0, 12)}
        </Text>
      ))}
    </>
  );
}

function Lanes(props: { track: Track; hidden: ReadonlySet<Lane>; toggle: (l: Lane) => void }) {
  const { track, hidden, toggle } = props;
  const { t } = useTranslation('timeline');
  return (
    <ul className="lanes side-text" style={{ height: track.height }} aria-label={t('lanes')}>
      {LANES.map((l) => (
        <li key={l} style={{ top: track.laneY(l) }}>
          <Button
            look="plain"
            className={hidden.has(l) ? 'off' : ''}
            aria-pressed={!hidden.has(l)}
            title={t('laneToggle')}
            onClick={() => toggle(l)}
          >
            {t(`lane.${l}`)}
          </Button>
        </li>
      ))}
    </ul>
  );
}

function useHiddenLanes() {
  const [hidden, setHidden] = useState<ReadonlySet<Lane>>(new Set());
  const toggle = useCallback((l: Lane): void => {
    setHidden((old) => {
      const next = new Set(old);
      if (!next.delete(l)) next.add(l);
      return next;
    });
  }, []);
  return { hidden, toggle };
}

/** Returns whether a hop is about what is selected. */
function about(h: Hop, key: string): boolean {
  if (key === '') return false;
  const { kind = '', name = '' } = h.params;
  return `${kind}/${name}` === key || h.from === key || h.to === key;
}

/** Keeps the lit station in sight. */
function useFollow(box: React.RefObject<HTMLDivElement | null>, track: Track, lit: number): void {
  const x = track.spots[lit - 1]?.x;
  useEffect(() => {
    if (x === undefined) return;
    // Reading sizes before the browser's layout would force a second layout.
    return afterPaint(() => {
      const el = box.current;
      if (!el) return;
      const seen = x > el.scrollLeft + LABELS + 20 && x < el.scrollLeft + el.clientWidth - 60;
      if (!seen) el.scrollTo({ left: x - el.clientWidth * 0.7 });
    });
  }, [box, x]);
}

function Zoom({ at, set }: { at: number; set: (i: number) => void }) {
  const { t } = useTranslation('timeline');
  return (
    <fieldset className="zoom" aria-label={t('zoom')}>
      <IconButton
        size="small"
        icon={Minus}
        label={t('zoomOut')}
        disabled={at === 0}
        onClick={() => set(at - 1)}
      />
      <IconButton
        size="small"
        icon={Plus}
        label={t('zoomIn')}
        disabled={at === ZOOMS.length - 1}
        onClick={() => set(at + 1)}
      />
    </fieldset>
  );
}

/**
 * The story on lanes: hops as numbered stations along virtual time, what else happened as strokes,
 * events and changes of leaders as marks. A click goes to a hop's moment and opens its message.
 */
export function Timeline() {
  const { t } = useTranslation('timeline');
  const shown = usePlayback((p) => p.shown);
  const lit = usePlayback((p) => p.lit);
  const selected = useLateSelection();
  const invites = useCan('suggestActions');
  const [zoom, setZoom] = useState(1);
  const { ref, width, height } = useBox();
  const track = useTrack(width, height, ZOOMS[zoom]!);
  const { hidden, toggle } = useHiddenLanes();
  const key = useCluster(() => keyOfSelection(selected));
  useFollow(ref, track, lit);
  const open = useCallback((n: number): void => {
    setMessageOpen(true);
    director.look(n);
  }, []);
  const spots = track.spots.filter((s) => !hidden.has(laneOfHop(s.hop)));
  const rails = LANES.map((lane) => `M${LABELS} ${track.laneY(lane)}H${track.width}`);
  const way = spots.filter((s) => s.hop.n <= shown).map(({ x, y }) => [x, y] as const);
  return (
    <div className="timelines">
      <div className="pane grow">
        <div className="timeline" ref={ref}>
          <Lanes track={track} hidden={hidden} toggle={toggle} />
          <div className="track" style={{ width: track.width, height: track.height }}>
            <Strokes track={track} hidden={hidden} />
            <svg width={track.width} height={track.height} aria-hidden="true">
              <pattern
                id="future-hatch"
                width="8"
                height="8"
                patternUnits="userSpaceOnUse"
                patternTransform="rotate(45)"
              >
                <path d="M0 0V8" stroke="var(--line-1)" strokeWidth="2" />
              </pattern>
              <Line path={rails.join('')} tone="line-1" width={1} />
              <Axis track={track} lit={lit} shown={shown} />
              <Line path={lineThrough(way, 0)} tone="api" />
            </svg>
            <EventMarks track={track} hidden={hidden} />
            {spots.map((s) => (
              <Station
                key={s.hop.n}
                hop={s.hop}
                x={s.x}
                y={s.y}
                state={`${s.hop.n === lit ? 'lit' : ''} ${s.hop.n > shown ? 'later' : ''} ${about(s.hop, key) ? 'own' : ''}`}
                open={open}
              />
            ))}
          </div>
          {track.spots.length === 0 && (
            <p className="empty" style={{ top: track.laneY('clients') }}>
              {t(invites ? 'empty' : 'empty.lesson')}
            </p>
          )}
        </div>
        <Zoom at={zoom} set={setZoom} />
      </div>
      <Opened />
    </div>
  );
}
