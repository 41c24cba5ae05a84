import type { Tool, ToolContext } from '../../shell/Tool.ts';
import type { Launch } from '../programs/Program.ts';
import type { Container } from './Container.ts';

/** The name of the tool that represents a main process which runs without the interpreter. */
export const MAIN_PROCESS = '(main)';

/** The signals that a server with a handler for SIGTERM handles. */
export const SERVER_SIGNALS = ['TERM', 'INT', 'QUIT', 'HUP'];

/** A program of the image that is running. */
interface Running {
  readonly onTerm?: Launch['onTerm'];
  readonly end?: { readonly at: number; readonly code: number } | undefined;
}

/** Takes the signals that have arrived, and returns whether one of them ends the server. */
function isTerminated(c: ToolContext, container: Container): boolean {
  for (let signal = c.takeSignal(); signal; signal = c.takeSignal()) {
    if (signal !== 'HUP') return true;
    if (c.name !== 'nginx') continue;
    const reload = { argv: ['nginx', '-s', 'reload'], env: c.env, cwd: c.cwd };
    c.err(container.launch(c.pid, reload).stderr ?? '');
  }
  return false;
}

/** Returns the process of a program of the image. */
export function programTool(container: Container): Tool<Running> {
  return (c) => {
    if (!c.state) {
      const command = { argv: [c.name, ...c.args], env: c.env, cwd: c.cwd };
      const { stdout, stderr, exec, exit, afterUs = 0, onTerm } = container.launch(c.pid, command);
      c.out(stdout ?? '');
      c.err(stderr ?? '');
      if (exec) return c.exec(exec);
      // An entry point script replaces itself with the server.
      const at = c.args.indexOf(container.facts.image.main);
      if (at >= 0 && c.name.includes('entrypoint')) c.setTitle(c.args.slice(at));
      if (onTerm) for (const signal of SERVER_SIGNALS) c.onSignal(signal, 'handle');
      c.state = {
        onTerm,
        end: exit === undefined ? undefined : { at: c.now + afterUs, code: exit },
      };
    }
    const { onTerm } = c.state;
    if (isTerminated(c, container) && onTerm)
      c.state = { end: { at: c.now + onTerm.us, code: onTerm.code } };
    const { end } = c.state;
    if (!end) return {};
    return end.at <= c.now ? end.code : { until: end.at };
  };
}

/** Returns the `MAIN_PROCESS`, which passes signals on. */
export function mainProcess(container: Container): Tool {
  return (c) => {
    if (isTerminated(c, container)) container.terminateMain();
    return {};
  };
}
