import { useCallback, useEffect, useRef, useState } from 'react';
import { fetchClicked } from '../kit/fetchLate.ts';
import { activeFile, setApplied, setVerdicts, useEditor } from '../stores/editorStore.ts';
import { usePlayback } from '../stores/playback.ts';
import type { ApplyProgress } from './applyManifest.ts';

/** Minimum interval between result updates, ms. */
const SHOW_MS = 100;

/** The progress of a running or stopped Apply of many documents. */
export type Applying = Pick<ApplyProgress, 'done' | 'documents'> & { readonly stopped: boolean };

/** Applies the active file. For many documents it reports progress and can be stopped. */
export function useApply(): {
  /** A response is outstanding. */
  readonly pending: boolean;
  readonly applying: Applying | undefined;
  apply(): void;
  stop(): void;
} {
  const [applying, setApplying] = useState<Applying | undefined>();
  const [pending, setPending] = useState(false);
  const running = useRef<AbortController | undefined>(undefined);
  const apply = async (): Promise<void> => {
    running.current?.abort();
    const mine = (running.current = new AbortController());
    setPending(true);
    setApplying(undefined);
    const { id, text } = activeFile(useEditor.getState());
    setVerdicts(id, []);
    let shown = 0;
    const onProgress = ({ verdicts, done, documents }: ApplyProgress): void => {
      if (mine.signal.aborted || performance.now() - shown < SHOW_MS) return;
      shown = performance.now();
      setVerdicts(id, verdicts);
      if (documents > 1) setApplying({ done, documents, stopped: false });
    };
    const code = await fetchClicked(() => import('./applyManifest.ts'));
    if (!code) return;
    try {
      const { verdicts, subject } = await code.applyManifest(text, onProgress, mine.signal);
      setVerdicts(id, verdicts);
      setApplied(subject);
    } catch (error) {
      if (!mine.signal.aborted) throw error;
    }
    if (running.current !== mine || mine.signal.aborted) return;
    setApplying(undefined);
    setPending(false);
  };
  const stop = useCallback((): void => {
    running.current?.abort();
    setApplying((a) => a && { ...a, stopped: true });
    setPending(false);
  }, []);
  // A seek cancels the open request, and further documents would begin a branch in the past.
  useEffect(
    () =>
      usePlayback.subscribe((now, was) => {
        if (now.seeking !== 0 && was.seeking === 0) stop();
      }),
    [stop],
  );
  return { pending, applying, apply: () => void apply(), stop };
}
