import type { PortForward } from '../../../protocol/serviceAccess.ts';
import { onAbort } from './onAbort.ts';
import type { Transport } from './Transport.ts';

/** An HTTP request to a port of the terminal's own machine. */
export interface LocalRequest {
  readonly method: string;
  /** With the query. */
  readonly path: string;
  readonly headers: Readonly<Record<string, string>>;
  readonly body?: string;
}

/** The response to a `LocalRequest`. */
export interface LocalResponse {
  readonly status: number;
  readonly server: string;
  readonly body: string;
  readonly headers?: Readonly<Record<string, string>>;
}

/** Serves a port. Rejects to close the connection without a response. */
export type LocalServer = (request: LocalRequest) => Promise<LocalResponse>;

/** The server of `ssh -D`. kubectl finds it as its proxy; it speaks no HTTP. */
export const SOCKS_SERVER: LocalServer = () => Promise.reject(new Error('not a SOCKS request'));

/** A forwarded port, and the way to end its command. */
export interface RunningForward extends PortForward {
  /** Serves a request as the port does, on a transport that moves the clock as its caller needs. */
  readonly send: (request: LocalRequest, transport: Transport) => Promise<LocalResponse>;
  readonly stop: () => void;
}

const FIRST_FREE = 40_000;

/** A node on which a shell runs. */
interface Machine {
  readonly name: string;
  readonly ip: string;
}

interface Listener {
  /** Is undefined for the terminal's own machine. */
  readonly machine: Machine | undefined;
  readonly port: number;
  readonly addresses: readonly string[];
  readonly server: LocalServer;
}

const isLoopback = (address: string): boolean => /^(?:localhost$|127\.|\[?::1\]?$)/.test(address);
const isAny = (address: string): boolean => /^(?:0\.0\.0\.0|\[?::\]?|)$/.test(address);

/** The ports that commands such as `port-forward` and `proxy` have opened, as one machine sees them. */
export class LocalPorts {
  /** Is called when a port-forward on this machine starts or ends. */
  onForwards: ((forwards: readonly RunningForward[]) => void) | undefined;
  readonly #forwards = new Set<RunningForward>();
  readonly #machine: Machine | undefined;
  readonly #listeners: Set<Listener>;
  readonly #starting: Set<Promise<unknown>>;

  /** With arguments, it is the view of a node; all views share their listeners. */
  constructor(outside?: LocalPorts, machine?: Machine) {
    this.#machine = machine;
    this.#listeners = outside ? outside.#listeners : new Set();
    this.#starting = outside ? outside.#starting : new Set();
  }

  /** Returns whether a program on this machine can listen on an address. */
  hasAddress(address: string): boolean {
    return isLoopback(address) || isAny(address) || address === this.#machine?.ip;
  }

  /** Listens until the signal; port 0 is any free one. Returns the port, or undefined when it is in use. */
  listen(
    wanted: number,
    server: LocalServer,
    signal: AbortSignal,
    addresses: readonly string[] = ['localhost'],
  ): number | undefined {
    if (this.#own(wanted)) return undefined;
    let port = wanted || FIRST_FREE;
    while (this.#own(port)) port++;
    const listener = { machine: this.#machine, port, addresses, server };
    this.#listeners.add(listener);
    onAbort(signal, () => this.#listeners.delete(listener));
    return port;
  }

  /** Lists a port-forward until the signal. */
  announce(forward: RunningForward, signal: AbortSignal): void {
    this.#forwards.add(forward);
    this.onForwards?.([...this.#forwards]);
    onAbort(signal, () => {
      this.#forwards.delete(forward);
      this.onForwards?.([...this.#forwards]);
    });
  }

  /** Registers the start of a server, so that a client right after `&` finds it. */
  expect(start: Promise<unknown>): Promise<unknown> {
    this.#starting.add(start);
    return start.finally(() => this.#starting.delete(start));
  }

  /** Waits until all servers have started or failed. */
  async started(): Promise<void> {
    await new Promise((resolve) => setTimeout(resolve));
    await Promise.allSettled(this.#starting);
  }

  /** Returns the server on a port of this machine's loopback address. */
  serverAt(port: number): LocalServer | undefined {
    const listener = this.#own(port);
    return listener?.addresses.some((a) => isLoopback(a) || isAny(a)) ? listener.server : undefined;
  }

  /** Returns the server that other machines reach at a node's name or address, with that address. */
  serverOn(host: string, port: number) {
    const found = [...this.#listeners].find(
      ({ machine, addresses, port: open }) =>
        open === port &&
        (machine?.name === host || machine?.ip === host) &&
        !addresses.every(isLoopback),
    );
    return found && { server: found.server, ip: found.machine!.ip };
  }

  #own(port: number): Listener | undefined {
    const name = this.#machine?.name;
    return [...this.#listeners].find((l) => l.port === port && l.machine?.name === name);
  }
}
