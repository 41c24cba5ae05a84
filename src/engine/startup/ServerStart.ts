import { goQuote } from '../go/goQuote.ts';
import type { Actor } from '../sim/Actor.ts';
import type { Flags } from './Flags.ts';
import { containerFlags } from './Flags.ts';
import { klog } from './klog.ts';
import type { OwnContainer, ProbeTarget, ServingSocket } from './OwnContainer.ts';
import { asContained } from './OwnContainer.ts';
import { ProgramExit } from './ProgramExit.ts';
import type { CauseKind, FailureCause } from './ProgramFailure.ts';
import type { SettingTable } from './SettingTable.ts';
import { isIP } from '../go/ip.ts';

/** The flags that kube-apiserver, kube-controller-manager and kube-scheduler share, and that have no effect. */
export const COMMON_FLAGS = `allow-metric-labels allow-metric-labels-manifest cert-dir contention-profiling:b
  disable-http2-serving:b=false disabled-metrics:l emulated-version:l feature-gates:l help:b
  http2-max-streams-per-connection:i log-flush-frequency:d=5s log-json-info-buffer-size log-json-split-stream:b
  log-text-info-buffer-size log-text-split-stream:b logging-format=text min-compatibility-version:l
  permit-address-sharing:b=false permit-port-sharing:b=false profiling:b=true
  requestheader-allowed-names:l=front-proxy-client requestheader-extra-headers-prefix:l=X-Remote-Extra-
  requestheader-group-headers:l=X-Remote-Group requestheader-uid-headers:l requestheader-username-headers:l=X-Remote-User
  show-hidden-metrics-for-version tls-cipher-suites:l tls-curve-preferences:l tls-min-version tls-sni-cert-key
  v:i=0 version:b vmodule`;

/** Their flags with one letter. */
export const COMMON_SHORTHANDS = { v: 'v', h: 'help' };

const ANY = '0.0.0.0';

/** The ports of etcd, the kubelet and kube-proxy. */
const NODE_PORTS = [2379, 2380, 2381, 10_248, 10_249, 10_250, 10_256];

const SERVERS = ['kube-apiserver', 'kube-controller-manager', 'kube-scheduler'];

/** Returns pflag's error for a flag that takes an address. */
export function addressError(name: string, value: string): string | undefined {
  if (!/^(?:bind|advertise)-address$/.test(name)) return undefined;
  return isIP(value) || value === '' ? undefined : `failed to parse IP: ${goQuote(value)}`;
}

/** Returns whether a socket takes a connection to an address of its machine, whose own is `ip`. */
export function listensAt(
  socket: ServingSocket,
  { host, port }: Omit<ProbeTarget, 'path'>,
  ip: string,
): boolean {
  const isHere = host === ip || host.startsWith('127.');
  return port === socket.port && isHere && (socket.host === ANY || socket.host === host);
}

/** One start of a server of Kubernetes: its flags and files, and the errors that end it. */
export class ServerStart {
  readonly flags: Flags;
  readonly container: OwnContainer;
  readonly #process: Actor;

  /** Throws `ProgramExit`, as all methods do. */
  constructor(process: Actor, container: OwnContainer, table: SettingTable) {
    this.#process = process;
    this.container = container;
    this.flags = containerFlags(table, container);
    if (this.flags.isOn('version'))
      throw new ProgramExit(`Kubernetes ${container.image.replace(/.*:/, '')}`, 0);
    if (this.flags.isOn('help')) throw new ProgramExit('not modelled: the text of --help', 0);
  }

  /** Returns the cause for an error of the command, which lies in a flag. */
  cause(name: string, kind: CauseKind, error: string): FailureCause {
    return this.flags.cause(name, kind, commandFailed(this.#process.now, error));
  }

  fail(name: string, kind: CauseKind, error: string): never {
    throw new ProgramExit(this.cause(name, kind, error));
  }

  /** Returns the file that a flag names; '' without the flag. In `wording`, % is the error of a missing one. */
  file(name: string, wording = '%'): string {
    const paths = this.flags.list(name);
    const missing = paths.find((path) => this.container.read(path) === undefined);
    if (missing === undefined) return paths[0] ? this.container.read(paths[0])! : '';
    return this.fail(name, 'file', missingFile(missing, wording));
  }

  /** Binds `--bind-address` and `--secure-port` on a machine with the address `ip`. */
  listen(ip: string): ServingSocket {
    const { sim, machine } = this.#process;
    const port = this.flags.number('secure-port');
    const host = this.flags.text('bind-address').replace(/^(?:::)?$/, ANY);
    const refuse = (name: string, why: string): never => {
      const at = `${host}:${port}`;
      const error = `failed to listen on ${at}: listen tcp ${at}: bind: ${why}`;
      return this.fail(name, 'address', `failed to create listener: ${error}`);
    };
    if (host !== ANY && !listensAt({ host, port }, { host, port }, ip))
      refuse('bind-address', 'cannot assign requested address');
    const others = SERVERS.map((program) => sim.find(`${machine}/${program}`)).filter((a) => a?.up);
    const isTaken = others.some((other) => {
      const socket = asContained(other)!.socket!;
      return socket.port === port && (socket.host === host || [socket.host, host].includes(ANY));
    });
    if (port > 0 && (isTaken || NODE_PORTS.includes(port)))
      refuse('secure-port', 'address already in use');
    return { host, port };
  }
}

/** Returns the last line of a server of Kubernetes that ends with an error. */
export function commandFailed(now: number, error: string): string {
  return klog('E', now, 'run.go:72', `"command failed" err=${goQuote(error)}`);
}

/** Puts Go's error for a missing file at the % of a wording, and the path at its @. */
export function missingFile(path: string, wording: string): string {
  const error = `open ${path}: no such file or directory`;
  return wording.replace(/[%@]/g, (mark) => (mark === '%' ? error : path));
}
