import type { Secret } from '../../api/core/secret/fields.ts';
import type { Service } from '../../api/core/service/fields.ts';
import type { Ingress } from '../../api/networking/ingress/fields.ts';
import type { IngressClass } from '../../api/networking/ingressclass/fields.ts';
import { ApiClient } from '../../client/ApiClient.ts';
import { EventRecorder } from '../../client/EventRecorder.ts';
import { Informer } from '../../client/Informer.ts';
import { Actor } from '../../sim/Actor.ts';
import type { Simulation } from '../../sim/Simulation.ts';
import { IngressCertificates } from './IngressCertificates.ts';
import { IngressController, OF_SERVICE } from './IngressController.ts';
import { IngressStatus } from './IngressStatus.ts';
import type { OwnContainer } from '../../startup/OwnContainer.ts';
import { reportTimeout } from '../reportTimeout.ts';
import { reportRefusal } from '../../client/reportRefusal.ts';
import { accountOf, endpointKindOf } from './identity.ts';
import type { EndpointSource } from './upstreams.ts';
import { serviceKeyOf } from './upstreams.ts';
import { SECOND } from '../../sim/time.ts';
import { flagIn } from '../../startup/OwnContainer.ts';
import type { ConfigMap } from '../../api/core/configmap/fields.ts';

const ACCOUNTS = 'system:serviceaccounts';
const NETWORKING = '/apis/networking.k8s.io/v1';

/**
 * The process `<machine>/nginx-ingress-controller`: runs while a container of ingress-nginx does on
 * its machine, with the rights of its Pod's ServiceAccount.
 */
export class IngressControllerActor extends Actor {
  readonly ingress: IngressController;
  readonly certificates: IngressCertificates;
  readonly status: IngressStatus;
  readonly #container: OwnContainer;
  readonly #slices: Informer<EndpointSource>;

  /** `servers` returns the API servers behind the cluster's address. */
  constructor(
    sim: Simulation,
    machine: string,
    servers: () => readonly Actor[],
    container: OwnContainer,
  ) {
    super(sim, machine, 'nginx-ingress-controller');
    const api = new ApiClient(this, {
      get user() {
        const { namespace, account } = accountOf(container);
        const groups = [ACCOUNTS, `${ACCOUNTS}:${namespace}`, 'system:authenticated'];
        return { username: `system:serviceaccount:${namespace}:${account}`, groups };
      },
      userAgent: 'nginx-ingress-controller',
      servers,
      onAnswer: (step, response) => {
        // A real controller for one namespace does not send these cluster-wide requests.
        if (flagIn(container, 'watch-namespace')) return;
        reportRefusal(this, container, step, response);
        reportTimeout(this, container, step, response);
      },
    });
    this.#container = container;
    const ingresses = new Informer<Ingress>(this, 'ingresses', api, {
      path: `${NETWORKING}/ingresses`,
      manual: true,
    });
    const classes = new Informer<IngressClass>(this, 'classes', api, {
      path: `${NETWORKING}/ingressclasses`,
    });
    const services = new Informer<Service>(this, 'services', api, { path: '/api/v1/services' });
    const kind = (): string => this.#cachedKind();
    const slices = new Informer<EndpointSource>(this, 'slices', api, {
      get path() {
        return kind() === 'Endpoints'
          ? '/api/v1/endpoints'
          : '/apis/discovery.k8s.io/v1/endpointslices';
      },
      indexers: { [OF_SERVICE]: (source) => [serviceKeyOf(source)] },
    });
    this.#slices = slices;
    const events = new EventRecorder(this, 'events', api, 'nginx-ingress-controller');
    const secrets = new Informer<Secret>(this, 'secrets', api, {
      path: '/api/v1/secrets',
      manual: true,
    });
    const configMaps = new Informer<ConfigMap>(this, 'configMaps', api, {
      path: '/api/v1/configmaps',
      manual: true,
    });
    this.certificates = new IngressCertificates(this, secrets, container);
    this.ingress = new IngressController(this, {
      secrets,
      configMaps,
      certificates: this.certificates,
      ingresses,
      classes,
      services,
      slices,
      events,
      container,
    });
    this.status = new IngressStatus(this, {
      api,
      services,
      container,
      own: () => this.ingress.own(),
    });
  }

  /** A rollout on one machine can hand the process over to another version. */
  onContainerEnd(): void {
    if (this.#cachedKind() === endpointKindOf(this.#container)) return;
    this.#slices.stop();
    this.#slices.start();
    this.after(SECOND, 'ingress.sync', undefined);
  }

  /** A filled cache keeps its kind. It always has the endpoints of the API server. */
  #cachedKind(): string {
    return this.#slices.get('default/kubernetes')?.kind ?? endpointKindOf(this.#container);
  }
}
