import { useEffect, useState } from 'react';
import { late } from '../../../base/kit/late.tsx';
import { useEscape } from '../../../base/kit/useEscape.ts';
import { useScene } from '../../../base/stores/sceneStore.ts';

const Callout = late(async () => (await import('./Callout.tsx')).Callout);

/** Returns whether the inspector opens for a part, with its sentence. */
function isInspected(button: HTMLElement): boolean {
  return button.closest('.host, .pod') !== null && button.dataset['part'] !== 'cni';
}

/** Returns the button of the part that was last clicked, until the next press of any other kind, and how to forget it. */
function useClickedPart(map: HTMLElement, covered: boolean) {
  const [clicked, setClicked] = useState<HTMLElement>();
  useEscape(!covered && clicked && (() => setClicked(undefined)));
  useEffect(() => {
    const open = (e: MouseEvent): void => {
      const button = (e.target as Element).closest<HTMLElement>('[data-part]');
      if (button && !isInspected(button)) setClicked(button);
    };
    const close = ({ target }: Event): void => {
      if (!(target instanceof Element && target.closest('.callout'))) setClicked(undefined);
    };
    const listening = new AbortController();
    const options = { signal: listening.signal, capture: true, passive: true };
    map.addEventListener('click', open, options);
    map.addEventListener('wheel', close, options);
    window.addEventListener('pointerdown', close, options);
    window.addEventListener('keydown', (e) => e.key !== 'Escape' && close(e), options);
    return () => listening.abort();
  }, [map]);
  return [clicked, () => setClicked(undefined)] as const;
}

/**
 * Says in one sentence, beside the part that was clicked, what it does, unless the inspector does.
 * `map` is any positioned element with `data-part` buttons. That of `coredns` also breaks and repairs DNS.
 */
export function Explainer({ map, layout }: { map: HTMLElement; layout: unknown }) {
  const covered = useScene((s) => s.owner === 'scene' && !s.scene?.OnMap);
  const [button, onClose] = useClickedPart(map, covered);
  return (
    <div aria-live="polite">
      {button && !covered && <Callout {...{ button, map, layout, onClose }} />}
    </div>
  );
}
