import type { ProxyHealthFacts } from '../rules/model/proxyHealth.ts';
import { isProxyHealthy, proxyHealth } from '../rules/model/proxyHealth.ts';
import type { ProxiedPort } from '../rules/model/ProxyTracker.ts';
import { serviceHealth } from '../rules/model/serviceHealth.ts';
import type { Actor, Part } from '../../sim/Actor.ts';
import type { Kernel } from '../kernel/Kernel.ts';
import type { HttpResponse } from '../sockets/PodServers.ts';

/** KubeProxyConfiguration healthzBindAddress: 0.0.0.0:10256 */
export const HEALTH_PORT = 10_256;

/**
 * A node's health endpoints for load balancers: the health check node port of each Service of type
 * LoadBalancer with externalTrafficPolicy Local, and kube-proxy's port 10256.
 * Models: pkg/proxy/healthcheck
 */
export class HealthPorts implements Part {
  readonly state = {
    /** Service ports with a health check node port, as of the last sync. */
    checked: [] as readonly ProxiedPort[],
  };
  readonly handlers = {};
  readonly #kernel: () => Kernel;
  readonly #program: string;
  readonly #facts: (() => ProxyHealthFacts) | undefined;

  /** A program without `facts` does not report its own health. */
  constructor(actor: Actor, kernel: () => Kernel, facts?: () => ProxyHealthFacts) {
    this.#program = actor.program;
    this.#kernel = kernel;
    this.#facts = facts;
    actor.addPart('health', this);
  }

  onStart(): void {
    this.state.checked = [];
    if (this.#facts) this.#kernel().listen('tcp', HEALTH_PORT, this.#program);
  }

  /** Updates the ports after a sync. */
  sync(ports: readonly ProxiedPort[]): void {
    const old = this.state.checked;
    const checked = ports.filter((p) => p.port.healthCheckNodePort !== 0);
    if (old.length === 0 && checked.length === 0) return;
    const kernel = this.#kernel();
    for (const p of old) kernel.listen('tcp', p.port.healthCheckNodePort, this.#program, false);
    for (const p of checked) kernel.listen('tcp', p.port.healthCheckNodePort, this.#program);
    this.state.checked = checked;
  }

  /** Returns the response to a request, or undefined when the port is not served here. */
  answer(port: number, path: string): HttpResponse | undefined {
    const facts = this.#facts?.();
    if (facts && port === HEALTH_PORT) return { server: '', ...proxyHealth(path, facts) };
    const all = serviceHealth(this.state.checked, facts && isProxyHealthy(facts));
    const found = all.find((a) => a.port === port);
    if (!found) return undefined;
    const { status, body, header: headers } = found;
    return { server: '', status, body, headers };
  }
}
