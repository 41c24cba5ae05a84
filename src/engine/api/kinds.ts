import { VALIDATING_ADMISSION_POLICY } from './admissionregistration/validatingadmissionpolicy/validatingadmissionpolicy.ts';
import { VALIDATING_ADMISSION_POLICY_BINDING } from './admissionregistration/validatingadmissionpolicybinding/validatingadmissionpolicybinding.ts';
import { CUSTOM_RESOURCE_DEFINITION } from './apiextensions/customresourcedefinition/customresourcedefinition.ts';
import { CONTROLLER_REVISION } from './apps/controllerrevision/controllerrevision.ts';
import { DAEMON_SET } from './apps/daemonset/daemonset.ts';
import { DEPLOYMENT } from './apps/deployment/deployment.ts';
import { REPLICA_SET } from './apps/replicaset/replicaset.ts';
import { STATEFUL_SET } from './apps/statefulset/statefulset.ts';
import { HORIZONTAL_POD_AUTOSCALER } from './autoscaling/horizontalpodautoscaler/horizontalpodautoscaler.ts';
import { HPA_V1 } from './autoscaling/v1/hpa.ts';
import { CRON_JOB } from './batch/cronjob/cronjob.ts';
import { JOB } from './batch/job/job.ts';
import { LEASE } from './coordination/lease/lease.ts';
import { CONFIG_MAP } from './core/configmap/configmap.ts';
import { ENDPOINTS } from './core/endpoints/endpoints.ts';
import { EVENT } from './core/event/event.ts';
import { LIMIT_RANGE } from './core/limitrange/limitrange.ts';
import { NAMESPACE } from './core/namespace/namespace.ts';
import { NODE } from './core/node/node.ts';
import { PERSISTENT_VOLUME } from './core/persistentvolume/persistentvolume.ts';
import { PERSISTENT_VOLUME_CLAIM } from './core/persistentvolumeclaim/persistentvolumeclaim.ts';
import { POD_KIND } from './core/pod/pod.ts';
import { POD_TEMPLATE } from './core/podtemplate/podtemplate.ts';
import { REPLICATION_CONTROLLER } from './core/replicationcontroller/replicationcontroller.ts';
import { RESOURCE_QUOTA } from './core/resourcequota/resourcequota.ts';
import { SECRET } from './core/secret/secret.ts';
import { SERVICE } from './core/service/service.ts';
import { SERVICE_ACCOUNT } from './core/serviceaccount/serviceaccount.ts';
import { ENDPOINT_SLICE } from './discovery/endpointslice/endpointslice.ts';
import { EVENT_V1 } from './events/event/event.ts';
import { INGRESS } from './networking/ingress/ingress.ts';
import { INGRESS_CLASS } from './networking/ingressclass/ingressclass.ts';
import { NETWORK_POLICY } from './networking/networkpolicy/networkpolicy.ts';
import { RUNTIME_CLASS } from './node/runtimeclass/runtimeclass.ts';
import { POD_DISRUPTION_BUDGET } from './policy/poddisruptionbudget/poddisruptionbudget.ts';
import { CLUSTER_ROLE } from './rbac/clusterrole/clusterrole.ts';
import { CLUSTER_ROLE_BINDING } from './rbac/clusterrolebinding/clusterrolebinding.ts';
import { ROLE } from './rbac/role/role.ts';
import { ROLE_BINDING } from './rbac/rolebinding/rolebinding.ts';
import { PRIORITY_CLASS } from './scheduling/priorityclass/priorityclass.ts';
import { CSI_DRIVER } from './storage/csidriver/csidriver.ts';
import { CSI_NODE } from './storage/csinode/csinode.ts';
import { CSI_STORAGE_CAPACITY } from './storage/csistoragecapacity/csistoragecapacity.ts';
import { STORAGE_CLASS } from './storage/storageclass/storageclass.ts';
import { VOLUME_ATTACHMENT } from './storage/volumeattachment/volumeattachment.ts';
import type { Alternative } from './Alternative.ts';
import type { Kind } from './Kind.ts';
import { apiVersionOf } from './Kind.ts';
import { VALIDATING_WEBHOOK_CONFIGURATION } from './admissionregistration/validatingwebhookconfiguration/validatingwebhookconfiguration.ts';
import { MUTATING_WEBHOOK_CONFIGURATION } from './admissionregistration/mutatingwebhookconfiguration/mutatingwebhookconfiguration.ts';
import { MUTATING_ADMISSION_POLICY } from './admissionregistration/mutatingadmissionpolicy/mutatingadmissionpolicy.ts';
import { MUTATING_ADMISSION_POLICY_BINDING } from './admissionregistration/mutatingadmissionpolicybinding/mutatingadmissionpolicybinding.ts';
import { API_SERVICE } from './apiregistration/apiservice/apiservice.ts';
import { CERTIFICATE_SIGNING_REQUEST } from './certificates/certificatesigningrequest/certificatesigningrequest.ts';
import { FLOW_SCHEMA } from './flowcontrol/flowschema/flowschema.ts';
import { PRIORITY_LEVEL_CONFIGURATION } from './flowcontrol/prioritylevelconfiguration/prioritylevelconfiguration.ts';
import { IP_ADDRESS } from './networking/ipaddress/ipaddress.ts';
import { SERVICE_CIDR } from './networking/servicecidr/servicecidr.ts';
import { VOLUME_ATTRIBUTES_CLASS } from './storage/volumeattributesclass/volumeattributesclass.ts';
import { DEVICE_CLASS } from './resource/deviceclass/deviceclass.ts';
import { RESOURCE_CLAIM } from './resource/resourceclaim/resourceclaim.ts';
import { RESOURCE_CLAIM_TEMPLATE } from './resource/resourceclaimtemplate/resourceclaimtemplate.ts';
import { RESOURCE_SLICE } from './resource/resourceslice/resourceslice.ts';

/** Every kind that is served. A new kind is a folder and one line here. */
export const KINDS: readonly Kind[] = [
  NAMESPACE,
  NODE,
  POD_KIND,
  CONTROLLER_REVISION,
  DAEMON_SET,
  DEPLOYMENT,
  REPLICA_SET,
  STATEFUL_SET,
  HORIZONTAL_POD_AUTOSCALER,
  CRON_JOB,
  JOB,
  LEASE,
  CONFIG_MAP,
  ENDPOINTS,
  EVENT,
  LIMIT_RANGE,
  PERSISTENT_VOLUME,
  PERSISTENT_VOLUME_CLAIM,
  POD_TEMPLATE,
  REPLICATION_CONTROLLER,
  RESOURCE_QUOTA,
  SECRET,
  SERVICE,
  SERVICE_ACCOUNT,
  ENDPOINT_SLICE,
  INGRESS,
  INGRESS_CLASS,
  NETWORK_POLICY,
  RUNTIME_CLASS,
  POD_DISRUPTION_BUDGET,
  CLUSTER_ROLE,
  CLUSTER_ROLE_BINDING,
  ROLE,
  ROLE_BINDING,
  PRIORITY_CLASS,
  CSI_DRIVER,
  CSI_NODE,
  CSI_STORAGE_CAPACITY,
  STORAGE_CLASS,
  VOLUME_ATTACHMENT,
  CUSTOM_RESOURCE_DEFINITION,
  VALIDATING_ADMISSION_POLICY,
  VALIDATING_ADMISSION_POLICY_BINDING,
  VALIDATING_WEBHOOK_CONFIGURATION,
  MUTATING_WEBHOOK_CONFIGURATION,
  MUTATING_ADMISSION_POLICY,
  MUTATING_ADMISSION_POLICY_BINDING,
  API_SERVICE,
  CERTIFICATE_SIGNING_REQUEST,
  FLOW_SCHEMA,
  PRIORITY_LEVEL_CONFIGURATION,
  IP_ADDRESS,
  SERVICE_CIDR,
  VOLUME_ATTRIBUTES_CLASS,
  DEVICE_CLASS,
  RESOURCE_CLAIM,
  RESOURCE_CLAIM_TEMPLATE,
  RESOURCE_SLICE,
];

/** Second API versions in which objects of a kind are served. */
export const ALTERNATIVES: readonly Alternative[] = [EVENT_V1, HPA_V1];

const byResource = new Map(KINDS.map((k) => [`${apiVersionOf(k)}/${k.resource}`, k]));
const byKind = new Map(KINDS.map((k) => [`${apiVersionOf(k)}/${k.kind}`, k]));
const alternatives = new Map(ALTERNATIVES.map((a) => [`${a.apiVersion}/${a.stored.resource}`, a]));
const versions = new Set(KINDS.map(apiVersionOf));

/** Returns the kind of a path: apiVersion `v1` or `apps/v1`, resource in plural. */
export function kindOfResource(apiVersion: string, resource: string): Kind | undefined {
  return byResource.get(`${apiVersion}/${resource}`);
}

/** Returns the kind that an object names in `apiVersion` and `kind`. */
export function kindOfObject(apiVersion: string, kind: string): Kind | undefined {
  return byKind.get(`${apiVersion}/${kind}`);
}

/** Whether a group version has kinds that are stored in it. */
export function isServed(apiVersion: string): boolean {
  return versions.has(apiVersion);
}

/** Returns the second version of a kind that a path names. */
export function alternativeOf(apiVersion: string, resource: string): Alternative | undefined {
  return alternatives.get(`${apiVersion}/${resource}`);
}
