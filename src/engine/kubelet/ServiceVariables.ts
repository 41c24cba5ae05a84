import type { Pod } from '../api/core/pod/fields.ts';
import type { Service } from '../api/core/service/fields.ts';
import type { ApiClient } from '../client/ApiClient.ts';
import { Informer } from '../client/Informer.ts';
import type { Actor } from '../sim/Actor.ts';

type Variables = Readonly<Record<string, string>>;

function addService(s: Service, env: Record<string, string>): void {
  const ip = s.spec?.clusterIP ?? '';
  const ports = s.spec?.ports ?? [];
  if (ip === '' || ip === 'None' || ports.length === 0) return;
  const name = (s.metadata?.name ?? '').toUpperCase().replaceAll('-', '_');
  env[`${name}_SERVICE_HOST`] = ip;
  env[`${name}_SERVICE_PORT`] = String(ports[0]!.port);
  env[`${name}_PORT`] = `${(ports[0]!.protocol ?? 'TCP').toLowerCase()}://${ip}:${ports[0]!.port}`;
  for (const p of ports) {
    const protocol = p.protocol ?? 'TCP';
    if (p.name) {
      env[`${name}_SERVICE_PORT_${p.name.toUpperCase().replaceAll('-', '_')}`] = String(p.port);
    }
    const link = `${name}_PORT_${p.port}_${protocol}`;
    env[link] = `${protocol.toLowerCase()}://${ip}:${p.port}`;
    env[`${link}_PROTO`] = protocol.toLowerCase();
    env[`${link}_PORT`] = String(p.port);
    env[`${link}_ADDR`] = ip;
  }
}

/**
 * Environment variables for the Services that exist when a container starts: those of its namespace
 * unless `enableServiceLinks` is false, and always `kubernetes`.
 * Models: pkg/kubelet/kubelet_pods.go getServiceEnvVarMap, pkg/kubelet/envvars
 */
export class ServiceVariables {
  readonly #services: Informer<Service>;
  /** Derived: the last result, which the replicas of a workload share. */
  #last: { readonly key: string; readonly env: Variables } | undefined;

  constructor(actor: Actor, api: ApiClient) {
    this.#services = new Informer<Service>(actor, 'services', api, {
      path: '/api/v1/services',
      shared: 'kubelet/services',
    });
  }

  of(pod: Pod): Variables {
    const key = `${this.#services.version} ${pod.metadata?.namespace} ${pod.spec?.enableServiceLinks}`;
    if (this.#last?.key !== key) this.#last = { key, env: this.#compute(pod) };
    return this.#last.env;
  }

  #compute({ metadata, spec }: Pod): Variables {
    const env: Record<string, string> = {};
    const master = this.#services.get('default/kubernetes');
    if (master) addService(master, env);
    if (spec?.enableServiceLinks === false) return env;
    this.#services.eachIn(metadata?.namespace ?? '', (s) => {
      if (s !== master) addService(s, env);
    });
    return env;
  }
}
