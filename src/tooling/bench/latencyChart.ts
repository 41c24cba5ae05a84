import { writeFileSync } from 'node:fs';
import type { ProxyMode } from '../../engine/api/ProxyMode.ts';
import type { MeasuredRow } from '../../engine/network/latency/figures.ts';
import { MEASURED_ROWS, publishedFigures } from '../../engine/network/latency/figures.ts';
import { PUBLISHED } from '../../engine/network/latency/published.ts';
import { valueAtShare, spread } from '../../engine/lab/modeLatencies.ts';
import { metOf, modelled } from './modelled.ts';

const FILE = 'e2e/pictures/latency.svg';
const SIZES = [1, 10, 100, 1000, 5000, 10_000, 20_000, 30_000];

const WIDE = 360;
const HIGH = 230;
const TOP = 54;
const GAP = 130;

const INK = '#11161d';
const DIM = '#5a6573';
const COLOURS: Readonly<Record<string, string>> = {
  userspace: '#78838f',
  iptables: '#8f5600',
  'iptables-legacy': '#8f5600',
  'iptables-nft': '#c2300f',
  nftables: '#b5206b',
};

interface Line {
  readonly name: string;
  readonly thin?: boolean;
  /** Modelled µs at the sizes of the axis. */
  readonly us: readonly number[];
  /** Published or measured: number of Services, µs. */
  readonly figures: readonly (readonly [number, number])[];
}

interface Panel {
  readonly title: string;
  readonly source: string;
  readonly from: number;
  readonly to: number;
  readonly lines: readonly Line[];
}

function published(mode: ProxyMode, share: number): Line {
  const us = SIZES.map((n) =>
    valueAtShare(spread(PUBLISHED, mode, metOf(n, 'any', PUBLISHED)[mode]), share),
  );
  const figures = [5000, 10_000, 30_000].flatMap((n) =>
    publishedFigures(mode, n)
      .filter((f) => f.share === share)
      .map((f) => [n, f.us] as const),
  );
  return { name: `${mode} p${share * 100}`, thin: share === 0.5, us, figures };
}

function measured(mode: MeasuredRow['mode']): Line {
  const rows = MEASURED_ROWS.filter(
    (r) => r.mode === mode && r.place === 'random' && r.until === 'reply',
  );
  return {
    name: mode,
    us: rows.map(modelled),
    figures: rows.map((r) => [r.services, r.p50] as const),
  };
}

function panels(): readonly Panel[] {
  return [
    {
      title: 'First packet, µs, by number of Services',
      source: 'diamonds: KEP-3866, iptables-vs-nftables.svg',
      from: 10,
      to: 1000,
      lines: [
        published('iptables', 0.99),
        published('iptables', 0.5),
        published('nftables', 0.99),
        published('nftables', 0.5),
      ],
    },
    {
      title: 'Connecting and first reply, median µs',
      source: 'diamonds: our measurement, a random Service each time',
      from: 50,
      to: 1000,
      lines: (['userspace', 'iptables-nft', 'iptables-legacy', 'nftables'] as const).map(measured),
    },
  ];
}

function text(x: number, y: number, words: string, more = ''): string {
  return `<text x="${x.toFixed(1)}" y="${y.toFixed(1)}" ${more}>${words}</text>`;
}

function drawn(p: Panel, left: number): string {
  const x = (n: number): number => left + (WIDE * Math.log(n)) / Math.log(30_000);
  const y = (us: number): number =>
    TOP + HIGH - (HIGH * Math.log(us / p.from)) / Math.log(p.to / p.from);
  const ticks = [10, 30, 50, 100, 300, 1000].filter((us) => us >= p.from && us <= p.to);
  const out = [
    text(left, 20, p.title, `font-weight="600" font-size="14" fill="${INK}"`),
    text(left, 38, p.source, `fill="${DIM}"`),
    ...ticks.map((us) => {
      const at = y(us).toFixed(1);
      const grid = `<path d="M${left} ${at}h${WIDE}" stroke="#dde2e8"/>`;
      return grid + text(left - 6, y(us) + 4, String(us), `text-anchor="end" fill="${DIM}"`);
    }),
    ...[1, 10, 100, 1000, 10_000].map((n) =>
      text(x(n), TOP + HIGH + 18, n.toLocaleString('en-US'), `text-anchor="middle" fill="${DIM}"`),
    ),
  ];
  let last = -Infinity;
  for (const l of [...p.lines].sort((a, b) => b.us.at(-1)! - a.us.at(-1)!)) {
    const colour = COLOURS[l.name.replace(/ .*/, '')]!;
    const path = l.us.map((us, i) => `${x(SIZES[i]!).toFixed(1)} ${y(us).toFixed(1)}`).join('L');
    out.push(
      `<path d="M${path}" fill="none" stroke="${colour}" stroke-width="${l.thin ? 1.5 : 2.5}"/>`,
    );
    for (const [n, us] of l.figures) {
      const at = `${x(n).toFixed(1)} ${(y(us) - 4.5).toFixed(1)}`;
      out.push(
        `<path d="M${at}l4.5 4.5-4.5 4.5-4.5-4.5z" fill="#fff" stroke="${colour}" stroke-width="1.5"/>`,
      );
    }
    last = Math.max(y(l.us.at(-1)!), last + 14);
    out.push(text(left + WIDE + 8, last + 4, l.name, `font-weight="600" fill="${colour}"`));
  }
  return out.join('\n');
}

/** Draws the modelled times beside the published and the measured ones, for the README. */
export function latencyChart(): void {
  const width = 2 * WIDE + 2 * GAP + 40;
  const height = TOP + HIGH + 34;
  const font = 'font-family="Pretendard, system-ui, sans-serif" font-size="12"';
  const svg = [
    `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 ${width} ${height}" ${font}>`,
    `<rect width="${width}" height="${height}" rx="10" fill="#fff"/>`,
    ...panels().map((p, i) => drawn(p, 40 + i * (WIDE + GAP + 10))),
    '</svg>\n',
  ];
  writeFileSync(FILE, svg.join('\n'));
  console.log(JSON.stringify({ id: 'latency-chart', file: FILE }));
}
