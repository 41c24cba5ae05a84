import type { ComponentType } from 'react';
import { useEffect, useState } from 'react';
import { Fault } from './Fault.tsx';
import { fetchClicked, fetchLate } from './fetchLate.ts';
import { useEscape } from './useEscape.ts';

/** What dialogs and menus have: how they are closed, and whether they are open. */
interface Closable {
  readonly open?: boolean;
  readonly onOpen?: (open: boolean) => void;
  readonly onClose?: () => void;
}

function closeOf({ onOpen, onClose }: Closable): (() => void) | undefined {
  return onClose ?? (onOpen && (() => onOpen(false)));
}

type Late<P> = ComponentType<P> & {
  /** Fetches the code before it is needed; a failure is left to the first use. */
  readonly prefetch: () => void;
};

/**
 * Returns a component that is loaded on first use. React's `lazy` is unsuitable: it defers
 * suspended content while anything else updates, and the clock updates rows constantly. A load
 * failure is shown beside the click for dialogs and menus, and otherwise in place.
 */
export function late<P extends object>(
  load: () => Promise<ComponentType<P>>,
  Waiting?: ComponentType,
): Late<P> {
  let found: ComponentType<P> | undefined;
  function Late(props: P) {
    const [Found, setFound] = useState(() => found);
    const [error, setError] = useState<unknown>();
    const { open = true } = props as Closable;
    const close = closeOf(props);
    const wanted = !Found && open && error === undefined;
    // A menu or dialog that still loads is open for the user.
    useEscape(wanted && close);
    useEffect(() => {
      if (!wanted) return;
      const bring = close ? fetchClicked(load) : fetchLate(load);
      bring.then((c) => {
        if (!c) return close?.();
        found = c;
        setFound(() => c);
      }, setError);
      // Only the first use fetches; `close` is a new function on each render.
      // oxlint-disable-next-line react-hooks/exhaustive-deps
    }, [wanted]);
    if (Found) return <Found {...props} />;
    if (error !== undefined) {
      return <Fault what="late" error={error} onAgain={() => setError(undefined)} />;
    }
    return Waiting ? <Waiting /> : null;
  }
  const prefetch = (): void => void fetchLate(load).catch(() => undefined);
  return Object.assign(Late, { prefetch });
}
