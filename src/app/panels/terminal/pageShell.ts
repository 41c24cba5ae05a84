import { create } from 'zustand';
import type { Transport } from '../../../kubectl/client/Transport.ts';
import { Shell } from '../../../terminal/Shell.ts';
import { clusters, kubeconfig } from '../../base/session/clusters.ts';
import { sessionTransport } from '../../base/session/transport.ts';
import { lineAdded, terminalHistory } from '../../base/stores/terminalHistory.ts';
import { clearTerminalLines, useTerminalLines } from '../../base/stores/terminalLines.ts';
import { EDITOR_FILES } from './editorFiles.ts';
import { TerminalSession } from './TerminalSession.ts';

async function wait(over: Promise<unknown>): Promise<void> {
  useTerminals.setState(({ waiting }) => ({ waiting: waiting + 1 }));
  await over.catch(() => undefined);
  useTerminals.setState(({ waiting }) => ({ waiting: waiting - 1 }));
}

const TYPED = sessionTransport({ run: true, onStanding: (over) => void wait(over) });
const SCRIPTED = sessionTransport({ run: true });
const transport: Transport = { ...TYPED };

const first = new TerminalSession(
  new Shell(transport, {
    config: kubeconfig,
    files: EDITOR_FILES,
    clusters,
    history: terminalHistory,
    onLine: lineAdded,
    live: true,
  }),
);

/** The page's terminals. Their commands continue while another panel is shown; `waiting` of them wait for a paused clock. */
export const useTerminals = create(() => ({ all: [first], shown: first, waiting: 0 }));

/** Opens and shows another terminal. */
export function addTerminal(): TerminalSession {
  const shown = new TerminalSession(first.shell.sibling());
  useTerminals.setState(({ all }) => ({ all: [...all, shown], shown }));
  return shown;
}

/** Ends the shown terminal with all its commands. There must be another one. */
export function closeTerminal(): void {
  const { all, shown } = useTerminals.getState();
  const rest = all.filter((s) => s !== shown);
  shown.stop();
  shown.shell.close();
  useTerminals.setState({ all: rest, shown: rest.at(-1)! });
}

function showIdleTerminal(): TerminalSession {
  const { all, shown } = useTerminals.getState();
  const idle = [shown, ...all].find((s) => !s.isRunning) ?? addTerminal();
  showTerminal(idle);
  return idle;
}

function typeWaitingLines(lines: readonly string[]): void {
  if (lines.length === 0) return;
  clearTerminalLines();
  for (const line of lines) showIdleTerminal().enter(line);
}

useTerminalLines.subscribe(typeWaitingLines);
typeWaitingLines(useTerminalLines.getState());

/** Runs a line of a link or lesson in an idle terminal. A paused clock moves as far as it needs. */
export function runInTerminal(
  line: string,
  signal: AbortSignal,
): Promise<{ exitCode: number; stderr: string }> {
  const idle = showIdleTerminal();
  Object.assign(transport, SCRIPTED);
  return idle.runScripted(line, signal).finally(() => Object.assign(transport, TYPED));
}

/** Shows one of the terminals. */
export function showTerminal(shown: TerminalSession): void {
  useTerminals.setState({ shown });
}
