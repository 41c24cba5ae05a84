import { GATEWAY_GROUP } from '../../../engine/api/gateway/fields.ts';
import { GATEWAY_VERSION } from '../../../engine/api/release.ts';
import { GATEWAY_SPEC, GATEWAY_STATUS } from './gatewaySchema.ts';
import { ROUTE_SPEC, ROUTE_STATUS } from './routeSchema.ts';
import type { Schema } from './schemaParts.ts';
import {
  about,
  checked,
  CONTROLLER_NAME,
  GROUP,
  keyedList,
  KIND,
  list,
  NAME,
  NAMESPACE,
  object,
  pendingStatus,
  REFERENCE,
  STRING,
  text,
} from './schemaParts.ts';

interface Definition {
  readonly kind: string;
  readonly plural: string;
  readonly shortNames?: readonly string[];
  readonly description: string;
  readonly spec: Schema;
  readonly status?: Schema;
  /** JSON paths, by the names of their columns. */
  readonly columns: Readonly<Record<string, string>>;
}

const AGE = '.metadata.creationTimestamp';
const statusOf = (type: string): string => `.status.conditions[?(@.type=="${type}")].status`;

const GATEWAY_CLASS: Definition = {
  kind: 'GatewayClass',
  plural: 'gatewayclasses',
  shortNames: ['gc'],
  description: 'Names the controller that serves the Gateways of this class.',
  spec: object({
    'controllerName!': checked(about('The controller. It cannot be changed.', CONTROLLER_NAME), {
      'Value is immutable': 'self == oldSelf',
    }),
    description: about('A note for people.', text(0, 64)),
    parametersRef: about(
      'An object with settings that the controller defines.',
      object({ ...REFERENCE, namespace: NAMESPACE }),
    ),
  }),
  status: pendingStatus(['Accepted'], {
    supportedFeatures: about(
      'The features that the controller has.',
      keyedList('name', object({ 'name!': about('The name of a feature.', STRING) }), 64),
    ),
  }),
  columns: {
    Controller: '.spec.controllerName',
    Accepted: statusOf('Accepted'),
    Age: AGE,
    Description: '.spec.description',
  },
};

const GATEWAY: Definition = {
  kind: 'Gateway',
  plural: 'gateways',
  shortNames: ['gtw'],
  description:
    'An entrance to the cluster: an address with listeners. Routes attach to it and decide where its requests go.',
  spec: GATEWAY_SPEC,
  status: GATEWAY_STATUS,
  columns: {
    Class: '.spec.gatewayClassName',
    Address: '.status.addresses[*].value',
    Programmed: statusOf('Programmed'),
    Age: AGE,
  },
};

const HTTP_ROUTE: Definition = {
  kind: 'HTTPRoute',
  plural: 'httproutes',
  description: "Sends a Gateway's requests to Services, by host, path, method, headers and query.",
  spec: ROUTE_SPEC,
  status: ROUTE_STATUS,
  columns: { Hostnames: '.spec.hostnames', Age: AGE },
};

const REFERENCE_GRANT: Definition = {
  kind: 'ReferenceGrant',
  plural: 'referencegrants',
  shortNames: ['refgrant'],
  description:
    'Permits routes and Gateways of other namespaces to use Services and Secrets of its own.',
  spec: object({
    'from!': about(
      'Who may refer to them.',
      list(object({ 'group!': GROUP, 'kind!': KIND, 'namespace!': NAMESPACE }), 16, 1),
    ),
    'to!': about(
      'What they may refer to. Without a name, all objects of the kind.',
      list(object({ 'group!': GROUP, 'kind!': KIND, name: NAME }), 16, 1),
    ),
  }),
  columns: { Age: AGE },
};

function definitionOf({
  kind,
  plural,
  shortNames,
  description,
  spec,
  status,
  columns,
}: Definition) {
  const fields = {
    apiVersion: STRING,
    kind: STRING,
    metadata: { type: 'object' },
    'spec!': about(`The desired state of the ${kind}.`, spec),
    ...(status && { status }),
  };
  const additionalPrinterColumns = Object.entries(columns).map(([name, jsonPath]) => {
    const type = jsonPath === AGE ? 'date' : 'string';
    return { name, type, jsonPath, ...(name === 'Description' && { priority: 1 }) };
  });
  const stored = kind === 'ReferenceGrant' ? 'v1beta1' : 'v1';
  return {
    apiVersion: 'apiextensions.k8s.io/v1',
    kind: 'CustomResourceDefinition',
    metadata: {
      name: `${plural}.${GATEWAY_GROUP}`,
      annotations: {
        'api-approved.kubernetes.io': 'https://github.com/kubernetes-sigs/gateway-api/pull/4530',
        [`${GATEWAY_GROUP}/bundle-version`]: GATEWAY_VERSION,
        [`${GATEWAY_GROUP}/channel`]: 'standard',
      },
    },
    spec: {
      group: GATEWAY_GROUP,
      names: { kind, plural, shortNames, categories: ['gateway-api'] },
      scope: kind === 'GatewayClass' ? 'Cluster' : 'Namespaced',
      versions: ['v1', 'v1beta1'].map((name) => ({
        name,
        served: true,
        storage: name === stored,
        schema: { openAPIV3Schema: about(description, object(fields)) },
        subresources: status ? { status: {} } : {},
        additionalPrinterColumns,
      })),
    },
  };
}

/**
 * Returns the CustomResourceDefinitions of the add-on gateway, as JSON. Fields, limits and messages
 * are those of the standard channel. Models: sigs.k8s.io/gateway-api 1.6 config/crd/standard
 */
export function gatewayDefinitions(): string {
  const all = [GATEWAY_CLASS, GATEWAY, HTTP_ROUTE, REFERENCE_GRANT];
  return all.map((d) => JSON.stringify(definitionOf(d))).join('\n');
}
