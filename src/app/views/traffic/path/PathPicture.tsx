import type { ComponentType, ReactNode } from 'react';
import { use, useEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { Dataplane } from '../../../../engine/api/Dataplane.ts';
import { useFit } from '../../../base/draw/useFit.ts';
import { PicturePlace } from '../../../base/draw/Place.ts';
import { plainText } from '../../../../protocol/markup.ts';
import { LeastType } from '../../../base/draw/LeastType.ts';
import { pageClock } from '../../../base/kit/pageClock.ts';
import { useHeld } from '../../../base/kit/useHeld.ts';
import { useBox } from '../../../base/draw/useBox.ts';
import { MODE_LOOKS } from '../../../base/kit/modeLooks.ts';
import { Arch, Redirects } from './draw/Arch.tsx';
import { Backends } from './draw/Backends.tsx';
import { Client } from './draw/Client.tsx';
import { Conntrack } from './draw/Conntrack.tsx';
import { Dial, DialFace } from './draw/Dial.tsx';
import { EbpfMaps, Program } from './draw/EbpfMaps.tsx';
import { Gates } from './draw/Gates.tsx';
import { KeyMap, MapDie } from './draw/KeyMap.tsx';
import { Ladder } from './draw/Ladder.tsx';
import { Machines } from './draw/Machines.tsx';
import type { Drawn } from './draw/marks.tsx';
import { Packet, QuickPacket } from './draw/Packet.tsx';
import { RuleWriter } from './draw/RuleWriter.tsx';
import { Trail } from './draw/Trail.tsx';
import { Wires } from './draw/Wires.tsx';
import { Drawing } from './drawing.ts';
import { Facts } from './Facts.tsx';
import { isStack } from './layout.ts';
import { memoByValue } from './memoByValue.ts';
import type { PathProps } from './PathProps.ts';
import { LAYOUTS, LEAST_TYPE_MAX, PLANS } from './plans.ts';
import { travelled } from './travel.ts';
import { useFollowingScroll } from '../useFollowingScroll.ts';
import { beatsOf, QUICK_TRAVEL_MS } from './steps.ts';
import { Controls } from '../../../base/draw/Controls.tsx';
import './path.css';
import './pathMotion.css';

/** What a mode draws: its mechanism, what lies below the trail, and what shows during the pick. */
interface ModeParts {
  readonly Mechanism: ComponentType<Drawn>;
  readonly Face?: ComponentType<Drawn & { hasMenu: boolean }>;
  readonly Picker?: ComponentType<Drawn>;
}

const PARTS: Readonly<Record<Dataplane, ModeParts>> = {
  userspace: { Mechanism: Redirects },
  iptables: { Mechanism: Ladder },
  ipvs: { Mechanism: Dial, Face: DialFace },
  nftables: { Mechanism: KeyMap, Picker: MapDie },
  ebpf: { Mechanism: EbpfMaps, Face: Program, Picker: MapDie },
};

/** A part of the drawing. The browser paints an SVG again as a whole when anything in it moves. */
function Layer({ d: { plan }, children }: Drawn & { children: ReactNode }) {
  return (
    <svg viewBox={`0 0 ${plan.width} ${plan.height}`} aria-hidden="true">
      {children}
    </svg>
  );
}

const SHARES = { pick: 0.4, arrival: 1, response: 1.2 };

/** In a run of requests, its content changes only after a share of the packet's way. So no frame has all the work. */
function After({ d, share, children }: Drawn & { share: number; children: ReactNode }) {
  const id = d.quick ? d.request?.id : undefined;
  const [shown, setShown] = useState(id);
  useEffect(() => {
    return pageClock.after(share * QUICK_TRAVEL_MS, () => setShown(id));
  }, [id, share]);
  // Beside a stack, the cards themselves change with each request.
  return useHeld(children, d.quick && shown !== id && !d.cards.some(isStack));
}

/** What lies below the trail. It does not change from one request to the next. */
const Ground = memoByValue(
  function Ground({ d, hasMenu, syncedAt }: Drawn & { hasMenu: boolean; syncedAt: number }) {
    const { Face } = PARTS[d.setting.mode];
    return (
      <Layer d={d}>
        <Machines d={d} />
        {Face && <Face d={d} hasMenu={hasMenu} />}
        <Wires d={d} />
        <RuleWriter key={d.setting.node.name} d={d} syncedAt={syncedAt} />
      </Layer>
    );
  },
  ({ d, hasMenu, syncedAt }) => [d.setting, d.cards, d.bypasses, hasMenu, syncedAt],
  ({ d }) => d.plan,
);

/** Returns the lowest middle of a view that keeps the flag on the kernel's border whole, unless that hides the packet. */
function lowestMiddle({ plan: { border, packet } }: Drawing, packetY: number, height: number) {
  return Math.max(border - 1.5 * packet + height / 2, packetY + packet - height / 2);
}

interface Props extends PathProps {
  /** Returns the buttons that lie over the large picture. */
  readonly renderControls?: (d: Drawing) => ReactNode;
}

/** The path of a request through the client's node. It renders once for each beat; CSS moves it. */
export function PathPicture({ renderControls, ...props }: Props) {
  const { t } = useTranslation('path');
  const { leastText, dropsUnlit } = use(PicturePlace);
  const { setting, request, later, dimmed, menus } = props;
  const [box, setFigure, figure] = useBox();
  const { size = 'large' } = props;
  const layouts = [...LAYOUTS[size], ...(dropsUnlit ? LAYOUTS.low : [])];
  // In a place that is lower still, scrolling with the packet leaves out the rest.
  const { layout, scale, overflows } = useFit(box, layouts, dropsUnlit || size === 'large');
  const d = new Drawing({ ...props, size: layout.size });
  const last = d.quick ? undefined : travelled(d).at(-1);
  // The rewritten address may be on a flag at the kernel's border, far from the packet.
  const focusY =
    last?.step.kind === 'dnat' ? (d.plan.border + last.leg.end[1]) / 2 : last?.leg.end[1];
  const lowest =
    dropsUnlit && last ? lowestMiddle(d, last.leg.end[1], box.height / scale) : Infinity;
  useFollowingScroll(figure, focusY && Math.min(focusY, lowest) * scale, box.height);
  const { mode, node, service } = d.setting;
  const { width, height, large } = d.plan;
  // The box is measured in whole pixels, so the size is rounded up.
  const least = Math.min(leastText / scale + 0.02, Math.max(layout.smallestText, LEAST_TYPE_MAX));
  const beats = request && !d.quick ? beatsOf({ ...request, setting: d.setting }, later) : [];
  const captions = beats.map((b) => plainText(t(b.caption, b.params)));
  const resting = t('resting', { node: node.name, mode, service: service.name });
  const { Mechanism, Picker } = PARTS[mode];
  const hasConntrack = large || (d.plan === PLANS.low && d.bypasses && !d.traits.relays);
  const { colour, fill } = MODE_LOOKS[mode];
  return (
    <figure
      ref={setFigure}
      className={`path-picture overlay centring ${dimmed ? 'dimmed' : ''} ${large ? '' : 'compact'} ${overflows ? 'scrolls shades-more' : ''}`}
      aria-label={t('label')}
      data-id="path"
      style={{ '--mode': colour, '--wash': fill }}
    >
      <div
        className="path-stage"
        style={{ '--ratio': width / height, width: overflows ? width * scale : undefined }}
      >
        {/* oxlint-disable-next-line jsx-a11y/prefer-tag-over-role */}
        <div role="img" aria-label={captions[d.beat] ?? captions.at(-1) ?? resting}>
          <LeastType value={least}>
            <Ground d={d} hasMenu={large && menus !== undefined} syncedAt={setting.syncedAt} />
          </LeastType>
          {/* New elements start their animations anew. */}
          <LeastType value={least} key={d.quick ? '' : `${request?.id} ${later}`}>
            <Layer d={d}>
              <Trail d={d} />
            </Layer>
            <Layer d={d}>
              <After d={d} share={SHARES.pick}>
                <g className={d.bypasses ? 'unused' : undefined}>
                  <Mechanism d={d} />
                  {!d.traits.relays && <Gates d={d} />}
                </g>
                {d.traits.relays && <Arch d={d} />}
                {hasConntrack && <Conntrack d={d} />}
              </After>
            </Layer>
            <Layer d={d}>
              <After d={d} share={SHARES.response}>
                <Client d={d} menus={large ? menus : undefined} />
              </After>
              <After d={d} share={SHARES.arrival}>
                <Backends d={d} />
              </After>
            </Layer>
            <Layer d={d}>
              {d.quick ? <QuickPacket key={request?.id} d={d} /> : <Packet d={d} />}
              {Picker && d.isAt('pick') && <Picker d={d} />}
            </Layer>
          </LeastType>
        </div>
        {d.plan === PLANS.large && !dimmed && <Controls>{renderControls?.(d)}</Controls>}
      </div>
      {!dimmed && (
        <After d={d} share={SHARES.response}>
          <Facts d={d} captions={captions} />
        </After>
      )}
    </figure>
  );
}
