import type { Node } from '../../api/core/node/fields.ts';
import type { Service } from '../../api/core/service/fields.ts';
import type { EndpointSlice } from '../../api/discovery/endpointslice/fields.ts';
import { ApiClient } from '../../client/ApiClient.ts';
import { EventRecorder } from '../../client/EventRecorder.ts';
import { Informer } from '../../client/Informer.ts';
import { OUTSIDE } from '../../network/path/Fabric.ts';
import { Actor } from '../../sim/Actor.ts';
import type { Simulation } from '../../sim/Simulation.ts';
import { BY_EXTERNAL_IP, OF_SERVICE } from './balancerRoutes.ts';
import { LoadBalancers } from './LoadBalancers.ts';

/**
 * The process `client/cloud-controller-manager`: the lab's cloud, outside of the cluster as
 * cloud-provider-kind is. It runs only the Service controller.
 */
export class CloudActor extends Actor {
  readonly balancers: LoadBalancers;

  /** `servers` returns the API servers behind the cluster's address. */
  constructor(sim: Simulation, servers: () => readonly Actor[]) {
    super(sim, OUTSIDE, 'cloud-controller-manager');
    const groups = ['system:serviceaccounts', 'system:authenticated'];
    const user = { username: 'system:serviceaccount:kube-system:service-controller', groups };
    const api = new ApiClient(this, { user, userAgent: 'cloud-controller-manager', servers });
    const events = new EventRecorder(this, 'events', api, 'service-controller');
    const services = new Informer<Service>(this, 'services', api, {
      path: '/api/v1/services',
      indexers: { [BY_EXTERNAL_IP]: (s) => s.spec?.externalIPs ?? [] },
    });
    const nodes = new Informer<Node>(this, 'nodes', api, { path: '/api/v1/nodes', manual: true });
    const slices = new Informer<EndpointSlice>(this, 'slices', api, {
      path: '/apis/discovery.k8s.io/v1/endpointslices',
      indexers: {
        [OF_SERVICE]: ({ metadata }) => [
          `${metadata?.namespace}/${metadata?.labels?.['kubernetes.io/service-name'] ?? ''}`,
        ],
      },
      manual: true,
    });
    this.balancers = new LoadBalancers(this, api, events, { services, nodes, slices });
  }
}
