import type { CertificateSigningRequest as Csr } from '../../api/certificates/certificatesigningrequest/fields.ts';
import { kubeletRequest, REQUESTS_PATH } from '../../api/certificates/kubeletRequests.ts';
import type { Secret } from '../../api/core/secret/fields.ts';
import { TOKEN_TYPE } from '../../api/helpers/bootstrapToken.ts';
import type { ApiClient } from '../../client/ApiClient.ts';
import { Informer } from '../../client/Informer.ts';
import type { Actor } from '../../sim/Actor.ts';
import type { StepName, WithHandlers } from '../../sim/Steps.ts';
import { MS, SECOND } from '../../sim/time.ts';
import { Controller } from '../common/Controller.ts';
import type { Informers } from '../common/Informers.ts';
import type { Simulation } from '../../sim/Simulation.ts';
import type { ConfigMap } from '../../api/core/configmap/fields.ts';

/** The informers that the controllers of requests share. */
export interface RequestSource {
  readonly requests: Informer<Csr>;
  readonly secrets: Informer<Secret>;
  readonly configMaps: Informer<ConfigMap>;
}

/** Constructs the informer of requests. It is not started with the others. */
export function requestSource(actor: Actor, api: ApiClient, informers: Informers): RequestSource {
  const options = { path: REQUESTS_PATH, manual: true } as const;
  const requests = new Informer<Csr>(actor, 'certificatesigningrequests', api, options);
  return {
    requests,
    secrets: informers.of('v1', 'secrets'),
    configMaps: informers.of('v1', 'configmaps'),
  };
}

/** Has the leading controller-manager watch requests, which it does not before the first one. */
export function announceRequest(sim: Simulation): void {
  const part = 'certificatesigningrequest-approving-controller';
  for (const actor of sim.actors)
    if (actor.up && actor.parts.has(part))
      sim.schedule(actor, sim.now, `${part}.watch` as StepName, undefined as never);
}

/**
 * A controller of kubelets' requests that have no certificate yet. Reduced: it watches them only
 * after a bootstrap token or a rotation. Models: pkg/controller/certificates/certificate_controller.go
 */
export abstract class RequestController<C extends WithHandlers> extends Controller<object, C> {
  readonly #source: RequestSource;

  constructor(actor: Actor, api: ApiClient, source: RequestSource, task: string) {
    super(actor, api, {
      name: `certificatesigningrequest-${task}-controller`,
      account: 'certificate-controller',
      workers: 5,
      backoffUs: [200 * MS, 1000 * SECOND],
      state: {},
    });
    this.#source = source;
    const add = (csr: Csr): void => this.enqueue(csr.metadata!.name!);
    source.requests.onEvent({ add, update: (_, csr) => add(csr) });
    source.secrets.onEvent({ add: (secret) => this.#watchAfter(secret) });
  }

  protected abstract handle(key: string, csr: Csr): void;

  override deactivate(): void {
    super.deactivate();
    this.#source.requests.stop();
  }

  protected begin(): void {
    this.#source.secrets.eachIn('kube-system', (secret) => this.#watchAfter(secret));
  }

  protected sync(key: string): void {
    const csr = this.#source.requests.get(key);
    if (csr && !csr.status?.certificate && kubeletRequest(csr)) this.handle(key, csr);
  }

  protected watch(): void {
    if (this.active) this.#source.requests.start();
  }

  /** Whether kubeadm's bindings for kubelets are yet to be written; they count as present until then. */
  protected get lacksBindings(): boolean {
    return !this.#source.configMaps.get('kube-system/kubelet-config');
  }

  #watchAfter(secret: Secret): void {
    if (secret.type === TOKEN_TYPE) this.watch();
  }
}
