import { GATEWAY_GROUP } from '../../../engine/api/gateway/fields.ts';
import type { KindName } from '../../../worker/read/ObjectSource.ts';

/** A resource that is listed and watched. */
export interface Watched extends KindName {
  /** Its name in a path. */
  readonly plural: string;
  /** The first that the server has is used. */
  readonly apiVersions: readonly string[];
  /** It is read in all Namespaces, or has none. */
  readonly isGlobal: boolean;
}

/** The kinds by API version. `*` marks those that are read whichever Namespace is chosen. */
const KINDS: Readonly<Record<string, string>> = {
  v1: `Pod Node* Namespace* Event Service ConfigMap Secret ServiceAccount PersistentVolumeClaim
    PersistentVolume* ResourceQuota ReplicationController`,
  'apps/v1': 'Deployment ReplicaSet StatefulSet DaemonSet ControllerRevision',
  'batch/v1': 'Job CronJob',
  'autoscaling/v2': 'HorizontalPodAutoscaler',
  'policy/v1': 'PodDisruptionBudget',
  'discovery.k8s.io/v1': 'EndpointSlice',
  'networking.k8s.io/v1': 'Ingress IngressClass* NetworkPolicy',
  'storage.k8s.io/v1': 'StorageClass*',
  'coordination.k8s.io/v1': 'Lease*',
  'apiregistration.k8s.io/v1': 'APIService*',
  [`${GATEWAY_GROUP}/v1 ${GATEWAY_GROUP}/v1beta1`]:
    'GatewayClass* Gateway HTTPRoute ReferenceGrant',
};

function pluralOf(kind: string): string {
  return `${kind.toLowerCase().replace(/cy$/, 'cie').replace(/s$/, 'se')}s`;
}

/** All that `kubarium view` reads, Pods first. */
export const WATCHED: readonly Watched[] = Object.entries(KINDS).flatMap(([versions, words]) =>
  words.split(/\s+/).map((word) => {
    const kind = word.replace('*', '');
    const plural = pluralOf(kind);
    const resource = versions.startsWith(GATEWAY_GROUP) ? `${GATEWAY_GROUP}/${plural}` : plural;
    return { kind, plural, resource, apiVersions: versions.split(' '), isGlobal: word !== kind };
  }),
);
