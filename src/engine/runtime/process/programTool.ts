import type { Tool, ToolContext } from '../../shell/Tool.ts';
import { signalCode } from '../../shell/system/signals.ts';
import { SECOND } from '../../sim/time.ts';
import type { SignalHandling } from '../stop/StopHandler.ts';
import { reactionsOf } from '../stop/stopSignal.ts';
import type { Container } from './Container.ts';

/** The name of the tool that represents a main process which runs without the interpreter. */
export const MAIN_PROCESS = '(main)';

/** The signals to which a server may react. */
export const SERVER_SIGNALS = ['TERM', 'INT', 'QUIT', 'HUP', 'WINCH', 'USR1', 'USR2'];

/** A program of the image that is running. */
interface Running extends SignalHandling {
  readonly end?: { readonly at: number; readonly code: number } | undefined;
  /** It could not start, and gives up at this time. */
  readonly retriesUntil?: number;
}

/** Takes the signals that have arrived. Returns all but SIGHUP, at which nginx reloads. */
function takeSignals(c: ToolContext, container: Container): readonly string[] {
  const signals: string[] = [];
  for (let signal = c.takeSignal(); signal; signal = c.takeSignal()) {
    if (signal !== 'HUP') signals.push(signal);
    else if (c.name === 'nginx') {
      const reload = { argv: ['nginx', '-s', 'reload'], env: c.env, cwd: c.cwd };
      c.err(container.launch(c.pid, reload).stderr ?? '');
    }
  }
  return signals;
}

/** Returns the process of a program of the image. */
export function programTool(container: Container): Tool<Running> {
  return (c) => {
    const { spec } = container.facts;
    if (typeof c.result === 'number') return c.result;
    const retriesUntil = c.state?.retriesUntil;
    if (retriesUntil && c.takeSignal()) return signalCode('TERM');
    if (!c.state || retriesUntil) {
      const command = { argv: [c.name, ...c.args], env: c.env, cwd: c.cwd };
      const {
        stdout,
        stderr,
        exec,
        exit,
        afterUs = 0,
        onTerm,
        reactions,
        failure,
        retriesUs,
      } = container.launch(c.pid, command);
      c.out(stdout ?? '');
      c.err(stderr ?? '');
      if (retriesUs && c.now < (retriesUntil ?? Infinity)) {
        c.onSignal('TERM', 'handle');
        c.state = { retriesUntil: retriesUntil ?? c.now + retriesUs };
        return { until: c.now + SECOND };
      }
      c.noteFailure(failure);
      if (exec) return c.exec(exec);
      // An entry point script replaces itself with the server.
      const at = c.args.indexOf(container.facts.image.main);
      if (at >= 0 && c.name.includes('entrypoint')) c.setTitle(c.args.slice(at));
      const handled = Object.keys(reactionsOf({ onTerm, reactions }, spec));
      for (const signal of onTerm ? ['HUP', ...handled] : handled) c.onSignal(signal, 'handle');
      c.state = {
        onTerm,
        reactions,
        end: exit === undefined ? undefined : { at: c.now + afterUs, code: exit },
      };
    }
    for (const signal of takeSignals(c, container)) {
      const handler = reactionsOf(c.state, spec)[signal];
      if (typeof handler !== 'object') continue;
      if (handler.raises && (c.pid !== 1 || spec.pidsOf !== undefined)) return signalCode(signal);
      container.shutDown(c.pid, handler);
    }
    const { end } = c.state;
    if (!end) return {};
    return end.at <= c.now ? end.code : { until: end.at };
  };
}

/** Returns the `MAIN_PROCESS`, which passes signals on. */
export function mainProcess(container: Container): Tool {
  return (c) => {
    for (const signal of takeSignals(c, container)) container.signalMain(signal);
    return {};
  };
}
