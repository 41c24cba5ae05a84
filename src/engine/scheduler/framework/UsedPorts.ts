/** A port of a node that a Pod requests. */
export interface HostPort {
  /** `0.0.0.0` means every address. */
  readonly ip: string;
  readonly protocol: string;
  readonly port: number;
}

const ANY = '0.0.0.0';

/**
 * Ports taken on a node. A set, as upstream: when one of two Pods that hold a port leaves, it is free.
 * Models: kube-scheduler framework/types.go HostPortInfo
 */
export class UsedPorts {
  /** `protocol/port` → addresses. */
  readonly #taken = new Map<string, Set<string>>();

  add(p: HostPort): void {
    const key = `${p.protocol}/${p.port}`;
    const ips = this.#taken.get(key);
    if (ips) ips.add(p.ip);
    else this.#taken.set(key, new Set([p.ip]));
  }

  remove(p: HostPort): void {
    const key = `${p.protocol}/${p.port}`;
    const ips = this.#taken.get(key);
    ips?.delete(p.ip);
    if (ips?.size === 0) this.#taken.delete(key);
  }

  conflicts(p: HostPort): boolean {
    const ips = this.#taken.get(`${p.protocol}/${p.port}`);
    return ips !== undefined && (p.ip === ANY || ips.has(ANY) || ips.has(p.ip));
  }

  /** Whether none of these ports is taken. */
  fits(wanted: readonly HostPort[]): boolean {
    for (const p of wanted) if (this.conflicts(p)) return false;
    return true;
  }

  /** Returns a copy for dry runs. */
  clone(): UsedPorts {
    const c = new UsedPorts();
    for (const [k, ips] of this.#taken) c.#taken.set(k, new Set(ips));
    return c;
  }
}
