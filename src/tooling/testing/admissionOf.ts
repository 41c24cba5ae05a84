import type { Kind } from '../../engine/api/Kind.ts';
import { KINDS } from '../../engine/api/kinds.ts';
import type { KubeObject } from '../../engine/api/meta/ObjectMeta.ts';
import type { ApiResponse } from '../../engine/api/Request.ts';
import type { Attributes } from '../../engine/apiserver/admission/Attributes.ts';
import {
  admissionWarnings,
  admit,
  validateAdmission,
} from '../../engine/apiserver/admission/chain.ts';
import type { ServerSettings } from '../../engine/apiserver/start/ServerSettings.ts';
import { KUBEADM_SETTINGS } from '../../engine/apiserver/start/ServerSettings.ts';
import type { Status } from '../../engine/apiserver/status.ts';
import { qualified } from '../../engine/apiserver/status.ts';
import type { Environment } from '../../engine/apiserver/Task.ts';
import { Prng } from '../../engine/sim/Prng.ts';

/**
 * A write to the Pod `shop/web` by the user `jane`, unless it says otherwise.
 * With `object` alone it creates, with `old` alone it deletes, and with both it updates.
 */
export interface AdmissionRequest
  extends
    Partial<Pick<Attributes, 'operation' | 'name' | 'subresource' | 'user' | 'call'>>,
    Pick<Environment, 'witness' | 'webhookProgram'> {
  /** `Pod`, or `longhorn.io/Node` for a custom kind. */
  readonly kind?: string;
  readonly namespace?: string;
  readonly object?: object | undefined;
  readonly old?: object | undefined;
  /** The cluster's objects by resource. */
  readonly stored?: Readonly<Record<string, readonly object[]>>;
  readonly settings?: Partial<ServerSettings>;
  /** The cluster runs in `kubarium serve`. */
  readonly host?: Partial<Environment['host']>;
}

/** A row of a table test. */
export type AdmissionCase = readonly [title: string, request: AdmissionRequest, expected: unknown];

/** The outcome of a request that is admitted without a change. */
export const UNCHANGED = 'unchanged';

const ON_BY_DEFAULT =
  `CustomResourceDefinitionLifecycle NamespaceLifecycle LimitRanger ServiceAccount
  NodeRestriction TaintNodesByCondition PodSecurity Priority DefaultTolerationSeconds DefaultStorageClass
  StorageObjectInUseProtection PersistentVolumeClaimResize RuntimeClass DefaultIngressClass
  PodTopologyLabels NodeDeclaredFeatureValidator PodResizeValidator RBACEscalation Certificates
  UnmodelledAddons UnservedGateways UnrunCode MutatingAdmissionPolicy ValidatingAdmissionPolicy
  IngressNginx AdmissionWebhook`.split(/\s+/);

/** Returns an object with a name: `worker-1`, or `shop/web` in a namespace. */
export function named(path: string, fields: object = {}, metadata: object = {}): object {
  const [name, namespace] = path.split('/').reverse();
  return { ...fields, metadata: { name, ...(namespace && { namespace }), ...metadata } };
}

function kindNamed(text: string): Kind {
  const [kind = '', group] = text.split('/').reverse();
  const builtIn = KINDS.find((known) => known.kind === (group ? 'ConfigMap' : kind))!;
  const resource = `${kind.toLowerCase()}s`;
  return group ? ({ ...builtIn, group, kind, resource, custom: {} } as Kind) : builtIn;
}

function attributesOf(request: AdmissionRequest): Attributes {
  const { object, old } = request;
  const kind = kindNamed(request.kind ?? 'Pod');
  return {
    operation: object ? (old ? 'UPDATE' : 'CREATE') : 'DELETE',
    namespace: kind.namespaced ? 'shop' : '',
    name: 'web',
    subresource: '',
    user: { username: 'jane', groups: [] },
    dryRun: false,
    ...request,
    kind,
    object,
    old,
  };
}

function environmentOf(plugins: readonly string[], request: AdmissionRequest): Environment {
  const { stored = {}, settings, host, witness, webhookProgram } = request;
  const list = (resource: string, namespace: string): readonly KubeObject[] =>
    (stored[resource] ?? []).filter(
      ({ metadata }: KubeObject) => namespace === '' || metadata?.namespace === namespace,
    );
  const others = ON_BY_DEFAULT.filter((name) => !plugins.includes(name));
  return {
    now: 0,
    prng: new Prng(1),
    list,
    get: (resource, namespace, name) =>
      list(resource, namespace).find(
        ({ metadata }) => metadata?.name === name && (metadata.namespace ?? '') === namespace,
      ),
    settings: {
      ...KUBEADM_SETTINGS,
      enabledPlugins: plugins,
      ...settings,
      disabledPlugins: [...others, ...(settings?.disabledPlugins ?? [])],
    },
    host: host as Environment['host'],
    witness,
    webhookProgram,
  };
}

/**
 * Returns functions that pass a request through the admission chain, in which only the plugins
 * with these names, separated by spaces, are on. Each request adds to `usual`.
 */
export function admissionOf(plugins: string, usual: AdmissionRequest = {}) {
  function prepare(own: AdmissionRequest): readonly [Attributes, Environment] {
    const request = { ...usual, ...own, stored: { ...usual.stored, ...own.stored } };
    return [attributesOf(request), environmentOf(plugins.split(' '), request)];
  }
  function run(request: AdmissionRequest): ApiResponse | Pick<Attributes, 'object'> {
    const [attributes, environment] = prepare(request);
    const admitted = admit(attributes, environment);
    if ('code' in admitted) return admitted;
    return validateAdmission({ ...attributes, ...admitted }, environment) ?? admitted;
  }
  return {
    /** Returns `UNCHANGED`, the changed object, the reason for a 403, or another code with its message. */
    outcome(request: AdmissionRequest): unknown {
      const [{ kind, name, object }] = prepare(request);
      const result = run(request);
      if (!('code' in result)) return result.object === object ? UNCHANGED : result.object;
      const { message = '' } = result.body as Status;
      const start = `${qualified(kind)} "${name}" is forbidden: `;
      const isForbidden = result.code === 403 && message.startsWith(start);
      return isForbidden ? message.slice(start.length) : `${result.code} ${message}`;
    },
    /** Returns the Status of a refused request. */
    status: (request: AdmissionRequest): Status => (run(request) as ApiResponse).body as Status,
    warnings: (request: AdmissionRequest): readonly string[] =>
      admissionWarnings(...prepare(request)),
  };
}
