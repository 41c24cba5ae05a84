import type { ComponentType } from 'react';
import type { AnyMode } from '../../../../engine/network/latency/firstPacket.ts';
import { proxyMark } from '../../../base/kit/proxyMark.ts';
import type { Workload } from '../../../base/stores/workloads.ts';
import type { Course } from './course.ts';
import { CLIENT_X, COURSE, courseOf, LADDER_X, RUNG_GAP } from './course.ts';

const Y = COURSE.kernel;
const CELLS = [0, 1, 2, 3, 4, 5, 6, 7, 8];
const FOUND_CELL = 5;

/** The two ends of the request. */
export interface Ends {
  readonly client: Workload;
  readonly service: Workload;
}

function Ladder({ rungs }: Pick<Course, 'rungs'>) {
  const length = (rungs - 1) * RUNG_GAP;
  const rails = `M${LADDER_X} ${Y - 17}h${length}m0 34h${-length}`;
  const steps = `v-34m${RUNG_GAP} 34`.repeat(rungs);
  return <path className="race-ladder" data-rungs={rungs} d={rails + steps} />;
}

function Die({ x }: { x: number }) {
  return (
    <g className="race-die" transform={`translate(${x} ${Y})`}>
      <rect x={-12} y={-12} width={24} height={24} rx={5} />
      <path d="M-5.5 5.5h0M0 0h0M5.5 -5.5h0" />
    </g>
  );
}

function Proxy({ x }: { x: number }) {
  return (
    <g className="race-proxy" transform={`translate(${x} 0)`}>
      <rect x={-42} y={1} width={84} height={26} rx={7} />
      <text y={18.5}>kube-proxy</text>
    </g>
  );
}

function Dial({ x }: { x: number }) {
  return (
    <g className="race-dial" transform={`translate(${x} ${Y})`}>
      <circle r={20} />
      <path d="M4 -3a5 5 0 1 0 0 6H8V6L17 0 8 -6V-3z" />
    </g>
  );
}

function MapAndDie({ x }: { x: number }) {
  return (
    <>
      {CELLS.map((i) => (
        <rect
          key={i}
          className={i === FOUND_CELL ? 'race-cell found' : 'race-cell'}
          x={LADDER_X + 2 + 13.5 * (i % 3)}
          y={Y - 19 + 13.5 * Math.floor(i / 3)}
          width={11}
          height={11}
          rx={2}
        />
      ))}
      <Die x={x} />
    </>
  );
}

const PICKERS: Readonly<Record<AnyMode, ComponentType<{ x: number }>>> = {
  userspace: Proxy,
  iptables: Die,
  ipvs: Dial,
  nftables: MapAndDie,
};

function Chip({ x, of }: { x: number; of: Workload }) {
  return (
    <g className="race-chip" transform={`translate(${x} 0)`}>
      <title>{of.name}</title>
      <rect x={-12} y={2} width={24} height={24} rx={6} fill={`var(--w${of.hue})`} />
      <text y={19.5}>{of.letter}</text>
    </g>
  );
}

function Packet({ mode, along, way }: { mode: AnyMode; along: string; way: 'there' | 'back' }) {
  return (
    <g className={`race-packet ${way}`} style={{ offsetPath: `path("${along}")` }}>
      <rect x={-11} y={-11} width={22} height={22} rx={5} />
      <use href={`#mark-${proxyMark(mode)}`} x={-12} y={-12} width={24} height={24} />
    </g>
  );
}

interface Props extends Ends {
  readonly mode: AnyMode;
  readonly services: number;
}

/** Draws the path of a request in one mode. CSS moves the packet by the row's `--share`. */
export function CourseDrawing({ mode, services, client, service }: Props) {
  const { rungs, pickerX, podX, there, back } = courseOf(mode, services);
  const Picker = PICKERS[mode];
  return (
    <svg className="race-course" viewBox={`0 0 ${COURSE.width} ${COURSE.height}`} aria-hidden>
      <rect className="race-kernel" y={32} width={COURSE.width} height={46} rx={6} />
      {rungs > 0 && <Ladder rungs={rungs} />}
      <path className="race-line" d={there} />
      <path className="race-trail" d={there} pathLength={1} />
      <Picker x={pickerX} />
      <Chip x={CLIENT_X} of={client} />
      <Chip x={podX} of={service} />
      <use className="race-done" href="#mark-ready" x={33} y={5} width={18} height={18} />
      <Packet mode={mode} along={there} way="there" />
      <Packet mode={mode} along={back} way="back" />
    </svg>
  );
}
