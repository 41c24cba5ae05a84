import { useLayoutEffect, useRef } from 'react';
import { useTranslation } from 'react-i18next';
import { computedKey } from '../../../base/kit/translate.ts';
import { handedIn } from '../../../base/session/handedIn.ts';
import { useCan } from '../../../base/stores/permissions.ts';
import { watchPlace } from '../watchPlace.ts';
import { LegLink } from './LegLink.tsx';
import { DnsSwitch, PowerSwitch } from './switches.tsx';
import './callout.css';

/** Distances from the part, and from the map's edges. */
const GAP = 10;
const MARGIN = 8;
/** The line from Apply runs within this distance of the left edge. */
const LEFT = 24;

/** Puts a callout below its part, or above it where the map ends, with its tip at the part's middle. */
function place(callout: HTMLElement, button: HTMLElement, map: HTMLElement): void {
  const [part, frame] = [button.getBoundingClientRect(), map.getBoundingClientRect()];
  const { offsetWidth: w, offsetHeight: h } = callout;
  const middle = part.x + Math.min(part.width / 2, 60) - frame.x;
  const x = Math.min(Math.max(middle - w / 2, LEFT), frame.width - w - MARGIN);
  const above = part.bottom + GAP + h > frame.bottom - MARGIN;
  const y = above ? part.top - frame.y - GAP - h : part.bottom - frame.y + GAP;
  callout.dataset['side'] = part.width === 0 ? 'none' : above ? 'above' : 'below';
  callout.style.translate = `${Math.round(x)}px ${Math.round(Math.max(y, 0))}px`;
  callout.style.setProperty('--tip', `${Math.min(Math.max(middle - x, 16), w - 16)}px`);
}

interface Props {
  /** The part's button; its `data-part` is the key of its sentence, and its `data-power` what it can switch. */
  readonly button: HTMLElement;
  readonly map: HTMLElement;
  /** Any value that changes when the map's parts move. */
  readonly layout: unknown;
  readonly onClose: () => void;
}

/** What a part does. That of a band also hints at the nodes' menus. */
export function Callout({ button, map, layout, onClose }: Props) {
  const { t } = useTranslation('kinds');
  const { t: tMap } = useTranslation('canvas');
  const [changes, suggests] = [useCan('change'), useCan('suggestActions')];
  const callout = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    let stop: (() => void) | undefined;
    const follow = (): void => {
      stop?.();
      if (callout.current) place(callout.current, button, map);
      stop = watchPlace(button, follow);
    };
    follow();
    return () => stop?.();
    // A new layout changes the map's size, and a new language the callout's.
    // oxlint-disable-next-line react-hooks/exhaustive-deps
  }, [button, map, layout, t]);
  useLayoutEffect(() => {
    const own = callout.current;
    // Any key on the map closes the callout, so Tab could not reach its button.
    own?.querySelector<HTMLElement>('button, :checked')?.focus({ preventScroll: true });
    return () => {
      if (own?.contains(document.activeElement)) button.focus();
    };
  }, [button]);
  const { ProxyModes } = handedIn();
  const { part = '', power } = button.dataset;
  return (
    <div className="callout" data-id="callout" ref={callout}>
      <p>{t(computedKey(`kinds:${part}`))}</p>
      {['data', 'cni'].includes(part) && <LegLink leg="network" />}
      {/* A narrow map has no room for CoreDNS, so the Pod network leads to Name too. */}
      {['data', 'coredns'].includes(part) && <LegLink leg="name" />}
      {part === 'coredns' && changes && suggests && <DnsSwitch onDone={onClose} />}
      {part === 'mode' && changes && <ProxyModes />}
      {power && changes && <PowerSwitch target={power} />}
      {button.closest('.band') && <p className="callout-hint">{tMap('menu.bandHint')}</p>}
    </div>
  );
}
