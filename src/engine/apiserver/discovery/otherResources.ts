import type { Kind } from '../../api/Kind.ts';
import { kind } from '../../api/Kind.ts';
import { kindStruct } from '../../api/meta/ObjectMeta.ts';

/** A resource that discovery lists but that is not in the registry. */
export interface OtherResource {
  readonly apiVersion: string;
  readonly resource: string;
  readonly kind: string;
  readonly namespaced?: boolean;
  readonly shortNames?: readonly string[];
  readonly categories?: readonly string[];
  readonly verbs?: readonly string[];
  /** Endpoints below an object. */
  readonly subresources?: readonly string[];
  /** The version it is stored in, where that is another one. */
  readonly storedVersion?: string;
  /** True for reviews, which get a response and are not stored. */
  readonly review?: boolean;
  /** True when a new real cluster has such objects, so that an empty list would be wrong. */
  readonly present?: boolean;
}

const EXTENSIONS = ['api-extensions'];
const STATUS = ['status'];

function review(apiVersion: string, resource: string, kind: string): OtherResource {
  return { apiVersion, resource, kind, verbs: ['create'], review: true };
}

function extension(resource: string, kind: string, subresources?: readonly string[]) {
  const apiVersion = 'admissionregistration.k8s.io/v1';
  return {
    apiVersion,
    resource,
    kind,
    categories: EXTENSIONS,
    ...(subresources && { subresources }),
  };
}

const AUTHN = 'authentication.k8s.io/v1';
const AUTHZ = 'authorization.k8s.io/v1';
const FLOW = 'flowcontrol.apiserver.k8s.io/v1';
const DRA = 'resource.k8s.io/v1';
const NET = 'networking.k8s.io/v1';

/** Reviews, and resources that are served but not modelled. */
export const OTHER_RESOURCES: readonly OtherResource[] = [
  {
    apiVersion: 'v1',
    resource: 'bindings',
    kind: 'Binding',
    namespaced: true,
    verbs: ['create'],
    review: true,
  },
  {
    apiVersion: 'v1',
    resource: 'componentstatuses',
    kind: 'ComponentStatus',
    present: true,
    shortNames: ['cs'],
    verbs: ['get', 'list'],
  },
  {
    ...extension('mutatingadmissionpolicies', 'MutatingAdmissionPolicy'),
    storedVersion: 'v1beta1',
  },
  {
    ...extension('mutatingadmissionpolicybindings', 'MutatingAdmissionPolicyBinding'),
    storedVersion: 'v1beta1',
  },
  extension('mutatingwebhookconfigurations', 'MutatingWebhookConfiguration'),
  extension('validatingwebhookconfigurations', 'ValidatingWebhookConfiguration'),
  {
    apiVersion: 'apiregistration.k8s.io/v1',
    resource: 'apiservices',
    kind: 'APIService',
    present: true,
    categories: EXTENSIONS,
    subresources: STATUS,
  },
  review(AUTHN, 'selfsubjectreviews', 'SelfSubjectReview'),
  review(AUTHN, 'tokenreviews', 'TokenReview'),
  {
    ...review(AUTHZ, 'localsubjectaccessreviews', 'LocalSubjectAccessReview'),
    namespaced: true,
  },
  review(AUTHZ, 'selfsubjectaccessreviews', 'SelfSubjectAccessReview'),
  review(AUTHZ, 'selfsubjectrulesreviews', 'SelfSubjectRulesReview'),
  review(AUTHZ, 'subjectaccessreviews', 'SubjectAccessReview'),
  {
    apiVersion: 'certificates.k8s.io/v1',
    resource: 'certificatesigningrequests',
    kind: 'CertificateSigningRequest',
    shortNames: ['csr'],
    subresources: ['approval', 'status'],
  },
  {
    apiVersion: FLOW,
    resource: 'flowschemas',
    kind: 'FlowSchema',
    subresources: STATUS,
    present: true,
  },
  {
    apiVersion: FLOW,
    resource: 'prioritylevelconfigurations',
    kind: 'PriorityLevelConfiguration',
    present: true,
    subresources: STATUS,
  },
  {
    apiVersion: NET,
    resource: 'ipaddresses',
    kind: 'IPAddress',
    shortNames: ['ip'],
    present: true,
  },
  {
    apiVersion: NET,
    resource: 'servicecidrs',
    kind: 'ServiceCIDR',
    subresources: STATUS,
    present: true,
  },
  { apiVersion: DRA, resource: 'deviceclasses', kind: 'DeviceClass' },
  {
    apiVersion: DRA,
    resource: 'resourceclaims',
    kind: 'ResourceClaim',
    namespaced: true,
    subresources: STATUS,
  },
  {
    apiVersion: DRA,
    resource: 'resourceclaimtemplates',
    kind: 'ResourceClaimTemplate',
    namespaced: true,
  },
  { apiVersion: DRA, resource: 'resourceslices', kind: 'ResourceSlice' },
  {
    apiVersion: 'storage.k8s.io/v1',
    resource: 'volumeattributesclasses',
    kind: 'VolumeAttributesClass',
    shortNames: ['vac'],
  },
];

const known = new Map(OTHER_RESOURCES.map((r) => [`${r.apiVersion}/${r.resource}`, r]));
const versions = new Set(OTHER_RESOURCES.map((r) => r.apiVersion));

/** Looks up a resource that is served outside the registry. */
export function otherResource(apiVersion: string, resource: string): OtherResource | undefined {
  return known.get(`${apiVersion}/${resource}`);
}

const empty = new Map<OtherResource, Kind>();

/** Returns the kind of a resource that can be read but is always empty: nothing can create it. */
export function emptyKind(apiVersion: string, resource: string): Kind | undefined {
  const o = otherResource(apiVersion, resource);
  if (!o || o.review || o.present) return undefined;
  let made = empty.get(o);
  if (!made) {
    const slash = apiVersion.indexOf('/');
    made = kind({
      group: apiVersion.slice(0, Math.max(slash, 0)),
      version: apiVersion.slice(slash + 1),
      kind: o.kind,
      resource,
      namespaced: o.namespaced ?? false,
      fields: kindStruct(o.kind, {}),
      validateName: () => [],
      notModelled: true,
    });
    empty.set(o, made);
  }
  return made;
}

/** Whether a group version has resources outside the registry. */
export function isOtherVersion(apiVersion: string): boolean {
  return versions.has(apiVersion);
}
