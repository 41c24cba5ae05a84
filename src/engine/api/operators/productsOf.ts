import { isMap } from '../../go/json/jsonValue.ts';
import { valueAt } from '../apiextensions/valueAt.ts';
import type { Labels } from '../helpers/Requirement.ts';
import { KINDS } from '../kinds.ts';
import type { Created } from './knownOperators.ts';
import { KNOWN_OPERATORS, labelsAt, textsAt } from './knownOperators.ts';

/** What an operator would create for an object. */
export interface Products extends Omit<Created, 'labels'> {
  readonly podLabels: readonly Labels[];
  /** The operator is unknown, so whatever is named after the object may be its work. */
  readonly isGuessed?: true;
}

/** Kubarium runs the controllers of these kinds itself. */
const MODELLED = new Set([...KINDS.map(({ kind }) => kind), 'Gateway', 'HTTPRoute']);

/** Returns whether a kind has the name of none of them, so that the keys of its objects are its own. */
export const isForeignKind = (kind = ''): boolean => !MODELLED.has(kind);

/** Groups and kinds that only configure something that exists. */
const SETTING_GROUPS =
  /(?:^|\.)(?:k8s\.io|istio\.io|linkerd\.io|traefik\.io|containo\.us|keda\.sh|kyverno\.io|gatekeeper\.sh|velero\.io|metallb\.io|cilium\.io|projectcalico\.org|gke\.io|cloud\.google\.com)$/;
const SETTING_KINDS =
  /(?:Policy|Rule|Monitor|Route|Proxy|Ingress|Middleware|Plugin|Class|Config|Configuration|Template|Issuer|Store|Backup|Dashboard|Autoscaler|Task|Pipeline|Workflow|Repository)$/;

/** The fields in which operators usually take the name of a Secret to create. */
const SECRET_FIELDS = [
  'secretName',
  'targetSecretName',
  'target.name',
  'destination.name',
  'output.name',
  'managedSecret.name',
  'managedSecretReference.secretName',
  'writeConnectionSecretToRef.name',
  'secretTemplates[].name',
];

const ISSUER_ANNOTATIONS = [
  'cert-manager.io/issuer',
  'cert-manager.io/cluster-issuer',
  'kubernetes.io/tls-acme',
];

/** Returns the Secrets that the annotations of an Ingress or a Gateway ask cert-manager for. */
export function issuedSecrets(object: unknown): readonly string[] {
  const annotations = labelsAt(object, 'metadata.annotations');
  if (ISSUER_ANNOTATIONS.every((key) => (annotations[key] ?? 'false') === 'false')) return [];
  return ['spec.tls[].secretName', 'spec.listeners[].tls.certificateRefs[].name'].flatMap((path) =>
    textsAt(object, path),
  );
}

function guessed(kind: string, spec: unknown): Products {
  const podLabels = ['template.metadata.labels', 'podTemplate.metadata.labels', 'podLabels']
    .map((path) => labelsAt(spec, path))
    .filter((labels) => Object.keys(labels).length > 0);
  const Secret = SECRET_FIELDS.flatMap((path) => textsAt(spec, path));
  // An object that names its Secret, or that replaces a Deployment, gets nothing else.
  const isExact =
    (Secret.length > 0 && /Secret|Cert/.test(kind)) ||
    valueAt(spec, 'selector.matchLabels') !== undefined;
  return { Secret, podLabels, ...(!isExact && { isGuessed: true }) };
}

/** Returns what an operator would create for an object of any shape; undefined if no operator reads it. */
export function productsOf(object: unknown): Products | undefined {
  const { apiVersion, kind } = isMap(object) ? object : {};
  if (typeof apiVersion !== 'string' || typeof kind !== 'string') return undefined;
  if (MODELLED.has(kind)) {
    const Secret = kind === 'Ingress' || kind === 'Gateway' ? issuedSecrets(object) : [];
    return Secret.length > 0 ? { Secret, podLabels: [] } : undefined;
  }
  const [group = '', version] = apiVersion.split('/');
  if (version === undefined || !group.includes('.')) return undefined;
  const [name = ''] = textsAt(object, 'metadata.name');
  const spec = valueAt(object, 'spec');
  if (!Object.hasOwn(KNOWN_OPERATORS, group))
    return SETTING_GROUPS.test(group) || SETTING_KINDS.test(kind)
      ? { podLabels: [] }
      : guessed(kind, spec);
  const kinds = KNOWN_OPERATORS[group]!;
  const { labels, ...names } = Object.hasOwn(kinds, kind) ? kinds[kind]!(name, spec) : {};
  return { ...names, podLabels: labels ? [labels] : [] };
}
