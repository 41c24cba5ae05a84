/** A text in both languages. `**` encloses its lead, and backticks enclose code. */
export type Worded = {
  readonly en: string;
  readonly ko: string;
};

/** `['spec', 'ports', 0, 'targetPort']` */
export type FieldPath = readonly (string | number)[];

/** Sets a field, appends to a list, or removes a field. */
export type FieldEdit =
  | { readonly op: 'set' | 'append'; readonly path: FieldPath; readonly value: unknown }
  | { readonly op: 'remove'; readonly path: FieldPath };

/** What a problem's button does. Objects are keys: `Service/shop/api`. */
export type Remedy =
  | {
      readonly do: 'edit';
      readonly object: string;
      readonly edits: readonly FieldEdit[];
      /** The field is immutable: the object is deleted, and applied when it is gone. It holds no data. */
      readonly recreate?: true;
      /** A workload that is restarted afterwards: it has read the old value, or waits in a back-off. */
      readonly restart?: string;
    }
  | { readonly do: 'create'; readonly manifest: Readonly<Record<string, unknown>> }
  | {
      readonly do: 'install';
      readonly addon: 'gateway' | 'ingress' | 'metrics-server';
    }
  | { readonly do: 'restart' | 'rollBack' | 'inspect' | 'why'; readonly object: string }
  | { readonly do: 'logs'; readonly object: string; readonly container: string }
  /** Opens the form for a new node with this name. */
  | { readonly do: 'addNode'; readonly name: string }
  /** Runs a line in the terminal. */
  | { readonly do: 'type'; readonly line: string }
  /** `inDraft` is an edit that is a whole fix only before the object is applied. */
  | { readonly do: 'line'; readonly inDraft?: { readonly button: Worded; readonly remedy: Remedy } }
  | { readonly do: 'members' };

/** The kinds of problems. `docs/problems.md` describes each. */
export type ProblemId =
  | 'component-fails'
  | 'component-stopped'
  | 'manifest-missing'
  | 'etcd-no-majority'
  | 'kernel-parameter-off'
  | 'tunnel-port-blocked'
  | 'service-proxy-missing'
  | 'service-proxy-stale'
  | 'no-leader'
  | 'write-refused'
  | 'requests-keep-failing'
  | 'ingress-no-controller'
  | 'ingress-no-rule'
  | 'ingress-service-missing'
  | 'ingress-port-missing'
  | 'gateway-no-controller'
  | 'gateway-not-accepted'
  | 'listener-conflict'
  | 'route-no-parent'
  | 'route-gateway-missing'
  | 'route-not-accepted'
  | 'route-redirect-loop'
  | 'route-redirect-closed'
  | 'route-no-backend'
  | 'route-backend-missing'
  | 'grant-missing'
  | 'certificate-missing'
  | 'certificate-invalid'
  | 'certificate-expired'
  | 'certificate-wrong-name'
  | 'load-balancer-no-address'
  | 'selector-matches-nothing'
  | 'selector-other-namespace'
  | 'target-port-name-missing'
  | 'target-port-closed'
  | 'listens-on-loopback'
  | 'topology-hints-off'
  | 'service-account-missing'
  | 'quota-exceeded'
  | 'pods-refused'
  | 'claim-missing'
  | 'claim-cannot-bind'
  | 'ephemeral-claim-fails'
  | 'claim-lost'
  | 'disk-multi-attach'
  | 'disk-on-dead-node'
  | 'disk-full'
  | 'claim-not-growing'
  | 'volume-not-reclaimed'
  | 'data-outside-claim'
  | 'data-locked'
  | 'no-node-fits'
  | 'scheduling-gated'
  | 'config-missing'
  | 'config-key-missing'
  | 'volume-cannot-mount'
  | 'image-not-found'
  | 'container-cannot-start'
  | 'out-of-memory'
  | 'liveness-restarts'
  | 'startup-probe-restarts'
  | 'init-container-fails'
  | 'container-crashes'
  | 'pod-failed'
  | 'job-failed'
  | 'cronjob-never-runs'
  | 'readiness-fails'
  | 'rollout-stuck'
  | 'one-tag-two-images'
  | 'env-outdated'
  | 'resize-stuck'
  | 'policy-drops-dns'
  | 'name-not-resolved'
  | 'pod-address'
  | 'service-port-missing'
  | 'service-no-endpoints'
  | 'service-drops-call'
  | 'policy-drops-call'
  | 'access-denied'
  | 'policy-drops-proxy'
  | 'endpoint-refuses'
  | 'service-protocol-wrong'
  | 'request-fails'
  | 'ingress-rewrites-path'
  | 'gateway-no-route'
  | 'request-too-large'
  | 'login-fails'
  | 'webhook-fails'
  | 'controller-loops'
  | 'hpa-overridden'
  | 'api-service-unavailable'
  | 'crd-name-conflict'
  | 'hpa-target-missing'
  | 'hpa-no-metrics-server'
  | 'hpa-no-request'
  | 'hpa-cannot-scale'
  | 'overloaded'
  | 'budget-blocks-drain'
  | 'budget-cannot-work'
  | 'cordon-ignored'
  | 'finalizer-holds'
  | 'node-pressure';

/** Where a wrong setting is written: a path on the machine, a key of a ConfigMap, or a workload. */
export interface QuotedLine {
  readonly file: string;
  /** From 1. */
  readonly line?: number;
  readonly text?: string;
}

/** A fault of the catalogue whose cause the user has to find. */
export interface Puzzle {
  readonly fault: string;
  readonly machine: string;
  /** µs. */
  readonly since: number;
  readonly isRevealed: boolean;
  /** It is `mended` while all works again, and stays `solved` once that is recorded. */
  readonly state: 'open' | 'mended' | 'solved';
}

/** A problem as programs get it. */
export interface Problem {
  readonly id: ProblemId;
  /** The object whose field is wrong: `Service/shop/api`. */
  readonly object: string;
  /** Plain English. */
  readonly sentence: string;
  /** For a program of the cluster itself: `cp-1/etcd`, and the place of its wrong setting if it has one. */
  readonly component?: string;
  readonly source?: QuotedLine;
}

/** A field of an object: `Secret/shop/db` with `['data', 'password']`. */
export interface ObjectField {
  readonly object: string;
  readonly field: FieldPath;
}

/** A note on a field that the API server accepts, but that probably does not do what it is meant for. */
export interface FieldNote extends ObjectField {
  readonly says: Worded;
}

/** A problem as the page shows it. Lists of them are in the order in which a request meets them. */
export interface Finding extends Pick<Problem, 'id' | 'object'> {
  /** The wrong field of `object`. The longest part of it that a file has is underlined. */
  readonly field: FieldPath;
  /** The wrong value of `field`. A file that has a different value there is not underlined. */
  readonly value?: string;
  readonly says: Worded;
  /** Other fields that it names, where the mistake may be instead. */
  readonly counterparts?: readonly ObjectField[];
  /** The command that reveals it on a real cluster. */
  readonly symptom?: string;
  /** The drawn thing that has the mark: an entrance, a route, a Service, a workload or an item of the shelf. */
  readonly at: string;
  /** The other drawn things that have the same problem, such as workloads that miss the same Secret. */
  readonly alsoAt?: readonly string[];
  /** The other end, if the problem is about a call, a route or a use: a key, or a name that does not resolve. */
  readonly other: string;
  /** The selector of a Service, or of a Pod's affinity, that matches no Pod. */
  readonly selector?: Readonly<Record<string, string>>;
  /** The Pods that show it. */
  readonly pods: readonly string[];
  /** The subject of the storage picture that explains it. */
  readonly storage?: string;
  /** How many probes in a row have failed, if that restarted a container. */
  readonly failedProbes?: number;
  /** Is set for a program of the cluster itself, which `at` names: `cp-1/etcd`. */
  readonly component?: { readonly source?: QuotedLine; readonly log?: string };
  readonly tone: 'red' | 'amber';
  readonly button: Worded;
  readonly remedy: Remedy;
  /** What to know before pressing the button, such as the files that it deletes. */
  readonly caveat?: Worded | undefined;
}
