import type { Corefile } from '../../api/corefile/Corefile.ts';
import { readCorefile } from '../../api/corefile/readCorefile.ts';
import { CorefileError } from '../../api/corefile/serverBlocks.ts';
import { DNS_PORT } from '../../network/dns/Dns.ts';
import { resolverConfig } from '../../network/dns/ResolverConfig.ts';
import type { Actor, Part } from '../../sim/Actor.ts';
import { PMap } from '../../sim/PMap.ts';
import type { StepsOf } from '../../sim/Steps.ts';
import { Flags } from '../../startup/Flags.ts';
import type { AddonContainer } from '../../startup/OwnContainer.ts';
import { ProgramExit } from '../../startup/ProgramExit.ts';
import type { FailureCause } from '../../startup/ProgramFailure.ts';
import { missingFile } from '../../startup/ServerStart.ts';
import type { SettingTable } from '../../startup/SettingTable.ts';

const FLAGS: SettingTable = {
  modelled: 'conf dns.port p quiet:b version:b',
  others: 'pidfile plugins:b',
  isStandard: true,
};

/** What CoreDNS runs without a Corefile. */
const BUILT_IN = '. {\nwhoami\nlog\n}';

/** Stands in for a file that an earlier release has accepted and CoreDNS refuses. */
const RESTORED =
  '. {\nkubernetes cluster.local in-addr.arpa\nforward . /etc/resolv.conf\nreload\nhealth\nready\n}';

/** The containers of CoreDNS on a machine. */
export interface DnsContainers {
  ids(): readonly string[];
  get(id: string): AddonContainer;
}

/** The configuration that one container runs. */
export interface Instance {
  readonly path: string;
  /** The port of a server that names none. */
  readonly port: number;
  /** The file as it was last read, also when that has failed. */
  readonly text: string;
  readonly corefile: Corefile;
  readonly loadedAt: number;
  /** A look at the file is scheduled. */
  readonly isDue?: boolean;
}

declare module '../../sim/Steps.ts' {
  interface Steps extends StepsOf<'instances', Instances> {}
}

function load(container: AddonContainer, path: string, port: number, text: string) {
  const nameServers = (file: string) => {
    const content = container.read(file);
    return content === undefined ? undefined : resolverConfig(content, '').nameservers;
  };
  return readCorefile(text, { path, port, nameServers });
}

function causeOf({ message, line, setting }: CorefileError, file: string): FailureCause {
  const kind = message.includes('Unknown directive') ? 'flag' : setting ? 'value' : 'file';
  return { kind, log: message, source: { file, line }, ...(setting && { setting }) };
}

const versionOf = ({ image }: AddonContainer): string =>
  `CoreDNS-${/:v(\d[\d.]*)/.exec(image)?.[1] ?? '1.14.2'}\nlinux/amd64`;

/**
 * The configuration of each container of CoreDNS on a machine: read at its start, and again when
 * the file changes. Models: coredns coremain, plugin/reload
 */
export class Instances implements Part {
  readonly mayBeAbsent = true;
  readonly state = {
    /** By the uid of the Pod. */
    running: new PMap<string, Instance>(),
  };
  readonly handlers = { reload: (podUid: string) => this.#reload(podUid) };
  readonly #actor: Actor;
  readonly #containers: DnsContainers;
  readonly #onLoaded: (container: AddonContainer) => void;

  /** `onLoaded` is called when a container begins to serve a configuration. */
  constructor(
    actor: Actor,
    containers: DnsContainers,
    onLoaded: (container: AddonContainer) => void,
  ) {
    this.#actor = actor;
    this.#containers = containers;
    this.#onLoaded = onLoaded;
    actor.addPart('instances', this);
  }

  get containers(): readonly AddonContainer[] {
    return this.#containers.ids().map((id) => this.#containers.get(id));
  }

  /** Returns the container of a Pod; the uid `host` is the machine's network. */
  containerOf(podUid: string): AddonContainer | undefined {
    for (const id of this.#containers.ids()) {
      const c = this.#containers.get(id);
      if (podUid === 'host' ? c.ip === '' : c.podUid === podUid) return c;
    }
    return undefined;
  }

  /** A container from the snapshot of an earlier release reads its file at its first use. */
  of(container: AddonContainer): Instance {
    const { running } = this.state;
    if (!running.has(container.podUid)) {
      const path = '/etc/coredns/Corefile';
      const text = container.read(path) ?? '';
      const own = load(container, path, DNS_PORT, text);
      const corefile =
        own instanceof CorefileError ? load(container, path, DNS_PORT, RESTORED) : own;
      const servers = corefile instanceof CorefileError ? [] : corefile.servers;
      this.#actor.sim.changes(this.#actor);
      running.set(container.podUid, {
        path,
        port: DNS_PORT,
        text,
        corefile: { servers, unmodelled: [] },
        loadedAt: 0,
      });
    }
    return running.get(container.podUid)!;
  }

  /** Reads the command line and the Corefile. Throws `ProgramExit`. */
  configure(container: AddonContainer): void {
    const flags = new Flags(FLAGS, container.argv.slice(1));
    const { operands } = flags;
    const extra = `extra command line arguments: [${operands.join(' ')}]`;
    if (operands[0]) throw new ProgramExit({ kind: 'flag', log: extra, setting: operands[0] });
    if (flags.isOn('version')) throw new ProgramExit(versionOf(container), 0);
    if (flags.unmodelled().length > 0) container.notModelled(flags.unmodelled().join(', '));
    const path = flags.text('conf') || 'Corefile';
    const text = container.read(path) ?? (flags.text('conf') ? undefined : BUILT_IN);
    if (text === undefined) {
      const log = missingFile(path, 'loading Caddyfile via flag: %');
      throw new ProgramExit({ kind: 'file', log, setting: '-conf', value: path });
    }
    const port = Number(flags.text('p') || flags.text('dns.port')) || DNS_PORT;
    const corefile = load(container, path, port, text);
    if (corefile instanceof CorefileError) throw new ProgramExit(causeOf(corefile, path));
    const { running } = this.state;
    for (const uid of running.keys()) if (!this.containerOf(uid)) running.delete(uid);
    running.set(container.podUid, { path, port, text, corefile, loadedAt: this.#actor.now });
    if (flags.isOn('quiet')) return;
    for (const server of corefile.servers) container.log(`${server.zone}:${server.port}`);
    container.log(versionOf(container));
  }

  /** Opens the ports of a container's configuration. */
  serve(container: AddonContainer): void {
    const { servers, unmodelled } = this.of(container).corefile;
    const names = new Set(servers.map((s) => s.port));
    const pages = new Set(
      servers.flatMap((s) => [s.health ?? [], s.ready ?? [], s.prometheus ?? []].flat()),
    );
    container.listen([
      ...[...names].map((port) => ({ port, protocol: 'tcp' as const })),
      ...[...pages].map((port) => ({ port })),
    ]);
    if (unmodelled.length > 0) container.notModelled(`in the Corefile: ${unmodelled.join(', ')}`);
    this.#onLoaded(container);
  }

  /** Schedules the next of the looks that the plugin `reload` takes at its intervals. */
  onFilesChanged(container: AddonContainer): void {
    const instance = this.of(container);
    const us = instance.corefile.servers.findLast((s) => s.reload)?.reload;
    if (!us || instance.isDue) return;
    this.state.running.set(container.podUid, { ...instance, isDue: true });
    const wait = us - ((this.#actor.now - instance.loadedAt) % us);
    this.#actor.after(wait, 'instances.reload', container.podUid);
  }

  #reload(podUid: string): void {
    const container = this.containerOf(podUid);
    if (!container) return;
    const old = this.of(container);
    const text = container.read(old.path) ?? old.text;
    const seen = { ...old, text, isDue: false };
    this.state.running.set(podUid, seen);
    if (text === old.text) return;
    const corefile = load(container, old.path, old.port, text);
    if (corefile instanceof CorefileError)
      return this.#keepOld(container, causeOf(corefile, old.path));
    container.log('[INFO] Reloading\n[INFO] Reloading complete');
    container.recover();
    this.state.running.set(podUid, { ...seen, corefile, loadedAt: this.#actor.now });
    this.serve(container);
  }

  /** An error of syntax is found before the restart, and any other error by it. */
  #keepOld(container: AddonContainer, cause: FailureCause): void {
    if (cause.kind === 'file' && !cause.log.startsWith('cannot serve'))
      return container.cripple({
        ...cause,
        log: `[WARNING] plugin/reload: Corefile parse failed: ${cause.log}`,
      });
    container.log(`[INFO] Reloading\n[ERROR] Restart failed: ${cause.log}`);
    const error = `starting with listener file descriptors: ${cause.log}`;
    return container.cripple({
      ...cause,
      log: `[ERROR] plugin/reload: Corefile changed but reload failed: ${error}`,
    });
  }
}
