import { memo, type ReactNode } from 'react';
import { lineThrough, type Rect } from '../../../base/kit/geometry.ts';
import type { Sign, Wire } from './layout/Drawing.ts';
import { partAttributes } from './partAttributes.ts';

const PLUG = <path d="M0 -6h-4a6 6 0 0 0 0 12h4z" />;

/** The figure of each sign, drawn around its point. */
const FIGURES: Readonly<Record<Sign['shape'], (sign: Sign) => ReactNode>> = {
  tip: ({ size = 0 }) => <path d={`M-1 0l${-8 - size / 2} ${-5 - size / 2}v${10 + size}z`} />,
  share: ({ text }) => (
    <>
      <rect x="-23" y="-9" width="46" height="18" rx="4" />
      <text>{text}</text>
    </>
  ),
  pin: () => <circle r="3" />,
  plug: () => PLUG,
  unplugged: () => PLUG,
  misfit: ({ text }) => (
    <>
      <path d="M18 -9.5h-26a9.5 9.5 0 0 0 0 19h26zM18 -5h7v2.5h-7zM18 2.5h7v2.5h-7z" />
      <text x="1">{text}</text>
    </>
  ),
  dangling: () => (
    <>
      <path className="dg-stroke" d="M0 0v4c0 12 -4 12 -10 18" />
      <path
        transform="translate(-13 25) rotate(128)"
        d="M4 -7.5h-4a7.5 7.5 0 0 0 0 15h4zM4 -4.7h7v2.3h-7zM4 2.4h7v2.3h-7z"
      />
    </>
  ),
  loose: () => <path d="M-9 -7h-2a7 7 0 0 0 0 14h2zM-9 -4.4h6v2.2h-6zM-9 2.2h6v2.2h-6z" />,
  socket: ({ text, turn }) => (
    <g transform={turn ? 'translate(-17.5 0)' : undefined}>
      <path d="M2 -9h24.5a9 9 0 0 1 0 18h-24.5q-2 0 -2 -2v-14q0 -2 2 -2z" />
      <text x="17">{text}</text>
    </g>
  ),
  cross: () => (
    <>
      <circle r="10" />
      <path className="dg-stroke" d="M-4 -4l8 8M4 -4l-8 8" />
    </>
  ),
  ask: () => (
    <>
      <circle r="10" />
      <text>?</text>
    </>
  ),
  probes: ({ size = 0 }) => (
    <>
      <rect x={-size * 10 - 6} y="-6" width={size * 10 + 6} height="12" rx="6" />
      <path d={`M0 -2.5${'m-5.5 0l-5 5m0 -5l5 5m-4.5 -5'.repeat(size)}`} />
    </>
  ),
  gate: ({ size = 0 }) => (
    <path className="dg-stroke" d={`M${-size / 2} -7v14M${size / 2} -7v14`} />
  ),
};

export const SignView = memo(function SignView({ sign }: { sign: Sign }) {
  const { shape, at, turn = 0, tone } = sign;
  return (
    <g
      className="dg-sign"
      data-sign={shape}
      data-match={sign.isMatch}
      {...partAttributes(sign.part)}
      data-tone={tone}
      transform={`translate(${at[0]} ${at[1]}) rotate(${turn})`}
    >
      {FIGURES[shape](sign)}
    </g>
  );
});

export const WireView = memo(function WireView({ wire }: { wire: Wire }) {
  const { id, look, tone, points, width } = wire;
  const style = width ? ({ strokeWidth: width, strokeLinecap: 'butt' } as const) : undefined;
  return (
    <path
      className="dg-wire"
      data-wire={id}
      data-look={look}
      data-tone={tone}
      style={style}
      d={lineThrough(points)}
    />
  );
});

export function Fence({ box }: { box: Rect }) {
  const rect = { x: box.x, y: box.y, width: box.w, height: box.h, rx: 8 };
  return (
    <>
      <rect className="dg-fence" {...rect} />
      <rect className="dg-posts" {...rect} />
    </>
  );
}

/** The gap in a fence between the posts of a gate. It lies below the wires. */
export function Opening({ gate: { at, turn = 0, size = 0 } }: { gate: Sign }) {
  const transform = `translate(${at[0]} ${at[1]}) rotate(${turn})`;
  return (
    <rect
      className="dg-opening"
      transform={transform}
      x={-size / 2}
      y="-3"
      width={size}
      height="6"
    />
  );
}
