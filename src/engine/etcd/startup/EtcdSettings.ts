import type { Host } from '../members/EtcdCluster.ts';

/** What a process has read from its flags and files. */
export interface EtcdSettings {
  readonly name: string;
  /** Every URL at which it answers clients, peers and probes; see `reachableUrls`. */
  readonly clientUrls: readonly string[];
  readonly peerUrls: readonly string[];
  readonly metricsUrls: readonly string[];
  /** The client URLs that it publishes. */
  readonly advertisedUrls: readonly string[];
  readonly isStrict: boolean;
  /** Why TLS fails with every client that has kubeadm's certificates, and with every peer; or ''. */
  readonly clientError: string;
  readonly peerError: string;
  /** The certificates of the two sides; absent for those of the boot. */
  readonly client?: OwnCertificate | undefined;
  readonly peer?: OwnCertificate | undefined;
  /** When the process has started; absent for the boot. */
  readonly startedAt?: number;
}

/** The file and the dates of a certificate. */
export interface OwnCertificate {
  readonly file: string;
  readonly from: number;
  readonly until: number;
}

/** Returns whether two members are connected despite their certificates' dates. A connection outlives them. */
export function arePeersInDate(a: EtcdSettings, b: EtcdSettings, now: number): boolean {
  const opened = Math.max(a.startedAt ?? 0, b.startedAt ?? 0);
  return isUsable(a.peer, opened, now) && isUsable(b.peer, opened, now);
}

function isUsable(certificate: OwnCertificate | undefined, opened: number, now: number): boolean {
  return !certificate || (now >= certificate.from && opened <= certificate.until);
}

/** Returns the URLs that lead to a machine's listeners: with addresses and names in place of 0.0.0.0. */
export function reachableUrls(listened: readonly string[], { name, ip }: Host): readonly string[] {
  const [local, own] = [
    ['127.0.0.1', 'localhost'],
    [ip, name],
  ];
  return listened.flatMap((url) => {
    const [, scheme, host = '', port] = /^(\w+):\/\/(.*):(\d+)$/.exec(url) ?? [];
    const hosts = /^(?:0\.0\.0\.0|\[::\]|)$/.test(host)
      ? [...local, ...own]
      : ([local, own].find((names) => names.includes(host)) ?? [host]);
    return hosts.map((h) => `${scheme}://${h}:${port}`);
  });
}

/** Returns the settings of kubeadm's manifest. */
export function installedSettings(host: Host): EtcdSettings {
  const client = `https://${host.ip}:2379`;
  return {
    name: host.name,
    clientUrls: reachableUrls(['https://127.0.0.1:2379', client], host),
    peerUrls: reachableUrls([`https://${host.ip}:2380`], host),
    metricsUrls: reachableUrls(['http://127.0.0.1:2381'], host),
    advertisedUrls: [client],
    isStrict: true,
    clientError: '',
    peerError: '',
  };
}
