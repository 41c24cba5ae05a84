import type { Condition } from '../meta/condition.ts';
import type { KubeObject, LabelSelector } from '../meta/ObjectMeta.ts';

/**
 * The kinds of Gateway API are custom resources. These types describe them with their defaults
 * applied. Models: sigs.k8s.io/gateway-api 1.6 apis/v1
 */
export const GATEWAY_GROUP = 'gateway.networking.k8s.io';

/** The `controllerName` of the classes that the add-on serves, and the class that it installs. */
export const GATEWAY_CONTROLLER = 'kubarium/gateway-controller';
export const GATEWAY_CLASS = 'kubarium';

/** The label of the objects that are created for a Gateway. */
export const GATEWAY_NAME_LABEL = `${GATEWAY_GROUP}/gateway-name`;

type Strings = Readonly<Record<string, string>>;

/** A reference to an object; without a namespace, to one beside the referrer. */
export interface Reference {
  readonly group: string;
  readonly kind: string;
  readonly name: string;
  readonly namespace?: string;
}

export interface GatewayClass extends KubeObject {
  readonly spec: { readonly controllerName: string; readonly parametersRef?: Reference };
  readonly status?: {
    readonly conditions?: readonly Condition[];
    readonly supportedFeatures?: readonly { readonly name: string }[];
  };
}

type RouteKind = Pick<Reference, 'group' | 'kind'>;

export interface Listener {
  readonly name: string;
  readonly port: number;
  readonly protocol: string;
  readonly hostname?: string;
  readonly tls?: { readonly certificateRefs?: readonly Reference[]; readonly options?: Strings };
  readonly allowedRoutes?: {
    readonly kinds?: readonly RouteKind[];
    readonly namespaces?: { readonly from?: string; readonly selector?: LabelSelector };
  };
}

interface Address {
  readonly type: string;
  readonly value?: string;
}

export interface ListenerStatus {
  readonly name: string;
  readonly attachedRoutes: number;
  readonly supportedKinds?: readonly RouteKind[];
  readonly conditions: readonly Condition[];
}

export interface Gateway extends KubeObject {
  readonly spec: {
    readonly gatewayClassName: string;
    readonly listeners: readonly Listener[];
    readonly addresses?: readonly Address[];
    readonly infrastructure?: {
      readonly labels?: Strings;
      readonly annotations?: Strings;
      readonly parametersRef?: Reference;
    };
    readonly tls?: object;
    readonly allowedListeners?: { readonly namespaces?: { readonly from?: string } };
    /** Of the experimental channel. */
    readonly defaultScope?: string;
  };
  readonly status?: {
    readonly addresses?: readonly Address[];
    readonly conditions?: readonly Condition[];
    readonly listeners?: readonly ListenerStatus[];
  };
}

export interface ParentReference extends Reference {
  readonly sectionName?: string;
  readonly port?: number;
}

/** A header or a query parameter. `type` is present in a match. */
export interface NamedValue {
  readonly name: string;
  readonly value: string;
  readonly type?: string;
}

export interface RouteMatch {
  readonly path: { readonly type: string; readonly value: string };
  readonly method?: string;
  readonly headers?: readonly NamedValue[];
  readonly queryParams?: readonly NamedValue[];
}

export interface HeaderChanges {
  readonly set?: readonly NamedValue[];
  readonly add?: readonly NamedValue[];
  readonly remove?: readonly string[];
}

export interface UrlRewrite {
  readonly hostname?: string;
  readonly path?: { readonly replaceFullPath?: string; readonly replacePrefixMatch?: string };
}

export interface Redirect extends UrlRewrite {
  readonly scheme?: string;
  readonly port?: number;
  readonly statusCode?: number;
}

export interface RouteFilter {
  readonly type: string;
  readonly requestHeaderModifier?: HeaderChanges;
  readonly responseHeaderModifier?: HeaderChanges;
  readonly requestRedirect?: Redirect;
  readonly urlRewrite?: UrlRewrite;
  readonly extensionRef?: Reference;
}

export interface BackendReference extends Reference {
  readonly port?: number;
  readonly weight?: number;
  readonly filters?: readonly RouteFilter[];
}

export interface RouteRule {
  readonly name?: string;
  readonly matches?: readonly RouteMatch[];
  readonly filters?: readonly RouteFilter[];
  readonly backendRefs?: readonly BackendReference[];
  readonly timeouts?: { readonly request?: string; readonly backendRequest?: string };
  /** Of the experimental channel. */
  readonly retry?: object;
  readonly sessionPersistence?: object;
}

export interface ParentStatus {
  readonly parentRef: ParentReference;
  readonly controllerName: string;
  readonly conditions: readonly Condition[];
}

export interface HTTPRoute extends KubeObject {
  readonly spec: {
    readonly parentRefs?: readonly ParentReference[];
    readonly hostnames?: readonly string[];
    readonly rules?: readonly RouteRule[];
    /** Of the experimental channel. */
    readonly useDefaultGateways?: string;
  };
  readonly status?: { readonly parents?: readonly ParentStatus[] };
}

export interface ReferenceGrant extends KubeObject {
  readonly spec: {
    readonly from: readonly (RouteKind & { readonly namespace: string })[];
    readonly to: readonly (RouteKind & { readonly name?: string })[];
  };
}
