import { writeFileSync } from 'node:fs';

const FILE = 'e2e/pictures/scale.svg';
const WIDTH = 230;
const HEIGHT = 170;
const TOP = 64;
const GAP = 80;
const COLOURS = ['#1558d6', '#8f5600'];

/** The figures of one size of cluster. */
export type ScalePoint = Readonly<
  Record<'pods' | 'open' | 'heap' | 'later' | 'first' | 'steady', number>
>;

interface Panel {
  readonly title: string;
  readonly lines: readonly (readonly [keyof ScalePoint, string])[];
}

const PANELS: readonly Panel[] = [
  { title: 'CPU seconds to open', lines: [['open', '']] },
  {
    title: 'Heap in Node, MB',
    lines: [
      ['heap', 'when open'],
      ['later', 'after 150 s'],
    ],
  },
  {
    title: 'Virtual seconds a CPU second',
    lines: [
      ['first', 'first 75 s'],
      ['steady', 'next 75 s'],
    ],
  },
];

/** Returns a logarithmic axis: its powers of ten, and the position of a value. */
function axis(min: number, max: number, length: number) {
  const [low, high] = [Math.floor(Math.log10(min)), Math.log10(max)];
  return {
    ticks: Array.from({ length: Math.floor(high) - low + 1 }, (_, i) => 10 ** (low + i)),
    at: (value: number) => Math.round((length * (Math.log10(value) - low)) / (high - low)),
  };
}

function draw({ title, lines }: Panel, points: readonly ScalePoint[]): string[] {
  const values = lines.flatMap(([key]) => points.map((p) => p[key]));
  const x = axis(points[0]!.pods, points.at(-1)!.pods, WIDTH);
  const y = axis(Math.min(...values), Math.max(...values), -HEIGHT);
  const label = (n: number) => n.toLocaleString('en-US');
  return [
    `<text y="${-HEIGHT - 38}" font-size="14" font-weight="600" fill="#11161d">${title}</text>`,
    `<text x="${WIDTH / 2}" y="36" text-anchor="middle">Pods</text>`,
    ...x.ticks.map((n) => `<text x="${x.at(n)}" y="18" text-anchor="middle">${label(n)}</text>`),
    ...y.ticks.map((n) => `<path d="M0 ${y.at(n)}h${WIDTH}" stroke="#dde2e8"/>`),
    ...y.ticks.map((n) => `<text x="-8" y="${y.at(n) + 4}" text-anchor="end">${label(n)}</text>`),
    ...lines.flatMap(([key, name], i) => {
      const dots = points.map((p) => [x.at(p.pods), y.at(p[key])]);
      return [
        `<text x="${90 * i}" y="${-HEIGHT - 18}" fill="${COLOURS[i]}">${name}</text>`,
        `<path d="M${dots.join('L')}" fill="none" stroke="${COLOURS[i]}" stroke-width="2"/>`,
        ...dots.map(([cx, cy]) => `<circle cx="${cx}" cy="${cy}" r="3" fill="${COLOURS[i]}"/>`),
      ];
    }),
  ];
}

/** Writes the curves of time and memory over the number of Pods, for docs/large.md. */
export function scaleChart(points: readonly ScalePoint[]): void {
  const size = `${PANELS.length * (WIDTH + GAP)} ${TOP + HEIGHT + 48}`;
  const svg = [
    `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 ${size}" font-family="Pretendard, system-ui, sans-serif" font-size="12" fill="#5a6573">`,
    '<rect width="100%" height="100%" rx="10" fill="#fff"/>',
    ...PANELS.flatMap((panel, i) => [
      `<g transform="translate(${50 + i * (WIDTH + GAP)} ${TOP + HEIGHT})">`,
      ...draw(panel, points),
      '</g>',
    ]),
    '</svg>\n',
  ];
  writeFileSync(FILE, svg.join('\n'));
}
