import { useMemo } from 'react';
import { LoadLayer } from '../load/LoadLayer.tsx';
import type { Places } from '../Places.ts';
import { RequestLayer } from '../request/RequestLayer.tsx';
import { SignView, WireView } from './figures.tsx';
import { bridgesOf, leadOf, type Placed } from './layout/places.ts';

interface Props {
  readonly frames: readonly Placed[];
  readonly places: Places;
  /** Without a browser, no wire leads into the frames. */
  readonly hasBrowser?: boolean;
  /** The browser's wire reaches beyond the drawing, to the browser beside it. */
  readonly hasLead?: boolean;
}

/** The browser's wire begins this far left of the drawing, so that it reaches a centred one, px. */
const LEAD_IN = 600;

/** The browser's wire up to each frame that it enters, and the wires between frames. */
function Leads({ frames, places, hasBrowser = true, hasLead }: Props) {
  const bridges = useMemo(() => bridgesOf(frames, places), [frames, places]);
  return (
    <svg className="dg-ink" aria-hidden="true">
      {frames.map((frame) => {
        const { door, wires, ns, setting } = frame.sheet;
        const works = wires.some((w) => w.id.startsWith('browser>') && w.look === 'solid');
        const isNew = !works && wires.some((w) => w.id.startsWith('browser>') && w.tone === 'blue');
        const lead = leadOf(frames, frame);
        const start =
          setting.stacked || !hasLead
            ? []
            : lead.slice(0, 1).map(([, y]) => [-LEAD_IN, y] as const);
        const wire = {
          id: ns.name,
          points: [...start, ...lead],
          look: works ? 'solid' : isNew ? 'dotted' : 'off',
          tone: isNew ? 'blue' : undefined,
        } as const;
        return (
          door &&
          hasBrowser && (
            <g key={ns.name} data-lead={start.length > 0 || undefined}>
              <WireView wire={wire} />
            </g>
          )
        );
      })}
      {bridges.wires.map((wire) => (
        <WireView key={wire.id} wire={wire} />
      ))}
      {bridges.signs.map((sign) => (
        <SignView key={sign.id} sign={sign} />
      ))}
    </svg>
  );
}

/** What lies above the frames, in the live diagram and in a still one. */
export function Layers(props: Props) {
  const { frames, places } = props;
  const hasTraffic = !frames[0]?.sheet.setting.draft;
  return (
    <>
      <Leads {...props} />
      {hasTraffic && <LoadLayer places={places} />}
      {hasTraffic && <RequestLayer places={places} />}
    </>
  );
}
