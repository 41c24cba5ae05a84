import type { Pod } from '../api/core/pod/fields.ts';
import type { Service } from '../api/core/service/fields.ts';
import { serviceVariables } from '../api/core/service/serviceVariables.ts';
import type { ApiClient } from '../client/ApiClient.ts';
import { Informer } from '../client/Informer.ts';
import type { Actor } from '../sim/Actor.ts';

type Variables = Readonly<Record<string, string>>;

/**
 * Environment variables for the Services that exist when a container starts: those of its namespace
 * unless `enableServiceLinks` is false, and always `kubernetes`.
 * Models: pkg/kubelet/kubelet_pods.go getServiceEnvVarMap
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
    if (master) Object.assign(env, serviceVariables(master));
    if (spec?.enableServiceLinks === false) return env;
    this.#services.eachIn(metadata?.namespace ?? '', (s) => {
      if (s !== master) Object.assign(env, serviceVariables(s));
    });
    return env;
  }
}
