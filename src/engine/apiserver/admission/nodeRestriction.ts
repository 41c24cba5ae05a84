import type { CertificateSigningRequest } from '../../api/certificates/certificatesigningrequest/fields.ts';
import { KUBELET_SIGNER } from '../../api/certificates/kubeletRequests.ts';
import { subjectValues } from '../../api/certificates/placeholders.ts';
import { readRequest } from '../../api/certificates/readRequest.ts';
import type { Node } from '../../api/core/node/fields.ts';
import type { Pod } from '../../api/core/pod/fields.ts';
import { MIRROR } from '../../api/core/pod/mirror.ts';
import { apiReference } from '../../api/helpers/apiReference.ts';
import { NODE_USER, nodeNameOf } from '../../api/helpers/nodeIdentity.ts';
import { isKubeletLabel } from '../../api/kubeletDefaults.ts';
import type { KubeObject } from '../../api/meta/ObjectMeta.ts';
import { semanticEqual } from '../../api/meta/semanticEqual.ts';
import type { ApiResponse } from '../../api/Request.ts';
import { NODE_LEASES, NOT_OWN } from '../rbac/nodeAuthorizer.ts';
import { decide } from '../rbac/RbacAuthorizer.ts';
import type { TokenRequest } from '../reviews/fields.ts';
import { forbiddenBy, notFound } from '../status.ts';
import type { Environment } from '../Task.ts';
import type { AdmissionPlugin } from './Admission.ts';
import { Refusal } from './Admission.ts';
import type { Attributes } from './Attributes.ts';

/** Returns why a node may not make a write, or a whole response. */
type Check = (node: string, a: Attributes, env: Environment) => string | ApiResponse | undefined;

const TO_ITSELF = 'spec.nodeName set to itself';

const newMirror: Check = (node, a, env) => {
  const { metadata, spec } = a.object as Pod;
  const may = `node "${node}" can only create`;
  if (metadata?.annotations?.[MIRROR] === undefined)
    return `pod does not have "${MIRROR}" annotation, ${may} mirror pods`;
  if (spec?.nodeName !== node) return `${may} pods with ${TO_ITSELF}`;
  const [owner, second] = metadata.ownerReferences ?? [];
  const needs = (what: string): string => `${may} pods with ${what} owner reference set to itself`;
  if (second) return needs('a single');
  if (owner?.apiVersion !== 'v1' || owner.kind !== 'Node' || owner.name !== node)
    return needs('an');
  if (!owner.controller) return needs('a controller');
  if (owner.blockOwnerDeletion)
    return `node "${node}" must not set blockOwnerDeletion on an owner reference`;
  const uid = env.get('nodes', '', node)?.metadata?.uid;
  if (uid === undefined) return notFound({ group: '', resource: 'node' }, node);
  if (owner.uid !== uid) return `node ${node} UID mismatch: expected ${owner.uid} got ${uid}`;
  const reference = apiReference(spec);
  return reference && `node "${node}" can not create pods that reference ${reference}`;
};

const pod: Check = (node, a, env) => {
  const [old, wanted] = [a.old, a.object] as readonly (Pod | undefined)[];
  const isOwn = old?.spec?.nodeName === node;
  if (a.subresource === 'status') {
    if (!isOwn) return `node "${node}" can only update pod status for pods with ${TO_ITSELF}`;
    if (!semanticEqual(old.metadata?.labels, wanted?.metadata?.labels))
      return `node "${node}" cannot update labels through pod status`;
    return semanticEqual(old.status?.resourceClaimStatuses, wanted?.status?.resourceClaimStatuses)
      ? undefined
      : `node "${node}" cannot update resource claim statues`;
  }
  if (a.subresource === 'eviction')
    return isOwn ? undefined : `node ${node} can only evict pods with ${TO_ITSELF}`;
  if (a.subresource !== '')
    return `unexpected pod subresource "${a.subresource}", only 'status' and 'eviction' are allowed`;
  if (a.operation === 'CREATE') return newMirror(node, a, env);
  if (a.operation === 'UPDATE')
    return `unexpected operation "UPDATE", node "${node}" can only create and delete mirror pods`;
  return isOwn ? undefined : `node "${node}" can only delete pods with ${TO_ITSELF}`;
};

/** Returns the changed labels that a kubelet may not set, as a list in a message. */
function forbiddenLabels(old: Node | undefined, wanted: Node): string {
  const [before = {}, after = {}] = [old?.metadata?.labels, wanted.metadata?.labels];
  if (before === after) return '';
  return Object.keys({ ...before, ...after })
    .filter((key) => before[key] !== after[key] && !isKubeletLabel(key))
    .sort()
    .join(', ');
}

const ownNode: Check = (node, a) => {
  const [old, wanted] = [a.old, a.object] as readonly (Node | undefined)[];
  const mayNot = `node "${node}" is not allowed to`;
  if (a.name !== node) return `${mayNot} modify node "${a.name}"`;
  if (!wanted) return undefined;
  const labels = forbiddenLabels(old, wanted);
  if (!old) return labels ? `${mayNot} set the following labels: ${labels}` : undefined;
  if (!semanticEqual(old.spec?.taints, wanted.spec?.taints)) return `${mayNot} modify taints`;
  if (!semanticEqual(old.metadata?.ownerReferences, wanted.metadata?.ownerReferences))
    return `${mayNot} modify ownerReferences`;
  return labels ? `is not allowed to modify labels: ${labels}` : undefined;
};

/** Returns a claim without the fields that a node may change. */
function fixedPart({ metadata, status, ...rest }: KubeObject & { readonly status?: object }) {
  const free = /^(?:capacity|conditions|allocatedResource\w+)$/;
  return {
    ...rest,
    metadata: { ...metadata, resourceVersion: '', managedFields: [] },
    status: Object.fromEntries(Object.entries(status ?? {}).filter(([key]) => !free.test(key))),
  };
}

/** Reduced: the message lacks the difference of the objects. */
const claim: Check = (node, { subresource, old, object }) => {
  if (subresource !== 'status') return 'may only update PVC status';
  return semanticEqual(fixedPart(old!), fixedPart(object!))
    ? undefined
    : `node "${node}" is not allowed to update fields other than status.quantity and status.conditions`;
};

/** Reduced: the audiences of CSI drivers do not count. */
const token: Check = (node, a, env) => {
  if (a.subresource !== 'token') return undefined;
  const { boundObjectRef: ref, audiences } = (a.object as TokenRequest).spec ?? {};
  if (ref?.apiVersion !== 'v1' || ref.kind !== 'Pod' || !ref.name)
    return 'node requested token not bound to a pod';
  if (!ref.uid) return 'node requested token with a pod binding without a uid';
  const bound: Pod | undefined = env.get('pods', a.namespace, ref.name);
  if (!bound) return notFound({ group: '', resource: 'pod' }, ref.name);
  if (bound.metadata?.uid !== ref.uid)
    return `the UID in the bound object reference (${ref.uid}) does not match the UID in record. The object might have been deleted and then recreated`;
  if (bound.spec?.nodeName !== node)
    return 'node requested token bound to a pod scheduled on a different node';
  const [audience = '', second] = audiences ?? [];
  if (second !== undefined) return 'node may only request 0 or 1 audiences';
  const isMounted = bound.spec.volumes
    ?.flatMap((volume) => volume.projected?.sources ?? [])
    .some(({ serviceAccountToken: t }) => t && (t.audience ?? '') === audience);
  const verb = 'request-serviceaccounts-token-audience';
  const { namespace, name } = a;
  const access = {
    verb,
    group: '',
    resource: audience,
    subresource: '',
    namespace,
    name,
    path: '',
  };
  return isMounted || decide(a.user, access, env).allowed
    ? undefined
    : `audience "${audience}" not found in pod spec volume, ${a.user.username} is not authorized to request tokens for this audience`;
};

const slice: Check = (node, { operation, old, object }) => {
  const { spec } = (object ?? old) as { readonly spec?: { readonly nodeName?: string } };
  return operation === 'UPDATE' || spec?.nodeName === node
    ? undefined
    : `can only ${operation.toLowerCase()} ResourceSlice with the same NodeName as the requesting node`;
};

const signingRequest: Check = (node, { operation, object }) => {
  if (operation !== 'CREATE') return undefined;
  const { signerName, request = '' } = (object as CertificateSigningRequest).spec ?? {};
  const isForKubelet =
    signerName === KUBELET_SIGNER || signerName === 'kubernetes.io/kubelet-serving';
  return isForKubelet && subjectValues(readRequest(request), 'CN').at(-1) !== NODE_USER + node
    ? `can only create a node CSR with CN=${NODE_USER}${node}`
    : undefined;
};

const CHECKS: Readonly<Record<string, Check>> = {
  Pod: pod,
  Node: ownNode,
  PersistentVolumeClaim: claim,
  ServiceAccount: token,
  Lease: (node, { namespace, name }) =>
    namespace === NODE_LEASES ? (name === node ? undefined : NOT_OWN.lease) : NOT_OWN.namespace,
  CSINode: (node, { name }) => (name === node ? undefined : NOT_OWN.csiNode),
  ResourceSlice: slice,
  CertificateSigningRequest: signingRequest,
};

/** Returns the refusal of a node's write. Evictions and token requests, which pass no chain, call it too. */
export function restrictNode(a: Attributes, env: Environment): ApiResponse | undefined {
  const node = nodeNameOf(a.user);
  if (node === undefined || env.settings?.lacksNodeRestriction) return undefined;
  const why =
    node === ''
      ? `could not determine node from user "${a.user.username}"`
      : CHECKS[a.kind.kind]!(node, a, env);
  return typeof why === 'string' ? forbiddenBy(a.kind, a.name, why) : why;
}

/** Lets a node write only its own Node, Lease and Pods. Models: plugin/pkg/admission/noderestriction */
export const nodeRestriction: AdmissionPlugin = {
  name: 'NodeRestriction',
  kinds: Object.keys(CHECKS),
  admit(a, env) {
    const refusal = restrictNode(a, env);
    return refusal ? new Refusal(refusal) : a.object;
  },
};
