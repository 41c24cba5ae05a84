import { MIRROR } from '../../api/core/pod/mirror.ts';
import type { Pod } from '../../api/core/pod/fields.ts';
import { referencedNames } from '../../api/helpers/apiReference.ts';
import { isMap } from '../../go/json/jsonValue.ts';
import type { Environment } from '../Task.ts';
import type { Access } from '../../api/rbac/Access.ts';

// Models: plugin/pkg/auth/authorizer/node. The watch cache takes the place of its graph.

type Lookup = Pick<Environment, 'get' | 'list' | 'podsOn'>;

/** True, or the reason of a refusal, which may be empty. */
type Verdict = true | string;

type Rule = (node: string, a: Access, env: Lookup) => Verdict;

const READ = ['get', 'list', 'watch'];
const CHANGE = ['update', 'patch'];
const SINGLE = ['get', 'create', 'update', 'patch', 'delete'];

/** The namespace of the nodes' Leases. */
export const NODE_LEASES = 'kube-node-lease';

/** Why a node is refused a Lease or a CSINode; NodeRestriction has the same words. */
export const NOT_OWN = {
  namespace: `can only access leases in the "${NODE_LEASES}" system namespace`,
  lease: 'can only access node lease with the same name as the requesting node',
  csiNode: 'can only access CSINode with the same name as the requesting node',
};

function specOf(object: unknown): Readonly<Record<string, unknown>> {
  return isMap(object) && isMap(object['spec']) ? object['spec'] : {};
}

function refersTo({ metadata, spec, status }: Pod, { resource, name }: Access): boolean {
  if (metadata?.annotations?.[MIRROR] !== undefined) return false;
  if (resource === 'resourceclaims') {
    const claims = [...(spec?.resourceClaims ?? []), ...(status?.resourceClaimStatuses ?? [])];
    return claims.some((claim) => claim.resourceClaimName === name);
  }
  return (
    referencedNames(spec, resource as 'secrets').includes(name) ||
    (resource === 'persistentvolumeclaims' &&
      spec?.volumes?.some((v) => v.ephemeral && `${metadata?.name}-${v.name}` === name) === true)
  );
}

/** Reduced: the Secrets that a PersistentVolume names are not followed. */
function isRelated(node: string, a: Access, env: Lookup): boolean {
  const { resource, namespace, name } = a;
  if (/^(?:pods|volumeattachments|resourceslices)$/.test(resource))
    return specOf(env.get(resource, namespace, name))['nodeName'] === node;
  if (resource === 'persistentvolumes') {
    const ref = specOf(env.get(resource, '', name))['claimRef'];
    const claim = { ...a, resource: 'persistentvolumeclaims', ...(isMap(ref) && ref) };
    return isMap(ref) && isRelated(node, claim, env);
  }
  const pods: readonly Pod[] = env.podsOn?.(node) ?? env.list('pods', namespace);
  return pods.some(
    (pod) =>
      pod.spec?.nodeName === node && pod.metadata?.namespace === namespace && refersTo(pod, a),
  );
}

const related: Rule = (node, a, env) => {
  if (a.name === '') return 'No Object name found';
  return isRelated(node, a, env) || `no relationship found between node '${node}' and this object`;
};

const getRelated: Rule = (node, a, env) => {
  if (a.verb !== 'get') return 'can only get individual resources of this type';
  return a.subresource === '' ? related(node, a, env) : 'cannot get subresource';
};

const readRelated: Rule = (node, a, env) => {
  if (!READ.includes(a.verb)) return 'can only read resources of this type';
  if (a.subresource !== '') return 'cannot read subresource';
  if (a.namespace === '') return 'can only read namespaced object of this type';
  return related(node, a, env);
};

function selectsNode(node: string, { fieldSelector = '' }: Access): boolean {
  return fieldSelector
    .split(',')
    .some((term) => term.replace('==', '=') === `spec.nodeName=${node}`);
}

const claims: Rule = (node, a, env) => {
  if (a.subresource !== 'status') return getRelated(node, a, env);
  return CHANGE.includes(a.verb) ? related(node, a, env) : 'can only get/update/patch this type';
};

const accounts: Rule = (node, a, env) => {
  if (a.verb === 'get' && a.subresource === '') return readRelated(node, a, env);
  if (a.verb !== 'create' || a.name === '')
    return 'can only create tokens for individual service accounts';
  if (a.subresource !== 'token') return 'can only create token subresource of serviceaccount';
  return related(node, a, env);
};

const leases: Rule = (node, { verb, namespace, name }) => {
  if (!SINGLE.includes(verb)) return 'can only get, create, update, patch, or delete a node lease';
  if (namespace !== NODE_LEASES) return NOT_OWN.namespace;
  return verb === 'create' || name === node || NOT_OWN.lease;
};

const csiNodes: Rule = (node, { verb, subresource, name }) => {
  if (!SINGLE.includes(verb)) return 'can only get, create, update, patch, or delete a CSINode';
  if (subresource !== '') return 'cannot authorize CSINode subresources';
  return verb === 'create' || name === node || NOT_OWN.csiNode;
};

const slices: Rule = (node, a, env) => {
  if (a.subresource !== '') return 'cannot authorize ResourceSlice subresources';
  if (SINGLE.includes(a.verb)) return a.verb === 'create' || related(node, a, env);
  const reason = 'can only list/watch/deletecollection resourceslices with nodeName field selector';
  return (/^(?:list|watch|deletecollection)$/.test(a.verb) && selectsNode(node, a)) || reason;
};

const nodes: Rule = (node, { verb, subresource, name }) => {
  if (subresource !== '') return (subresource === 'status' && CHANGE.includes(verb)) || '';
  if (!READ.includes(verb)) return verb === 'create' || CHANGE.includes(verb) || '';
  const other = name === '' ? 'all nodes' : `'${name}'`;
  return name === node || `node '${node}' cannot read ${other}, only its own Node object`;
};

const pods: Rule = (node, a, env) => {
  const { verb, subresource } = a;
  if (subresource === 'status') return CHANGE.includes(verb) || '';
  if (subresource !== '') return (subresource === 'eviction' && verb === 'create') || '';
  if (!READ.includes(verb)) return verb === 'create' || verb === 'delete' || '';
  if (verb !== 'get' && selectsNode(node, a)) return true;
  if (verb === 'get' || a.name !== '') return related(node, a, env);
  return 'can only list/watch pods with spec.nodeName field selector';
};

/** By resource, with its group. Which object a node may write is left to NodeRestriction. */
const RULES = new Map<string, readonly [group: string, Rule]>([
  ['secrets', ['', readRelated]],
  ['configmaps', ['', readRelated]],
  ['persistentvolumeclaims', ['', claims]],
  ['persistentvolumes', ['', getRelated]],
  ['serviceaccounts', ['', accounts]],
  ['nodes', ['', nodes]],
  ['pods', ['', pods]],
  ['leases', ['coordination.k8s.io', leases]],
  ['csinodes', ['storage.k8s.io', csiNodes]],
  ['volumeattachments', ['storage.k8s.io', getRelated]],
  ['resourceclaims', ['resource.k8s.io', getRelated]],
  ['resourceslices', ['resource.k8s.io', slices]],
]);

/** Returns the Node authorizer's verdict; undefined for a resource that it has no rule for. */
export function decideForNode(node: string, a: Access, env: Lookup): Verdict | undefined {
  const entry = RULES.get(a.resource);
  return entry?.[0] === a.group ? entry[1](node, a, env) : undefined;
}
