import type { Driver } from '../../library/Driver.ts';
import { Keyboard } from './Keyboard.ts';
import type { ShellSession } from './runScript.ts';
import { readCommand } from './runScript.ts';

const TICK_MS = 100;

const GREETING =
  'A simulated cluster. "help" lists the commands, "wait 30s" skips time, Ctrl-D exits.\n';

/** Runs the clock in real time. Returns a function that stops it. */
function startClock(driver: Driver): () => void {
  driver.watchesRunClock = false;
  // A tick is rejected by a change of the profile, or by a crash, which the next command reports.
  const timer = setInterval(
    () => void driver.sleep(TICK_MS * 1000).catch(() => undefined),
    TICK_MS,
  );
  return () => clearInterval(timer);
}

/** Runs commands from a terminal until `exit` or Ctrl-D, and returns the last exit code. */
export async function runInteractive({ driver, shell, io }: ShellSession): Promise<number> {
  const keyboard = new Keyboard(shell);
  const ask = keyboard.read.bind(keyboard);
  let lineIsOpen = false;
  const out = (text: string): void => {
    lineIsOpen = !text.endsWith('\n');
    io.out(text);
  };
  const stopClock = startClock(driver);
  let code = 0;
  out(GREETING);
  while (!shell.exited) {
    const stop = new AbortController();
    keyboard.onInterrupt = () => stop.abort();
    // The prompt would erase output that has no line end.
    if (lineIsOpen) out('\n');
    const command = await readCommand((more) =>
      keyboard.read(more ? '> ' : shell.prompt, stop.signal),
    );
    if (stop.signal.aborted) continue;
    if (command === undefined) break;
    let interruptedAt = -Infinity;
    keyboard.onInterrupt = () => {
      // A second Ctrl-C within a second also ends a program that ignores the first.
      if (performance.now() - interruptedAt < 1000) stop.abort();
      else shell.interrupt();
      interruptedAt = performance.now();
    };
    code = await shell.run(command, { ...io, out, ask }, stop.signal);
  }
  stopClock();
  keyboard.close();
  if (!shell.exited) out('exit\n');
  return code;
}
