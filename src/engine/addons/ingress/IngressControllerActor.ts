import type { Secret } from '../../api/core/secret/fields.ts';
import type { Service } from '../../api/core/service/fields.ts';
import type { EndpointSlice } from '../../api/discovery/endpointslice/fields.ts';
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

const NETWORKING = '/apis/networking.k8s.io/v1';

/**
 * The process `<machine>/nginx-ingress-controller`: runs while a container of ingress-nginx does on
 * its machine, with the rights of its ServiceAccount `ingress-nginx`.
 */
export class IngressControllerActor extends Actor {
  readonly ingress: IngressController;
  readonly certificates: IngressCertificates;
  readonly status: IngressStatus;

  /** `servers` returns the API servers behind the cluster's address. */
  constructor(
    sim: Simulation,
    machine: string,
    servers: () => readonly Actor[],
    container: OwnContainer,
  ) {
    super(sim, machine, 'nginx-ingress-controller');
    const accounts = 'system:serviceaccounts';
    const groups = [accounts, `${accounts}:ingress-nginx`, 'system:authenticated'];
    const user = { username: 'system:serviceaccount:ingress-nginx:ingress-nginx', groups };
    const api = new ApiClient(this, { user, userAgent: 'nginx-ingress-controller', servers });
    const ingresses = new Informer<Ingress>(this, 'ingresses', api, {
      path: `${NETWORKING}/ingresses`,
      manual: true,
    });
    const classes = new Informer<IngressClass>(this, 'classes', api, {
      path: `${NETWORKING}/ingressclasses`,
    });
    const services = new Informer<Service>(this, 'services', api, { path: '/api/v1/services' });
    const slices = new Informer<EndpointSlice>(this, 'slices', api, {
      path: '/apis/discovery.k8s.io/v1/endpointslices',
      indexers: {
        [OF_SERVICE]: ({ metadata }) => [
          `${metadata?.namespace}/${metadata?.labels?.['kubernetes.io/service-name'] ?? ''}`,
        ],
      },
    });
    const events = new EventRecorder(this, 'events', api, 'nginx-ingress-controller');
    const secrets = new Informer<Secret>(this, 'secrets', api, {
      path: '/api/v1/secrets',
      manual: true,
    });
    this.certificates = new IngressCertificates(this, secrets, container);
    this.ingress = new IngressController(this, {
      secrets,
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
}
