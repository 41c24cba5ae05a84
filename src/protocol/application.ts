import type { AppGatewayApi } from './gateways.ts';
import type { JobProgress, PodRow } from './rows.ts';

/** Keys are those of the page: `Service/shop/api`. All lists are in the order of creation. */
interface Named {
  readonly key: string;
  readonly uid: string;
  readonly name: string;
}

/** A host and path of an Ingress, or its default backend. */
export interface AppRoute {
  /** '' matches every host or path. */
  readonly host: string;
  readonly path: string;
  /** The Service may not exist. */
  readonly service: string;
  /** A number or a name. */
  readonly port: string;
}

/** An Ingress. */
export interface AppEntrance extends Named {
  readonly routes: readonly AppRoute[];
  /** The name of the workload that serves it; '' without one, and undefined if that is unknown. */
  readonly controller: string | undefined;
  /** The Secrets of `spec.tls` by host; '' represents the controller's default certificate. */
  readonly tls?: readonly { readonly host: string; readonly secret: string }[];
}

export interface AppServicePort {
  readonly port: number;
  /** A number or a name. */
  readonly targetPort: string;
  readonly protocol: string;
  /** 0 without one. */
  readonly nodePort: number;
}

/** A Pod that a Service selects, or that its EndpointSlices list. */
export interface AppEndpoint {
  readonly pod: string;
  readonly ready: boolean;
  /** The target ports as numbers. */
  readonly ports: readonly number[];
}

export interface AppService extends Named {
  readonly type: 'ClusterIP' | 'Headless' | 'NodePort' | 'LoadBalancer' | 'ExternalName';
  readonly ports: readonly AppServicePort[];
  /** Its cluster IP, in a picture that is about addresses. */
  readonly address?: string | undefined;
  /** `app=api`; empty without a selector. */
  readonly selector: readonly string[];
  /** The workloads whose template or Pods match the selector. */
  readonly workloads: readonly string[];
  readonly endpoints: readonly AppEndpoint[];
  /** Its external name, or the addresses of its endpoints that are no Pods. */
  readonly elsewhere: readonly string[];
  /** What a browser outside can open: `203.0.113.7:80`, `10.0.0.11:30080`. */
  readonly outside: readonly string[];
}

/** A port on which a process listens. */
export interface AppSocket {
  readonly port: number;
  readonly loopback: boolean;
}

export interface AppPod extends Pick<PodRow, 'node' | 'status' | 'class' | 'restarts'>, Named {
  readonly sockets: readonly AppSocket[];
  readonly ip?: string | undefined;
  /** Its IP, where that replaces its node: if a Pod has called it directly, or in a picture about addresses. */
  readonly address?: string | undefined;
  /** `app=api`: the labels that a Service selects, which replace its node in a picture of that Service. */
  readonly labels?: readonly string[];
  /** The image tag, or `rev 2`, while the workload has Pods of several revisions; else ''. */
  readonly version: string;
  /** It is made from the workload's newest template. */
  readonly updated: boolean;
  /** The claims that a StatefulSet made for it. */
  readonly claims: readonly string[];
}

/** A HorizontalPodAutoscaler with its leading metric. */
export interface AppGauge extends Named {
  readonly min: number;
  readonly max: number;
  /** `CPU`, `memory`, or the name of another metric. */
  readonly metric: string;
  /** Both as kubectl prints them; `current` is '' without a number. */
  readonly current: string;
  readonly target: string;
  /** current / target; undefined without a number. */
  readonly ratio: number | undefined;
}

/** A peer of a policy's rule: the workloads that it matches, and its selector or block as text. */
export interface AppPeer {
  /** A Gateway represents its own Deployment. */
  readonly workloads: readonly string[];
  readonly text: string;
  /** Its selector matches no Pod and no template. */
  readonly unmatched?: true;
}

/** The NetworkPolicies that isolate a workload in one direction. Empty lists in a rule match all. */
export interface AppGate {
  readonly policies: readonly Named[];
  readonly rules: readonly {
    readonly peers: readonly AppPeer[];
    readonly ports: readonly string[];
  }[];
}

/** How a workload uses a ConfigMap, Secret or claim. */
export interface AppUse {
  /** The object may not exist. */
  readonly object: string;
  readonly how: 'env' | 'files' | 'disk';
  /** The mount path; '' for variables. */
  readonly path: string;
  readonly optional: boolean;
}

/** The topmost owner of Pods, or a Pod without one. */
export interface AppWorkload extends Named {
  readonly kind: string;
  /** The object that owns it, as its card names it: `Greeting hello`. */
  readonly owner?: string;
  /** The first container's image. */
  readonly image: string;
  /** A stand-in plays that container. */
  readonly isPlayed?: true;
  /** `app=api`: the labels of its Pods' template. */
  readonly labels: readonly string[];
  /** Replicas, nodes or completions. `ready` counts succeeded Pods for a Job. */
  readonly wanted: number;
  readonly ready: number;
  /** A CronJob's schedule, or ''. */
  readonly schedule: string;
  /** Its next run, unless it is suspended: `03:00` or `2026-02-01`. */
  readonly nextRun?: string;
  readonly job?: JobProgress;
  readonly pods: readonly AppPod[];
  readonly uses: readonly AppUse[];
  readonly gauge?: AppGauge;
  readonly ingress?: AppGate;
  readonly egress?: AppGate;
}

/** A ConfigMap, Secret or PersistentVolumeClaim. Values are never included. */
export interface AppShelfItem extends Named {
  readonly kind: string;
  readonly keys: readonly string[];
  /** A claim's size and phase, or ''. */
  readonly size: string;
  readonly phase: string;
  /** It was deleted, and a finalizer holds it. A claim keeps its phase meanwhile. */
  readonly isTerminating?: true;
}

/** A workload and a Service that it calls or names. */
export interface AppCall {
  readonly from: string;
  readonly service: string;
  /** The variable or the mounted file that names the Service; '' if none does. */
  readonly namedIn: string;
  /** The first and last observed connection, µs; 0 without one. */
  readonly first: number;
  readonly last: number;
  /**
   * Is set for a host that is no Service; `service` then has the host as its name. It is a problem if it is
   * called, and `meant` is the key of the Service or workload that it plainly means, or ''.
   */
  readonly missing?: { readonly isCalled: boolean; readonly meant: string };
  /** The gate at which policies would now drop every connection: the caller's or the receivers'. */
  readonly dropped?: 'egress' | 'ingress';
}

export interface AppNamespace {
  readonly name: string;
  /** It belongs to the cluster or to an add-on. */
  readonly system: boolean;
  readonly totals: { readonly workloads: number; readonly pods: number; readonly ready: number };
  /** The first names of its workloads. */
  readonly names: readonly string[];
  /** False when the lists below are left out, as in a large cluster or a system Namespace. */
  readonly complete: boolean;
  readonly entrances: readonly AppEntrance[];
  readonly services: readonly AppService[];
  readonly workloads: readonly AppWorkload[];
  readonly shelf: readonly AppShelfItem[];
  /** In a real cluster, the kinds that may not be read: their objects are unknown, not missing. */
  readonly unknownKinds?: readonly string[];
  readonly gatewayApi?: AppGatewayApi;
}

/** What the view Application draws. Namespaces without any of these objects are left out. */
export interface Application {
  readonly namespaces: readonly AppNamespace[];
  readonly calls: readonly AppCall[];
}

/** The user-writable fields of an object, with the same names as in an action's effects. */
export interface ObjectFields {
  readonly key: string;
  readonly fields: readonly {
    readonly path: string;
    readonly name: string;
    /** A long value is cut, and a Secret's is `…`. */
    readonly value: string;
    /** Tells whether the whole value in a ConfigMap or Secret has changed. */
    readonly digest?: number;
  }[];
}
