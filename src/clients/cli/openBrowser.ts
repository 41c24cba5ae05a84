import { spawn } from 'node:child_process';

/** The program that opens an address in the visitor's browser, with its arguments. */
export function openCommand(platform: string, address: string): readonly [string, ...string[]] {
  // `start` is a cmd builtin; its first quoted argument is the title of a window.
  if (platform === 'win32') return ['cmd', '/c', 'start', '""', address];
  return [platform === 'darwin' ? 'open' : 'xdg-open', address];
}

/** Opens the page in a browser, where there is a display and no CI. */
export function openBrowser(address: string): void {
  const { CI, DISPLAY, WAYLAND_DISPLAY } = process.env;
  if (CI || (process.platform === 'linux' && !DISPLAY && !WAYLAND_DISPLAY)) return;
  const [program, ...args] = openCommand(process.platform, address);
  const windowsVerbatimArguments = process.platform === 'win32';
  spawn(program, args, { stdio: 'ignore', detached: true, windowsVerbatimArguments })
    // Without such a program the address, which was printed, is opened by hand.
    .on('error', () => undefined)
    .unref();
}
