import type { Secret } from '../../../api/core/secret/fields.ts';
import type { Service } from '../../../api/core/service/fields.ts';
import type { Gateway, GatewayClass, ReferenceGrant } from '../../../api/gateway/fields.ts';
import type { KubeObject } from '../../../api/meta/ObjectMeta.ts';

/** The objects on which the state of Gateways and routes depends. Keys are `namespace/name`. */
export interface GatewayObjects {
  gatewayClass(name: string): GatewayClass | undefined;
  gateway(key: string): Gateway | undefined;
  namespace(name: string): KubeObject | undefined;
  service(key: string): Service | undefined;
  secret(key: string): Secret | undefined;
  grants(namespace: string): readonly ReferenceGrant[];
}

/** Why a condition does not hold: its `reason` and `message`. */
export interface Failure {
  readonly reason: string;
  readonly message: string;
}
