import type { DueServices, ProxiedPort } from './ProxyTracker.ts';

/** Service ports as input for a proxier of any mode; new ones count as changed. */
export class PortsInForce implements DueServices {
  readonly state = {
    services: new Map<string, ProxiedPort[]>(),
    changed: new Map<string, true>(),
    moved: false,
  };

  /** Replaces the ports. `changed` lists the Services to sync; all when omitted. */
  set(ports: readonly ProxiedPort[], changed?: readonly string[]): this {
    const { services } = this.state;
    services.clear();
    for (const p of ports) {
      const { service } = p.port;
      const known = services.get(service);
      if (known) known.push(p);
      else services.set(service, [p]);
    }
    for (const s of changed ?? services.keys()) this.state.changed.set(s, true);
    return this;
  }

  portsOf(service: string): readonly ProxiedPort[] {
    return this.state.services.get(service) ?? [];
  }

  /** Returns and clears the changed Services, for a sync of the userspace mode. */
  take(): ReadonlyMap<string, readonly ProxiedPort[]> {
    const due = new Map([...this.state.changed.keys()].map((s) => [s, this.portsOf(s)]));
    this.taken();
    return due;
  }

  taken(): void {
    this.state.changed.clear();
  }
}
