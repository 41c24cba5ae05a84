/**
 * What an action did, and which rules decided it. Objects are named by the page's keys
 * (`Pod/default/web`, `Node/worker-1`; see `keys.ts`), and times are µs of virtual time.
 *
 * The worker answers two questions. Neither changes the cluster, and both are cheap to repeat:
 *
 * - `{ ask: 'effects', ...EffectsQuestion }` returns `Effects`, or undefined if there is no such action.
 * - `{ ask: 'rulesInForce', ...RulesQuestion }` returns `RulesInForce`.
 */

import type { ObjectField } from './problems.ts';
import type { Access } from '../engine/api/rbac/Access.ts';
import type { NearGrant } from './nearGrant.ts';

/** An amount of a resource. */
export interface Amount {
  /** In CPUs, bytes or objects, for drawing on a scale. */
  readonly value: number;
  /** As a manifest has it: `500m`, `512Mi`, `4`. */
  readonly text: string;
}

/** An object, which may be gone, or may never have been created. */
export interface Named {
  readonly key: string;
  /** The key of its topmost controller, or its own. A card has this key, and its name decides the hue. */
  readonly workload: string;
}

/** One cell of a meter: an object and what it takes. */
export interface Share extends Named {
  readonly amount: Amount;
}

/** The cells of a meter, with the oldest object first. */
export interface Shares {
  readonly total: Amount;
  /** Above 40 objects, each workload is one share with its own key, and only the 40 largest are listed. */
  readonly users: readonly Share[];
}

/** What a rule was applied to. A controller's refused Pods have no names, so `key` is then their workload's. */
export interface Ruled extends Named {
  /** The number of objects that it represents. For a controller's refused Pods, those that are missing, not the attempts. */
  readonly count: number;
  /** What was asked for. Only a refused `create` is drawn as an outline; otherwise the object exists. */
  readonly attempt: 'create' | 'update' | 'delete' | 'evict' | 'schedule' | 'run' | 'request';
}

/** A field that a level of Pod Security forbids or demands. */
export interface SecurityViolation {
  /** The field's short name: `privileged`, `capabilities.drop`. */
  readonly field: string;
  /** Its path in the Pod: `spec.containers[0].securityContext.privileged`. */
  readonly path: string;
  /** The allowed values: `false`, `RuntimeDefault`. None: the field must not be set, or not to this value. */
  readonly allowed: readonly string[];
  /** Undefined if the field is not set. */
  readonly value: string | undefined;
}

/** A node that the scheduler has compared with a Pod. */
interface Candidate {
  /** `Node/worker-1` */
  readonly node: string;
  /** Whether this rule lets the Pod onto it. */
  readonly passes: boolean;
  /** The Pod was placed here. */
  readonly isChosen: boolean;
}

/** A Pod with its priority. */
interface Ranked extends Named {
  readonly priority: number;
}

/** The value of a LimitRange: the `limit` or `request` of `memory`. */
interface RangeField {
  readonly resource: string;
  readonly of: 'request' | 'limit';
}

/**
 * For each rule, what it requires and what it has found. A new rule is one more entry.
 * Lists of nodes have at most 12, with the chosen one, and leave out control plane nodes that take no Pods.
 */
interface Comparisons {
  /** Place: the Namespace. The resource is the one that was exceeded: `pods`, `requests.cpu`. */
  quota: {
    required: { readonly resource: string; readonly hard: Amount };
    found: Shares & {
      /** What each refused object asks for. Undefined if it was refused because it does not specify the resource. */
      readonly asked: Amount | undefined;
    };
  };
  /** A LimitRange's bound. Place: the Namespace. */
  limitBound: {
    required: RangeField & {
      /** `ratio` is the most that a limit may be, as a multiple of the request. */
      readonly bound: 'min' | 'max' | 'ratio';
      readonly amount: Amount;
      /** `Container`, `Pod` or `PersistentVolumeClaim`. */
      readonly per: string;
    };
    found: {
      /** '' unless the bound is per container. */
      readonly container: string;
      /** Both are undefined if the value is not set. `beyond` is the excess or the shortfall. */
      readonly amount: Amount | undefined;
      readonly beyond: Amount | undefined;
    };
  };
  /** A LimitRange has filled in values that a container lacked. Place: the Namespace. */
  limitDefault: {
    /** Limits come first. */
    required: { readonly defaults: readonly (RangeField & { readonly amount: Amount })[] };
    found: { readonly container: string };
  };
  /** Place: the Namespace. The outcome is `refused` for the mode `enforce`, and otherwise `warned`. */
  podSecurity: {
    required: { readonly level: 'baseline' | 'restricted' };
    /** At least one, in the order of the API server's message. */
    found: { readonly violations: readonly SecurityViolation[] };
  };
  /** A PodDisruptionBudget. Place: the workload of the Pod that was to be evicted. */
  budget: {
    /** The number of Pods that must stay ready. */
    required: { readonly ready: number };
    /** `pods` has at most 40 of the ready Pods, with the subject last. `node` is the subject's. */
    found: { readonly ready: number; readonly pods: readonly Named[]; readonly node: string };
  };
  /** The subject has preempted Pods with a lower priority. Place: their node. */
  priority: {
    required: { readonly below: number; readonly className: string };
    /** `others` are the Pods that have stayed on the node, without those of system Namespaces. */
    found: { readonly victims: readonly Ranked[]; readonly others: readonly Ranked[] };
  };
  /** The path of an Ingress that matches a request (`chosen`), or else the nearest (`refused`). Place and subject: the Ingress. */
  path: {
    required: {
      readonly host: string;
      readonly path: string;
      readonly pathType: string;
      /** The key of the path's Service. */
      readonly service: string;
    };
    found: { readonly host: string; readonly path: string };
  };
  /** A node selector, or required node affinity. Place: the chosen node, or else the first. */
  nodeSelector: {
    /** `disk=ssd`, or `disk In ssd, nvme` for affinity. */
    required: {
      readonly field: 'nodeSelector' | 'nodeAffinity';
      readonly labels: readonly string[];
    };
    /** Each node's own labels with those keys: `disk=hdd`. */
    found: { readonly nodes: readonly (Candidate & { readonly labels: readonly string[] })[] };
  };
  /** Place: the chosen node, or else the first that refuses. */
  taint: {
    /** Each node's taint that the Pod does not tolerate, or else one that it does, or '': `gpu=true:NoSchedule`. */
    required: { readonly nodes: readonly (Candidate & { readonly taint: string })[] };
    /** The Pod's tolerations in the same form, without those that every Pod gets. */
    found: { readonly tolerations: readonly string[] };
  };
  /** A Pod's request fits on no node. Place: the node that lacks the least. */
  room: {
    /** `cpu`, `memory`, `pods` or an extended resource. */
    required: { readonly resource: string; readonly asked: Amount };
    found: {
      readonly nodes: readonly {
        readonly node: string;
        readonly allocatable: Amount;
        readonly requested: Shares;
        readonly short: Amount;
        /** What the node's Pods really use now, if that is known. */
        readonly used: Amount | undefined;
      }[];
    };
  };
  /** A container was killed at its memory limit. Place: its Pod's workload. */
  memoryLimit: {
    required: { readonly limit: Amount };
    found: { readonly container: string; readonly request: Amount | undefined };
  };
  /** A Pod's new labels no longer match a Service's selector. Place: the Pod. */
  selector: {
    /** `app=web` */
    required: { readonly labels: readonly string[] };
    /** The Pod's labels with those keys. */
    found: { readonly before: readonly string[]; readonly labels: readonly string[] };
  };
  /** Authorization has refused a request of a container. Place: its workload. */
  access: {
    required: Access;
    /** `account` is the key of the ServiceAccount. */
    found: { readonly account: string; readonly near: NearGrant };
  };
  /** Any other refusal, by the API server or the scheduler. Place: the Namespace, or '' outside of one. */
  other: {
    /** The response's code and reason (403, `Forbidden`), or 0 and `FailedScheduling`. */
    required: { readonly code: number; readonly reason: string };
    found: {
      readonly message: string;
      /** The scheduler's rule about where other Pods are. With `repelled`, the anti-affinity is theirs. */
      readonly podRule?: 'repelled' | 'antiAffinity' | 'affinity' | 'spread' | undefined;
    };
  };
}

/** The name of a rule that decides an action. A container's request is no action of the user. */
export type RuleName = Exclude<keyof Comparisons, 'access'>;

/** The decision of one rule, with its values as they were at that moment. */
export interface RulingOf<Rule extends keyof Comparisons> {
  readonly rule: Rule;
  /** The key of the object that states the rule, such as the ResourceQuota; '' if there is none. */
  readonly source: string;
  /** The key of the object on whose edge the rule is drawn. */
  readonly place: string;
  readonly subject: Ruled;
  readonly required: Comparisons[Rule]['required'];
  readonly found: Comparisons[Rule]['found'];
  /** Only `refused` is a failure. `chosen`: the rule has picked a node, a path, a victim or a Service's Pods. */
  readonly outcome: 'refused' | 'warned' | 'filled' | 'chosen';
  /** The field behind a refusal. Its problem points to the same one. */
  readonly cause?: ObjectField | undefined;
  /** The HTTP status, if it has refused a request of the user and not of a controller. */
  readonly code?: number;
  /** When the action that led to it began, as in `Effects.at`; 0 if that is not known. */
  readonly action: number;
}

/** The decision of any rule. Narrow it by `rule`. */
export type Ruling = { [Rule in RuleName]: RulingOf<Rule> }[RuleName];

/** A revision of a Helm release. */
export interface HelmRelease {
  readonly namespace: string;
  readonly name: string;
  readonly revision: number;
  /** Helm's word: `deployed`, `failed`, `pending-upgrade`, `uninstalled`. */
  readonly status: string;
  /** The keys of its objects, with the workloads first. */
  readonly members: readonly string[];
}

/** A rule that exists, whether or not it decides anything now: the content of a quiet tab. A quota has its tightest resource. */
export type StandingRule = { readonly source: string; readonly place: string } & (
  | ({ readonly rule: 'quota'; readonly resource: string; readonly hard: Amount } & Shares)
  | {
      readonly rule: 'limitRange';
      /** Bounds come before defaults. */
      readonly limits: readonly {
        readonly is: 'min' | 'max' | 'ratio' | 'default' | 'defaultRequest';
        readonly per: string;
        readonly resource: string;
        readonly amount: Amount;
      }[];
    }
  | {
      readonly rule: 'podSecurity';
      /** `warn` only if no level is enforced. */
      readonly mode: 'enforce' | 'warn';
      readonly level: 'baseline' | 'restricted';
    }
  /** Place: the workload of its Pods. It needs `required` ready Pods, and has `ready`. */
  | {
      readonly rule: 'budget';
      readonly required: number;
      readonly ready: number;
      readonly pods: readonly Named[];
    }
  /** Place: its first member. */
  | ({ readonly rule: 'helm' } & HelmRelease)
);

/** The parameters of `rulesInForce`. */
export interface RulesQuestion {
  /** By default, all but the system Namespaces; in a large cluster, none. */
  readonly namespaces?: readonly string[];
}

/** The result of `rulesInForce`. */
export interface RulesInForce {
  readonly standing: readonly StandingRule[];
  /** The refusals that still keep a Pod from being created, scheduled, run or evicted. */
  readonly blocking: readonly Ruling[];
}

/** A field that has another value. Undefined: it was, or is, not set. */
export interface WrittenField {
  /** List items are named if they can be: `spec.template.spec.containers[web].image`. */
  readonly path: string;
  /** The shortest name that tells the field: `image`, `replicas`, `limits.memory`, a label's key. */
  readonly name: string;
  /** At most 80 characters. Both are `…` for a Secret's value. */
  readonly before: string | undefined;
  readonly after: string | undefined;
}

/** An object that an action has created, changed or deleted. */
export interface Touched extends Named {
  readonly uid: string;
  /** The user's own request did it, and not a controller. */
  readonly isDirect: boolean;
}

/**
 * Why an object is gone: the user or a controller has `deleted` it, a newer Pod has `replaced` it, its
 * workload was `scaled` down, or its `owner` was deleted.
 */
export type DeletionCause = 'deleted' | 'replaced' | 'scaled' | 'owner' | 'evicted' | 'preempted';

/** The parameters of `effects`. Without any, it is about the last action. `kubectl get` is no action. */
export interface EffectsQuestion {
  /** Selects the last action that began up to this time. Its effects are still read up to now. */
  readonly until?: number;
  /** Adds all earlier actions that began at or after this time, as for a task or since the previous slide. */
  readonly since?: number;
  /** Skips the actions that write no object, such as `kubectl exec` and `curl`, to find the last one. */
  readonly onlyWrites?: boolean;
}

/**
 * What an action has done so far. An action is all requests of one command line or one Apply, or another
 * command, with everything that follows from them in the trace. Each list has at most 200 entries. Events,
 * Leases, endpoints, revisions, ReplicaSets of Deployments, status and Helm's Secrets are left out.
 */
export interface Effects {
  /** When the action began; with `since`, the first one. */
  readonly at: number;
  /** The API server has not responded to its last request yet. */
  readonly isPending?: true;
  /** The objects that the user's requests were aimed at, whether or not they exist. */
  readonly targets: readonly string[];
  readonly created: readonly Touched[];
  /** Includes objects that are still terminating. */
  readonly deleted: readonly (Touched & {
    readonly why: DeletionCause;
    /** The key of a Pod's node, or ''. */
    readonly node: string;
    /** It still exists. */
    readonly isTerminating?: true;
  })[];
  /** Objects that existed before, with their first old and last new values. */
  readonly written: readonly (Touched & { readonly fields: readonly WrittenField[] })[];
  /**
   * The one that tells most about the action comes first, and opens by itself. What was refused is the
   * `subject` of those with the outcome `refused`. A refusal that the action has since overcome is left out.
   */
  readonly rulings: readonly Ruling[];
  /** The release that the action has changed. `before` is its earlier revision, or 0 if it is new. */
  readonly release?: HelmRelease & {
    readonly did: 'install' | 'upgrade' | 'rollback' | 'uninstall';
    readonly before: number;
  };
  /**
   * What a picture of the action must keep in view: its targets, what it changed, the rules that decided,
   * and all that they counted. A Pod comes with its workload. Some of these objects may not exist.
   */
  readonly subject: readonly string[];
}
