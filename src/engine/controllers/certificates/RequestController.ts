import type { CertificateSigningRequest as Csr } from '../../api/certificates/certificatesigningrequest/fields.ts';
import { kubeletRequest, REQUESTS_PATH } from '../../api/certificates/kubeletRequests.ts';
import type { Secret } from '../../api/core/secret/fields.ts';
import { TOKEN_TYPE } from '../../api/helpers/bootstrapToken.ts';
import type { ApiClient } from '../../client/ApiClient.ts';
import { Informer } from '../../client/Informer.ts';
import type { Actor } from '../../sim/Actor.ts';
import type { WithHandlers } from '../../sim/Steps.ts';
import { MS, SECOND } from '../../sim/time.ts';
import { Controller } from '../common/Controller.ts';
import type { Informers } from '../common/Informers.ts';

/** The informers that the controllers of requests share. */
export interface RequestSource {
  readonly requests: Informer<Csr>;
  readonly secrets: Informer<Secret>;
}

/** Constructs the informer of requests. It is not started with the others. */
export function requestSource(actor: Actor, api: ApiClient, informers: Informers): RequestSource {
  const options = { path: REQUESTS_PATH, manual: true } as const;
  const requests = new Informer<Csr>(actor, 'certificatesigningrequests', api, options);
  return { requests, secrets: informers.of('v1', 'secrets') };
}

/**
 * A controller of kubelets' requests that have no certificate yet. Reduced: it watches them only
 * after it has seen a bootstrap token. Models: pkg/controller/certificates/certificate_controller.go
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

  #watchAfter(secret: Secret): void {
    if (this.active && secret.type === TOKEN_TYPE) this.#source.requests.start();
  }
}
