import type { ComponentType } from 'react';
import { useEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useWaiting } from './drawn.ts';
import { Button } from './Button.tsx';
import {
  fetchClicked,
  fetchLate,
  reportMissingPart,
  retryMissingParts,
  useLateFault,
  useRetries,
} from './fetchLate.ts';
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

/** Takes the place of a panel whose code is missing, once the notice about it has been closed. */
function Missing() {
  const { t } = useTranslation('faults');
  const isExplained = useLateFault((s) => s.fault !== undefined);
  if (isExplained) return null;
  return (
    <div className="late-missing">
      <Button onClick={retryMissingParts}>{t('late.again')}</Button>
    </div>
  );
}

/** The placeholder of a main part that shows nothing while it loads, but must offer a retry if that fails. */
export function Blank(): null {
  useWaiting(true);
  return null;
}

type Late<P> = ComponentType<P> & {
  /** Fetches the code before it is needed; a failure is left to the first use. */
  readonly prefetch: () => void;
  /** Fetches the code, so that the first render has no placeholder. Rejects if that fails. */
  readonly prepare: () => Promise<void>;
};

/**
 * Returns a component that is loaded on first use. React's `lazy` is unsuitable: it defers
 * suspended content while anything else updates, and the clock updates rows constantly. A load
 * failure is explained in the page's one `LateNotice`.
 */
export function late<P extends object>(
  load: () => Promise<ComponentType<P>>,
  Waiting?: ComponentType,
): Late<P> {
  let found: ComponentType<P> | undefined;
  function Late(props: P) {
    const [Found, setFound] = useState(() => found);
    const retries = useRetries();
    const [failedAt, setFailedAt] = useState<number>();
    const hasFailed = failedAt === retries;
    const { open = true } = props as Closable;
    const close = closeOf(props);
    const wanted = !Found && open && !hasFailed;
    // A menu or dialog that still loads is open for the user.
    useEscape(wanted && close);
    useEffect(() => {
      if (!wanted) return;
      const bring = close ? fetchClicked(load) : fetchLate(load);
      bring.then(
        (c) => {
          if (!c) return close?.();
          found = c;
          setFound(() => c);
        },
        (error: unknown) => {
          setFailedAt(useRetries.getState());
          reportMissingPart(error);
        },
      );
      // Only the first use fetches; `close` is a new function on each render.
      // oxlint-disable-next-line react-hooks/exhaustive-deps
    }, [wanted]);
    if (Found) return <Found {...props} />;
    if (!Waiting) return null;
    return hasFailed ? <Missing /> : <Waiting />;
  }
  // A new function, so that the first failure that the user sees does not count as repeated.
  const prefetch = (): void => void fetchLate(() => load()).catch(() => undefined);
  const prepare = async (): Promise<void> => void (found ??= await load());
  return Object.assign(Late, { prefetch, prepare });
}
