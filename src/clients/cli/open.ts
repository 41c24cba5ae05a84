import { listen, USUAL_PORT } from './listen.ts';
import { openBrowser } from './openBrowser.ts';
import { PAGE_FOLDER } from './pageFolder.ts';
import { integerFlag, parseFlags } from './Subcommand.ts';

/** The text of `--help`. */
export const USAGE = `Usage: kubarium [open] [--port N]

Serves the page on loopback and opens it in the browser.

  --port N   Port to listen on (default: ${USUAL_PORT}, or the next free one; 0: any)`;

/** Starts the server of the page and returns while it runs. */
export async function main(args: readonly string[]): Promise<number> {
  const { values } = parseFlags({ args: [...args], options: { port: { type: 'string' } } });
  const { port, busy } = await listen(PAGE_FOLDER, integerFlag('--port', values.port, 0, 65_535));
  if (busy !== undefined) process.stdout.write(`Port ${busy} is busy; taking ${port}.\n`);
  const address = `http://127.0.0.1:${port}/`;
  process.stdout.write(`Kubarium: ${address}\n`);
  openBrowser(address);
  return 0;
}
