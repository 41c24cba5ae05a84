import type { MachineConfig } from '../../api/ClusterConfig.ts';
import type { FindMachine } from '../../api/kubeconfig/reachServer.ts';
import type { Answer } from '../../client/ApiClient.ts';
import type { Containerd } from '../../runtime/Containerd.ts';
import type { Actor, Part } from '../../sim/Actor.ts';
import type { Launch } from '../../startup/Unit.ts';
import { kubeletLine } from '../kubeletLine.ts';
import type { KubeletSettings, OwnCertificate } from './KubeletSettings.ts';
import { installedSettings } from './KubeletSettings.ts';
import { runtimeError } from '../../api/runtimeEndpoint.ts';
import { readSettings } from './readSettings.ts';
import { kubeletExit, sourceAt, Startup } from './Startup.ts';
import { isUnverified } from '../../api/certificates/goVerify.ts';

/** The machine of a kubelet. */
export interface KubeletSite {
  readonly machine: MachineConfig;
  /** The version of the installed packages. */
  readonly version: string;
  readonly runtime: () => Containerd;
  readonly find: FindMachine;
}

/** The settings of the running kubelet. They change only at its start, and with its TLS bootstrap. */
export class Configuration implements Part {
  readonly state = {
    /** Is null while the machine's files and size are as installed. */
    read: null as KubeletSettings | null,
  };
  readonly handlers = {};
  readonly mayBeAbsent = true;
  readonly #actor: Actor;
  readonly #site: KubeletSite;
  readonly #installed: KubeletSettings;

  constructor(actor: Actor, site: KubeletSite) {
    this.#actor = actor;
    this.#site = site;
    this.#installed = installedSettings(site.machine, site.version);
  }

  get settings(): KubeletSettings {
    return this.state.read ?? this.#installed;
  }

  /** Reads the settings of a start. Throws `ProgramExit`. */
  read(launch: Launch | undefined): void {
    const { now } = this.#actor;
    const { find, runtime } = this.#site;
    const { resized } = runtime().state;
    const machine = { ...this.#site.machine, ...resized };
    const isRuntimeUp = runtime().socket.isOpen;
    if (!launch) {
      this.state.read = resized && { ...this.#installed, resized };
      if (isRuntimeUp) return;
      throw kubeletExit(now, 'dependency', `failed to run Kubelet: ${runtimeError()}`, {});
    }
    const start = new Startup(launch, runtime().files.host, now);
    const settings = readSettings(start, { machine, version: launch.version, find, isRuntimeUp });
    this.state.read = resized ? { ...settings, resized } : settings;
    for (const feature of settings.unmodelled) launch.notModelled(feature);
    const path = settings.staticPodPath;
    if (path) start.log({ at: 'kubelet.go:386', text: 'Adding static pod path', fields: { path } });
    start.log({ at: 'server.go:1285', text: 'Started kubelet' });
    if ('error' in settings.reach) this.#cripple(start, settings.reach);
  }

  /** Takes the identity of the node with a new certificate. */
  certified(certificate: OwnCertificate): void {
    const { bootstrap: _, reach, ...rest } = this.settings;
    const user = { username: `system:node:${this.#actor.machine}`, groups: ['system:nodes'] };
    this.state.read = { ...rest, certificate, reach: { ...reach, user } };
  }

  /** Returns the error of a request to the API server, as Go's client words it. */
  requestError(method: string, path: string, { code, body }: Answer['response']): string {
    const { server, reach } = this.settings;
    if (code !== 0) return (body as { readonly message?: string } | undefined)?.message ?? '';
    if ('error' in reach && reach.stage === 'response') return reach.error;
    const refused = `dial tcp ${server.replace('https://', '')}: connect: connection refused`;
    const usual =
      body === 'timeout' ? 'context deadline exceeded' : isUnverified(body) ? body : refused;
    return `${method} "${server}${path}": ${'error' in reach ? reach.error : usual}`;
  }

  /** Records that the kubelet runs without the API. */
  #cripple(start: Startup, reach: Extract<KubeletSettings['reach'], { error: string }>): void {
    const { failures } = this.#site.runtime();
    const { server } = this.settings;
    if (server === '') {
      const log = start.log({ at: 'server.go:709', text: reach.error });
      failures.record({ program: 'kubelet', kind: 'flag', log, setting: '--kubeconfig' });
      return;
    }
    const err = this.requestError('Post', '/api/v1/nodes', { code: 0, body: '' });
    const log = kubeletLine(start.now, { ...UNREGISTERED, fields: { err } });
    const isAddress = reach.stage === 'dial' || !server.startsWith('https');
    failures.record({
      program: 'kubelet',
      log,
      ...(isAddress
        ? { kind: 'address', setting: 'server', value: server }
        : { kind: 'certificate' }),
      ...sourceAt(reach.path, reach.line),
    });
  }
}

/** The message of a failed registration. */
export const UNREGISTERED = {
  at: 'kubelet_node_status.go:108',
  text: 'Unable to register node with API server',
} as const;
