import type { ReactNode } from 'react';
import type { Travel } from '../travel.ts';
import { timingOf, toneOf, travelled, wayOut } from '../travel.ts';
import type { Drawn } from './marks.tsx';

/** The arrow at the card that answered, once the picture rests. */
function Head({ d, last }: Drawn & { last: Travel }) {
  const { packet, upright } = d.plan;
  const turn = `translate(${last.leg.end.join(' ')}) rotate(${upright ? 90 : 0})`;
  const side = packet * 0.3;
  return (
    <path
      className="path-head"
      transform={turn}
      d={`M-2,${-side}L${packet / 2 + 2},0 -2,${side}z`}
    />
  );
}

/** The way that the packet has come. It fades while the reply travels. */
export function Trail({ d }: Drawn) {
  if (d.quick)
    return (
      <path className={`path-trail quick ${d.hooks && !d.bypasses ? 'call' : ''}`} d={wayOut(d)} />
    );
  const proxied = d.traits.relays && d.request?.dials.length !== 0;
  const legs = travelled(d).filter(
    ({ step }) => step.kind !== 'bounce' && !(proxied && step.kind === 'pick'),
  );
  const out = legs.filter(({ step }) => toneOf(step) === '');
  const back = d.rests ? [] : legs.filter(({ step }) => toneOf(step) !== '');
  const strokes = (all: readonly Travel[], width: string): ReactNode =>
    all.map((travel) => {
      const { i, step, leg } = travel;
      const timing = timingOf(d, travel);
      if (proxied && step.kind === 'miss' && i < d.beat)
        return width === 'line' && <path key={i} className="path-dead" d={leg.d} />;
      const call = d.isCall(step) ? 'call' : '';
      const look = `path-trail ${width} ${toneOf(step)} ${call} ${timing ? `grows ${leg.motion ?? ''}` : ''}`;
      return <path key={i} className={look} style={timing} d={leg.d} pathLength={1} />;
    });
  const last = out.at(-1);
  return (
    <>
      <g className={back.length > 0 ? 'path-past' : undefined}>
        {back.length === 0 && <g className="path-halo">{strokes(out, 'wide')}</g>}
        {strokes(out, 'line')}
      </g>
      <g className="path-halo">{strokes(back, 'wide')}</g>
      {strokes(back, 'line')}
      {d.rests && last?.step.kind === 'arrive' && <Head d={d} last={last} />}
    </>
  );
}
