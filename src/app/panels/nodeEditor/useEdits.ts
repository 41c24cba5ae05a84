import { useRef, useState } from 'react';
import type { NodeEdit } from '../../../engine/api/nodes/NodeEdit.ts';
import { fetchLate } from '../../base/kit/fetchLate.ts';
import { session } from '../../base/session/session.ts';
import { director } from '../../base/stores/Director.ts';
import { commandFor } from './commandFor.ts';

async function run(name: string, edit: NodeEdit, signal: AbortSignal): Promise<void> {
  const command = commandFor(name, edit);
  if (typeof command !== 'string') return void (await session.order({ ask: 'command', command }));
  const { runInTerminal } = await fetchLate(() => import('../terminal/pageShell.ts'));
  if (signal.aborted) return;
  session.separate();
  const { exitCode, stderr } = await runInTerminal(command, signal);
  if (exitCode !== 0 && !signal.aborted) throw new Error(stderr);
}

/** Makes the edits of a node, and tracks those that are still running and the last error. */
export function useEdits(name: string) {
  const [running, setRunning] = useState<readonly NodeEdit[]>([]);
  const [error, setError] = useState('');
  const interruption = useRef(new AbortController());
  /** Resolves to whether the edit was made. */
  const make = async (edit: NodeEdit): Promise<boolean> => {
    if (running.some(({ what, value }) => what === edit.what && value === edit.value)) return false;
    setError('');
    setRunning((edits) => [...edits, edit]);
    const { signal } = interruption.current;
    try {
      await run(name, edit, signal);
      return !signal.aborted;
    } catch (failure) {
      setError((failure as Error).message);
      return false;
    } finally {
      setRunning((edits) => edits.filter((other) => other !== edit));
    }
  };
  const stop = (): void => {
    interruption.current.abort();
    interruption.current = new AbortController();
  };
  const undo = (): void => {
    stop();
    setError('');
    director.undo();
  };
  return { running, error, make, stop, undo };
}
