import type { Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { servePage } from './servePage.ts';

/** The default port. */
export const USUAL_PORT = 4173;
/** Ports tried after the usual one. */
const TRIED = 20;

function isBusy(error: unknown): boolean {
  return (error as { code?: unknown }).code === 'EADDRINUSE';
}

/** A server that listens, and the busy port that it was meant for; undefined when that was free. */
export interface Listening {
  readonly server: Server;
  readonly port: number;
  readonly busy: number | undefined;
}

/**
 * Serves the page on `asked`; rejects when that port is busy. Without one, takes the first free port
 * from `usual` on.
 */
export async function listen(
  folder: string,
  asked: number | undefined,
  usual = USUAL_PORT,
): Promise<Listening> {
  const first = asked ?? usual;
  for (let port = first; ; port++) {
    try {
      const server = await servePage(folder, port);
      const { port: taken } = server.address() as AddressInfo;
      return { server, port: taken, busy: port === first ? undefined : first };
    } catch (error) {
      if (!isBusy(error)) throw error;
      if (asked !== undefined) {
        throw new Error(`port ${asked} is busy: another program listens there`, { cause: error });
      }
      if (port >= first + TRIED) {
        throw new Error(`ports ${first} to ${port} are busy; choose one with --port`, {
          cause: error,
        });
      }
    }
  }
}
