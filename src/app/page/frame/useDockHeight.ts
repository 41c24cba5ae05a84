import type { RefObject } from 'react';
import { useCallback, useEffect, useRef } from 'react';
import type { PanelImperativeHandle } from 'react-resizable-panels';
import { withType } from '../../base/kit/typeScale.ts';
import { useView } from '../../base/stores/viewStore.ts';
import { DOCK_FOLDED } from './panelSizes.ts';
import { rememberedSizes } from './rememberedSizes.ts';

type View = ReturnType<typeof useView.getState>;

/** Minimum dock height for an opened message and for every panel but the timeline. */
const TALL = 320;
/** Each view keeps this height with its tabs, as long as the dock gets its own. */
const VIEW_LEAST = { cluster: 356, application: 520, traffic: 460 };
const DOCK_LEAST = 190;
/** Up to this height the dock shows only its tabs. */
const FOLDED = 60;

/** Returns the height of an enlarged dock. Sequence gets half of the room, and the terminal at most a third. */
function tall(): number {
  const both = document.getElementById('frame')?.clientHeight ?? Infinity;
  if (useView.getState().tab === 'sequence' && both < Infinity) return Math.round(both / 2);
  const least = VIEW_LEAST[useView.getState().view];
  const share = useView.getState().tab === 'terminal' ? Math.round(both / 3) : both;
  return Math.max(DOCK_LEAST, Math.min(withType(TALL), share, both - least));
}

function needsTall({ dockOpen, tab, messageOpen }: View): boolean {
  return dockOpen && (tab !== 'timeline' || messageOpen);
}

/** Returns the height with which the dock appears, given the stored one. */
export function firstDockHeight(stored: number): number {
  const view = useView.getState();
  if (!view.dockOpen) return DOCK_FOLDED;
  return stored > FOLDED && !(needsTall(view) && stored < DOCK_LEAST)
    ? stored
    : withType(DOCK_LEAST);
}

/**
 * Enlarges a low dock while a panel needs it and restores its height afterwards. Returns a callback
 * that stores heights chosen by the user, but not the temporary one.
 */
export function useDockHeight(
  dock: RefObject<PanelImperativeHandle | null>,
): (pixels: number) => void {
  const own = useRef<number>(undefined);
  useEffect(() => {
    return useView.subscribe((now, was) => {
      const height = dock.current?.getSize().inPixels ?? TALL;
      // Traffic cannot be zoomed, so it takes its room back from a dock that the user has not sized.
      const opensTraffic = now.view === 'traffic' && was.view !== 'traffic';
      if (needsTall(now) && opensTraffic && own.current !== undefined) {
        dock.current?.resize(Math.max(own.current, tall()));
      } else if (needsTall(now)) {
        if ((needsTall(was) && now.tab === was.tab) || height >= tall()) return;
        own.current ??= height;
        dock.current?.resize(tall());
      } else if (now.dockOpen && own.current !== undefined) {
        // A dock that was folded before stays open for the timeline.
        dock.current?.resize(own.current > FOLDED ? own.current : withType(DOCK_LEAST));
        own.current = undefined;
      }
    });
  }, [dock]);
  return useCallback((pixels: number): void => {
    if (own.current !== undefined) {
      if (Math.abs(pixels - tall()) < 2) return;
      if (useView.getState().dockOpen) own.current = undefined;
    }
    rememberedSizes.write({ dock: pixels });
  }, []);
}
