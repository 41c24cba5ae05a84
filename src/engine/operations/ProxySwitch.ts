import type { ClusterCommand } from '../api/ClusterCommand.ts';
import type { ClusterConfig, MachineConfig } from '../api/ClusterConfig.ts';
import type { ConfigMap } from '../api/core/configmap/fields.ts';
import { isDataplane } from '../api/Dataplane.ts';
import type { ProxyMode } from '../api/ProxyMode.ts';
import { IPVS_SCHEDULERS, MODE_TRAITS } from '../api/ProxyMode.ts';
import type { ApiResponse } from '../api/Request.ts';
import type { Answer, ApiClient } from '../client/ApiClient.ts';
import { KubeProxyActor } from '../kubeproxy/KubeProxyActor.ts';
import { editProxyFile, NO_USERSPACE, switchedFile } from '../kubeproxy/ProxyFile.ts';
import type { Actor, Part } from '../sim/Actor.ts';
import type { StepsOf } from '../sim/Steps.ts';
import { SECOND } from '../sim/time.ts';
import { ProxyReplacement } from './ProxyReplacement.ts';
import type { KernelActor } from '../network/kernel/KernelActor.ts';
import { kernelName } from '../network/kernel/kernelName.ts';

/** The command that switches kube-proxy's mode. */
export type SwitchCommand = Extract<ClusterCommand, { do: 'proxyMode' }>;

/** A command, and its root. */
interface Switch extends Omit<SwitchCommand, 'do'> {
  readonly root: number;
}

/** One that kube-proxy's ConfigMap can hold. */
type FileSwitch = Switch & { readonly mode: ProxyMode };

const CONFIG_MAP = '/api/v1/namespaces/kube-system/configmaps/kube-proxy';
const FILE = 'config.conf';
const SWITCHED: ApiResponse = { code: 200, body: '' };

const ON_ALL_NODES = 'not modelled: switching a single node to or from ebpf';

/** Time between two reads that look for the result of a write. */
const CONFIRM_US = 5 * SECOND;

const fileIn = ({ body }: ApiResponse): string => (body as ConfigMap).data?.[FILE] ?? '';

const messageOf = ({ body }: ApiResponse): string =>
  typeof body === 'string' ? body : (body as { message: string }).message;

/** A write with such a response may still have reached etcd. */
const isInconclusive = ({ code }: ApiResponse): boolean => code === 0 || code >= 500;

declare module '../sim/Steps.ts' {
  interface Steps extends StepsOf<'proxySwitch', ProxySwitch> {}
}

/**
 * Switches the mode of kube-proxies, one command after the other. A switch of all nodes is written
 * to their ConfigMap first, and the nodes follow only what is stored there.
 */
export class ProxySwitch implements Part {
  readonly mayBeAbsent = true;
  readonly state = {
    /** The first one is under way. */
    queue: [] as readonly Switch[],
    /** A switch whose write has failed, but may yet turn out to be stored. */
    unconfirmed: null as FileSwitch | null,
  };
  readonly handlers = {
    begin: () => this.#begin(),
    read: (a: Answer) => this.#read(a.response),
    written: (a: Answer) => this.#written(a.response),
    confirm: () => void this.#api.get(CONFIG_MAP, 'proxySwitch.confirmed', undefined),
    confirmed: (a: Answer) => this.#confirmed(a.response),
  };
  readonly #actor: Actor;
  readonly #api: ApiClient;
  readonly #replacement: ProxyReplacement;
  readonly #answer: (ticket: number, response: ApiResponse) => void;

  /** `answer` gets the result of each command, which `switchError` reads. */
  constructor(
    actor: Actor,
    api: ApiClient,
    answer: (ticket: number, response: ApiResponse) => void,
  ) {
    this.#actor = actor;
    this.#api = api;
    this.#answer = answer;
    actor.addPart('proxySwitch', this);
    this.#replacement = new ProxyReplacement(actor, api, (failure) => this.#replaced(failure));
  }

  /** Drops all switches, before a keyframe is loaded that may lack this part. */
  forget(): void {
    this.state.queue = [];
    this.state.unconfirmed = null;
    this.#replacement.state.replacing = null;
  }

  /** Takes a command. Its story is about the rules, so its requests are background activity. */
  submit({ mode, scheduler, machine }: SwitchCommand, root: number): void {
    this.#actor.sim.endCommand();
    this.state.queue = [...this.state.queue, { mode, scheduler, machine, root }];
    if (this.state.queue.length === 1) this.#actor.after(0, 'proxySwitch.begin', undefined);
  }

  /** The switch that is under way, once it is known to name a mode of kube-proxy. */
  get #current(): FileSwitch {
    return this.state.queue[0] as FileSwitch;
  }

  #begin(): void {
    const { machine, mode, scheduler } = this.state.queue[0]!;
    if (mode === 'ebpf') return this.#replace();
    // A read needs etcd's quorum, so without one no write is left waiting for it.
    if (machine === undefined) return void this.#api.get(CONFIG_MAP, 'proxySwitch.read', undefined);
    const { kernel } = this.#actor.sim.find(kernelName(machine)) as KernelActor;
    if (kernel.dataplane === 'ebpf')
      return this.#end({ code: 500, body: { message: ON_ALL_NODES } });
    this.#forProxies(this.#current, (p) => p.proxier.setMode(mode, scheduler));
    this.#end(SWITCHED);
  }

  #replace(): void {
    const { mode, scheduler, root } = this.state.queue[0]!;
    this.#replacement.begin({ mode, scheduler }, root);
  }

  #replaced(failure: ApiResponse | string | undefined): void {
    if (failure === undefined) return this.#end(SWITCHED);
    const reason = typeof failure === 'string' ? failure : messageOf(failure);
    this.#end({
      code: 500,
      body: { message: `cannot switch to ${this.#current.mode}: ${reason}` },
    });
  }

  /** Ends a switch whose mode is in the ConfigMap, after installing kube-proxy if that is missing. */
  #stored(): void {
    if (this.#replacement.lacksKubeProxy) this.#replace();
    else this.#end(SWITCHED);
  }

  #read(response: ApiResponse): void {
    if (response.code === 404 && this.#replacement.lacksKubeProxy) return this.#replace();
    if (response.code !== 200) return this.#refuse(messageOf(response));
    this.#confirm(response);
    if (this.#follow(this.#current, response)) return this.#stored();
    const text = editProxyFile(fileIn(response), this.#current);
    const file = switchedFile(text, this.#current);
    if ('error' in file) return this.#refuse(`${FILE}: ${file.error}`);
    const { resourceVersion } = (response.body as ConfigMap).metadata!;
    const patch = { metadata: { resourceVersion }, data: { [FILE]: text } };
    this.#api.patch(CONFIG_MAP, patch, 'proxySwitch.written', undefined);
  }

  #written(response: ApiResponse): void {
    if (response.code === 409) return this.#begin();
    if (isInconclusive(response)) {
      this.state.unconfirmed = this.#current;
      this.#actor.after(0, 'proxySwitch.confirm', undefined);
    }
    if (response.code !== 200) return this.#refuse(messageOf(response));
    if (this.#follow(this.#current, response)) this.#stored();
    else this.#refuse('admission control has changed the mode or the scheduler');
  }

  #confirmed(response: ApiResponse): void {
    if (!isInconclusive(response)) this.#confirm(response);
    else if (this.state.unconfirmed)
      this.#actor.after(CONFIRM_US, 'proxySwitch.confirm', undefined);
  }

  /** Completes the unconfirmed switch if a read shows that its write was stored. */
  #confirm(response: ApiResponse): void {
    const { unconfirmed } = this.state;
    this.state.unconfirmed = null;
    if (unconfirmed && response.code === 200) this.#follow(unconfirmed, response);
  }

  /** Switches all nodes if a stored ConfigMap has what a command asks for. Returns whether it has. */
  #follow(wanted: FileSwitch, stored: ApiResponse): boolean {
    const file = switchedFile(fileIn(stored), wanted);
    if ('error' in file) return false;
    this.#forProxies(wanted, (p) => p.proxier.takeFile(file));
    return true;
  }

  /** Changes the kube-proxies that a command names, in its chain. */
  #forProxies({ root, machine }: Switch, change: (proxy: KubeProxyActor) => void): void {
    const { sim } = this.#actor;
    sim.because(root, root);
    for (const actor of sim.actors) {
      if (!(actor instanceof KubeProxyActor) || (machine ?? actor.machine) !== actor.machine)
        continue;
      sim.changes(actor);
      change(actor);
    }
    sim.endCommand();
  }

  #refuse(reason: string): void {
    const message = `cannot update the ConfigMap kube-system/kube-proxy: ${reason}`;
    this.#end({ code: 500, body: { message } });
  }

  #end(response: ApiResponse): void {
    const { root } = this.#current;
    this.state.queue = this.state.queue.slice(1);
    if (this.state.queue.length > 0) this.#actor.after(0, 'proxySwitch.begin', undefined);
    this.#answer(root, response);
  }
}

/** Returns why a switch was refused, from the response to its command; undefined if it was not. */
export function switchError(response: ApiResponse): string | undefined {
  return response.code === 200 ? undefined : messageOf(response);
}

/** Returns why a `proxyMode` command is invalid, or undefined. */
export function proxyModeError(
  cluster: { readonly config: ClusterConfig; present(): readonly MachineConfig[] },
  { mode, scheduler, machine }: SwitchCommand,
): string | undefined {
  const { preset } = cluster.config;
  if (!isDataplane(mode)) return `not modelled: kube-proxy mode ${String(mode)}`;
  if (mode === 'ebpf' && machine !== undefined) return ON_ALL_NODES;
  if (mode === 'ebpf' && preset) return 'not modelled: ebpf in a preset cluster';
  if (mode !== 'ebpf' && MODE_TRAITS[mode].relays && preset) return NO_USERSPACE;
  if (scheduler !== undefined && !IPVS_SCHEDULERS.includes(scheduler))
    return `not modelled: ipvs scheduler ${scheduler}`;
  const exists = machine === undefined || cluster.present().some((m) => m.name === machine);
  return exists ? undefined : `no machine ${machine}`;
}
