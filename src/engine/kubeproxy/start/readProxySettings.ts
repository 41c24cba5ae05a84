import { goDuration } from '../../go/duration.ts';
import { goBool } from '../../go/flags.ts';
import { goQuote } from '../../go/goQuote.ts';
import { AUTHORITY_PEM } from '../../api/certificates/placeholders.ts';
import { CLUSTER_ENDPOINT } from '../../api/kubeconfig/clusterEndpoint.ts';
import type { Kubeconfig } from '../../api/kubeconfig/loadKubeconfig.ts';
import { loadKubeconfig } from '../../api/kubeconfig/loadKubeconfig.ts';
import { ACCOUNT_CA, proxyKubeconfigText } from '../../api/proxyDefaults.ts';
import { isKernelMode, MODE_TRAITS, PROXY_MODES } from '../../api/ProxyMode.ts';
import type { Flags } from '../../startup/Flags.ts';
import { containerFlags } from '../../startup/Flags.ts';
import { klog } from '../../startup/klog.ts';
import type { OwnContainer } from '../../startup/OwnContainer.ts';
import { ProgramExit } from '../../startup/ProgramExit.ts';
import type { CauseKind, FailureCause } from '../../startup/ProgramFailure.ts';
import { commandFailed, missingFile } from '../../startup/ServerStart.ts';
import { isUnmodelled, settingsOf } from '../../startup/SettingTable.ts';
import type { ProxyFile } from '../ProxyFile.ts';
import { modelledScheduler } from '../ProxyFile.ts';
import type { ProxyConfig } from '../../network/rules/model/ProxyConfig.ts';
import type { IpvsTimeouts } from '../../network/kernel/IpvsTimeouts.ts';
import { SECOND } from '../../sim/time.ts';
import { readAssumedServices } from './assumedServices.ts';
import type { ProxyValues } from './decodeProxyConfig.ts';
import { decodeProxyConfig } from './decodeProxyConfig.ts';
import { FLAG_OF_KEY, PROXY_FLAGS, PROXY_KEYS } from './proxyTable.ts';
import { configuredMode, proxyMistakes, socketOf } from './validateProxyConfig.ts';

/** What kube-proxy has read at its start. Plain data. */
export interface ProxySettings {
  readonly file: ProxyFile;
  readonly rules: Partial<ProxyConfig>;
  /** µs, by the section of the file. */
  readonly minSyncUs: Readonly<Record<string, number>>;
  readonly conntrack: { readonly maxPerCore: number; readonly min: number };
  /** Is absent unless one is configured. 0 leaves the kernel's timeout as it is. */
  readonly ipvsTimeouts?: IpvsTimeouts;
  /** Further Services that only the sync times count. Is absent for none. */
  readonly assumedServices?: number;
  readonly metrics: { readonly port: number; readonly loopback: boolean };
  /** Null leads to the cluster's endpoint. */
  readonly kubeconfig: Kubeconfig | null;
}

/** One start of kube-proxy. Its methods throw `ProgramExit`. */
class ProxyStart {
  readonly flags: Flags;
  readonly values: ReadonlyMap<string, string>;
  readonly #container: OwnContainer;
  readonly #now: number;
  #file: ProxyValues | undefined;

  constructor(container: OwnContainer, now: number) {
    this.#container = container;
    this.#now = now;
    const flags = (this.flags = containerFlags(PROXY_FLAGS, container));
    if (flags.isOn('version'))
      throw new ProgramExit(`Kubernetes ${container.image.replace(/.*:/, '')}`, 0);
    const given = [...FLAG_OF_KEY].filter(([, flag]) => flags.has(flag));
    // A file replaces the flags.
    this.values = flags.text('config')
      ? (this.#file = this.#decode(flags.text('config'))).values
      : new Map(given.map(([key, flag]) => [key, flags.text(flag)]));
  }

  readonly of = (key: string): string =>
    this.values.get(key) ?? settingsOf(PROXY_KEYS).get(key)!.usual ?? '';

  fail(key: string, kind: CauseKind, error: string): never {
    if (!this.#file) return this.#exit(this.flags.cause(FLAG_OF_KEY.get(key)!, kind, error));
    const source = sourceAt(this.flags.text('config'), this.#file.lineOf(key));
    return this.#exit({ kind, log: error, setting: key, value: this.of(key), source });
  }

  kubeconfig(): Kubeconfig | null {
    const key = 'clientConnection.kubeconfig';
    const path = this.of(key);
    if (path === '') return null;
    const text = this.#container.read(path);
    const hasAuthority = this.#container.read(ACCOUNT_CA) !== undefined;
    if (hasAuthority && text === proxyKubeconfigText(CLUSTER_ENDPOINT)) return null;
    const config = loadKubeconfig(path, (p) =>
      p === ACCOUNT_CA && hasAuthority ? AUTHORITY_PEM : this.#container.read(p),
    );
    if (!('error' in config)) return config;
    if (text === undefined) return this.fail(key, 'file', config.error);
    return this.#exit({ kind: 'file', log: config.error, source: sourceAt(path, config.line) });
  }

  #decode(path: string): ProxyValues {
    const text = this.#container.read(path);
    if (text === undefined)
      this.#exit(this.flags.cause('config', 'file', missingFile(path, 'failed complete: %')));
    const file = decodeProxyConfig(text);
    if ('error' in file) {
      const log = `failed complete: failed to decode: ${file.error}`;
      const source = sourceAt(path, file.line);
      this.#exit({ kind: 'file', log, source, ...(file.key && { setting: file.key }) });
    }
    if (file.unknown.length > 0) {
      const fields = file.unknown.map((key) => `unknown field ${goQuote(key)}`).join(', ');
      const error = goQuote(`strict decoding error: ${fields}`);
      const message = `"Using lenient decoding as strict decoding failed" err=${error}`;
      this.#container.log(klog('I', this.#now, 'options.go:502', message));
    }
    return file;
  }

  #exit(cause: FailureCause): never {
    throw new ProgramExit({ ...cause, log: commandFailed(this.#now, cause.log) });
  }
}

const sourceAt = (file: string, line: number | undefined) => ({ file, ...(line && { line }) });

/** Returns the settings that have no effect here. */
function unmodelled({ values, flags, of }: ProxyStart, node: string): readonly string[] {
  const name = flags.text('hostname-override') || of('hostnameOverride') || node;
  const scheduler = of('ipvs.scheduler') || 'rr';
  return [
    ...[...values]
      .filter(([key, value]) => isUnmodelled(settingsOf(PROXY_KEYS).get(key)!, value))
      .map((pair) => pair.join(': ')),
    ...(name.toLowerCase() === node ? [] : [`a hostname other than the node's (${name})`]),
    ...(modelledScheduler(scheduler) ? [] : [`ipvs.scheduler: ${scheduler}`]),
  ];
}

/**
 * Reads the command line and the files of kube-proxy. Throws `ProgramExit`.
 * Models: cmd/kube-proxy/app/options.go
 */
export function readProxySettings(
  container: OwnContainer,
  node: string,
  now: number,
): ProxySettings {
  const start = new ProxyStart(container, now);
  const { of } = start;
  const mistakes = [...proxyMistakes(of)];
  const all = mistakes.map((m) => m.error).join(', ');
  if (mistakes[0])
    start.fail(mistakes[0].key, 'value', `failed validate: ${mistakes[1] ? `[${all}]` : all}`);
  const kubeconfig = start.kubeconfig();
  const ignored = unmodelled(start, node);
  if (ignored.length > 0) container.notModelled(ignored.join(', '));
  const mode = configuredMode(of);
  if (mode === 'userspace')
    container.log('not modelled: that kube-proxy 1.36 refuses the mode userspace; it runs as 1.25');
  const { tables } = MODE_TRAITS[mode];
  const listOf = (key: string) => (of(key) === '' ? [] : of(key).split(','));
  const [host, port] = socketOf(of('metricsBindAddress'))!;
  // The file of an earlier release names this range in a cluster with a wider one too.
  const isReduced =
    of('clientConnection.kubeconfig') === '' && of('clusterCIDR') === '10.244.0.0/16';
  const sections = PROXY_MODES.filter(isKernelMode);
  const secondsOf = (key: string) => Math.max(0, Math.floor((goDuration(of(key)) ?? 0) / SECOND));
  const [tcp, udp] = [secondsOf('ipvs.tcpTimeout'), secondsOf('ipvs.udpTimeout')];
  const assumedServices = readAssumedServices(container);
  return {
    file: { mode, scheduler: modelledScheduler(of('ipvs.scheduler')) },
    rules: {
      ...(!isReduced && { clusterCIDRs: listOf('clusterCIDR') }),
      masqueradeAll: goBool(of(`${tables}.masqueradeAll`))!,
      masqueradeBit: Number(of(`${tables}.masqueradeBit`)),
      localhostNodePorts: goBool(of('iptables.localhostNodePorts'))!,
      nodePortAddresses: listOf('nodePortAddresses'),
    },
    minSyncUs: Object.fromEntries(sections.map((s) => [s, goDuration(of(`${s}.minSyncPeriod`))!])),
    conntrack: { maxPerCore: Number(of('conntrack.maxPerCore')), min: Number(of('conntrack.min')) },
    ...(tcp + udp > 0 && { ipvsTimeouts: { tcp, udp } }),
    ...(assumedServices > 0 && { assumedServices }),
    metrics: { port: Number(port || 10_249), loopback: host.startsWith('127.') },
    kubeconfig,
  };
}
