import { useMemo, useState } from 'react';
import { keepUnchanged } from '../keepUnchanged.ts';
import { Fence, Opening, SignView, WireView } from './figures.tsx';
import type { Thing } from './layout/Drawing.ts';
import type { Placed } from './layout/places.ts';
import { FRAME_TOP, type Sheet } from './layout/Sheet.ts';
import { ThingView } from './ThingView.tsx';
import './changes/changes.css';
import './diagram.css';
import './ink.css';

/** What the user points at, has focused, has selected and looks for. */
interface Attention {
  readonly hovered?: Thing | undefined;
  readonly focused?: Thing | undefined;
  readonly current?: Thing | undefined;
  readonly selected: string;
  readonly found?: readonly string[] | undefined;
}

/** Returns the items, each as the object from the last render if it is equal to that. */
function useSame<T extends { readonly id: string }>(items: readonly T[]): readonly T[] {
  const [known] = useState(() => new Map<string, T>());
  return useMemo(() => {
    const same = items.map((item) => keepUnchanged(known.get(item.id), item));
    known.clear();
    for (const item of same) known.set(item.id, item);
    return same;
  }, [items, known]);
}

const LAYERS = ['off', 'tether', 'dotted', 'solid'];

interface Props {
  readonly frame: Placed;
  readonly attention: Attention;
  /** The sheet's things and signs with the editor's marks. */
  readonly marked?: Pick<Sheet, 'things' | 'signs'> | undefined;
}

/** One Namespace: its frame, then wires, things, and the signs on them. */
export function FrameView({ frame, attention, marked = frame.sheet }: Props) {
  const { sheet, top } = frame;
  const { hovered, focused, current, selected, found } = attention;
  const things = useSame(marked.things);
  const wires = useSame(sheet.wires);
  const signs = useSame(marked.signs);
  const active = [hovered, focused].map((thing) => thing?.within ?? thing?.id);
  const isDimmed = ({ key, within, level }: Thing): boolean =>
    found !== undefined &&
    level !== 1 &&
    !found.includes(key ?? '') &&
    !found.includes(within ?? '');
  const { left, width, height } = sheet;
  const border = { left, top: FRAME_TOP, width: width - left, height: height - FRAME_TOP };
  return (
    <div
      className="dg-sheet"
      style={{ top }}
      data-frame={sheet.ns.name}
      data-deleted={sheet.isDeleted || undefined}
      data-flat={sheet.isFlat || undefined}
    >
      <div className="dg-frame" style={border} />
      <svg className="dg-ink" aria-hidden="true">
        {sheet.fences.map((box) => (
          <Fence key={`${box.x} ${box.y}`} box={box} />
        ))}
        {signs.map((sign) => sign.shape === 'gate' && <Opening key={sign.id} gate={sign} />)}
        {LAYERS.map((look) =>
          wires.map((wire) => wire.look === look && <WireView key={wire.id} wire={wire} />),
        )}
      </svg>
      {things.map((thing, i) => {
        const isSelected = selected !== '' && thing.uid === selected;
        return (
          <ThingView
            key={thing.id}
            thing={thing}
            isCurrent={sheet.things[i] === current}
            isSelected={isSelected}
            isActive={thing.shape === 'card' && (isSelected || active.includes(thing.id))}
            isDimmed={isDimmed(thing)}
          />
        );
      })}
      <svg className="dg-ink" aria-hidden="true">
        {signs.map((sign) => sign.shape !== 'share' && <SignView key={sign.id} sign={sign} />)}
      </svg>
      {sheet.routed.length > 0 && (
        <svg className="dg-ink dg-shares" aria-hidden="true">
          {signs.map((sign) => sign.shape === 'share' && <SignView key={sign.id} sign={sign} />)}
        </svg>
      )}
    </div>
  );
}
