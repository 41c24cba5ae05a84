import { Shell } from '../../kubectl/shell/Shell.ts';
import { clusters, kubeconfig } from '../session/clusters.ts';
import { sessionTransport } from '../session/transport.ts';
import { lineAdded, terminalHistory } from '../stores/terminalHistory.ts';
import { EDITOR_FILES } from './editorFiles.ts';

const shell = new Shell(sessionTransport({ run: true }), {
  config: kubeconfig,
  files: EDITOR_FILES,
  clusters,
  history: terminalHistory,
  onLine: lineAdded,
});

/** Runs a line of a link. A paused clock moves as far as the command needs. */
export async function runInTerminal(
  line: string,
  signal: AbortSignal,
): Promise<{ exitCode: number; stderr: string }> {
  let stderr = '';
  const io = {
    out: () => undefined,
    err: (text: string) => void (stderr += text),
    clear: () => undefined,
  };
  return { exitCode: await shell.run(line, io, signal), stderr };
}
