/** A resource that discovery lists but that is not in the registry. */
export interface OtherResource {
  readonly apiVersion: string;
  readonly resource: string;
  readonly kind: string;
  readonly namespaced?: boolean;
  readonly shortNames?: readonly string[];
  readonly verbs: readonly string[];
  /** Only POST is served, and nothing is stored. */
  readonly review?: boolean;
}

function review(apiVersion: string, resource: string, kind: string): OtherResource {
  return { apiVersion, resource, kind, verbs: ['create'], review: true };
}

const AUTHN = 'authentication.k8s.io/v1';
const AUTHZ = 'authorization.k8s.io/v1';

/** The resources that have no stored objects. */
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
    shortNames: ['cs'],
    verbs: ['get', 'list'],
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
];

const known = new Map(OTHER_RESOURCES.map((r) => [`${r.apiVersion}/${r.resource}`, r]));
const versions = new Set(OTHER_RESOURCES.map((r) => r.apiVersion));

/** Looks up a resource that is served outside the registry. */
export function otherResource(apiVersion: string, resource: string): OtherResource | undefined {
  return known.get(`${apiVersion}/${resource}`);
}

/** Whether a group version has resources outside the registry. */
export function isOtherVersion(apiVersion: string): boolean {
  return versions.has(apiVersion);
}
