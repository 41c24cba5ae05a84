import type { EtcdCluster } from './members/EtcdCluster.ts';

/** A key-value record. Values are opaque immutable data shared by reference. */
export interface KeyValue {
  readonly key: string;
  readonly value: unknown;
  readonly createRevision: number;
  readonly modRevision: number;
  readonly version: number;
  /** The lease attached to it; 0 for none. */
  readonly lease: number;
  /** Cause and root of the write, for watchers. */
  readonly cause: number;
  readonly root: number;
}

/** A condition of a transaction. Models: etcd api/etcdserverpb Compare */
export interface EtcdCompare {
  readonly key: string;
  readonly target: 'modRevision' | 'createRevision' | 'version';
  readonly op: '=' | '!=' | '<' | '>';
  readonly value: number;
}

/** An operation of a transaction. `end`: ranges over [key, end). Models: etcd RequestOp */
export type EtcdOp =
  | { readonly op: 'put'; readonly key: string; readonly value: unknown; readonly lease?: number }
  | { readonly op: 'delete'; readonly key: string; readonly end?: string }
  | { readonly op: 'range'; readonly key: string; readonly end?: string; readonly limit?: number };

/** A change of the members. `key` is a member's ID as etcdctl prints it. */
export type MemberChange =
  | {
      readonly type: 'memberAdd';
      readonly peerUrls: readonly string[];
      readonly isLearner: boolean;
    }
  | { readonly type: 'memberUpdate'; readonly key: string; readonly peerUrls: readonly string[] }
  | { readonly type: 'memberPromote' | 'memberRemove'; readonly key: string };

/**
 * A request to an etcd member, sent as `etcd.request` {id, client, request}; the response is sent
 * to the part `etcdClient` of the caller as `etcdClient.response` {id, response}; while the member
 * is down `etcdClient.refused`. `serializable` reads this member's own state, else it is
 * linearizable by ReadIndex. A proposal lost to a leader change fails with `timeout` (7 s) or
 * `noLeader`.
 */
export type EtcdRequest =
  | {
      readonly type: 'range';
      readonly key: string;
      readonly end?: string;
      readonly limit?: number;
      readonly revision?: number;
      readonly serializable?: boolean;
      readonly countOnly?: boolean;
    }
  | {
      readonly type: 'txn';
      readonly compare: readonly EtcdCompare[];
      readonly success: readonly EtcdOp[];
      readonly failure: readonly EtcdOp[];
      /** Skips measuring the request, which has to read the whole value. */
      readonly unmeasured?: boolean;
    }
  | { readonly type: 'leaseGrant'; readonly ttlSeconds: number; readonly lease?: number }
  | { readonly type: 'leaseRevoke'; readonly lease: number }
  | { readonly type: 'leaseKeepAlive'; readonly lease: number }
  | { readonly type: 'compact'; readonly revision: number }
  | { readonly type: 'watch'; readonly key: string; readonly end: string; readonly from: number }
  | { readonly type: 'watchCancel'; readonly watch: number }
  | MemberChange
  | { readonly type: 'memberList' }
  /** A member's own request after its start, when the others have another name or address of it. */
  | {
      readonly type: 'memberPublish';
      readonly name: string;
      readonly clientUrls: readonly string[];
    }
  /** Returns the member's progress: all events up to the returned revision were already sent. */
  | { readonly type: 'progress' };

/** Results of the operations of a transaction, in order. */
export type EtcdOpResult =
  | { readonly op: 'put'; readonly prev: KeyValue | undefined }
  | { readonly op: 'delete'; readonly deleted: readonly KeyValue[] }
  | { readonly op: 'range'; readonly kvs: readonly KeyValue[]; readonly count: number };

/** The answer of a member. `revision` is the store's at the time. */
export type EtcdResponse =
  | {
      readonly type: 'range';
      readonly revision: number;
      readonly kvs: readonly KeyValue[];
      readonly count: number;
      readonly more: boolean;
    }
  | {
      readonly type: 'txn';
      readonly revision: number;
      readonly succeeded: boolean;
      readonly results: readonly EtcdOpResult[];
    }
  | {
      readonly type: 'lease';
      readonly revision: number;
      readonly lease: number;
      readonly ttlSeconds: number;
    }
  /** `key` is the member that was changed. */
  | {
      readonly type: 'members';
      readonly revision: number;
      readonly cluster: EtcdCluster;
      readonly key: string;
    }
  | { readonly type: 'done'; readonly revision: number }
  | { readonly type: 'watch'; readonly revision: number; readonly watch: number }
  | {
      readonly type: 'error';
      readonly reason: EtcdErrorReason;
      readonly revision: number;
      /** Size of a request that is `tooLarge`. */
      readonly bytes?: number;
    };

/** Why a member could not serve. */
export type EtcdErrorReason =
  | 'noLeader'
  | 'timeout'
  | 'compacted'
  | 'futureRevision'
  | 'leaseNotFound'
  | 'leaseExists'
  | 'tooLarge'
  | 'stopped'
  | 'learner'
  | MemberError;

/** Why a change of the members is refused. */
export type MemberError =
  | 'peerUrlExists'
  | 'notEnoughStarted'
  | 'unhealthy'
  | 'memberNotFound'
  | 'notLearner'
  | 'learnerNotReady'
  | 'tooManyLearners';

/** A change in a watch stream, sent as `etcdClient.event`. */
export interface EtcdWatchReply {
  readonly watch: number;
  readonly revision: number;
  /** The member has dropped the changes up to this revision, because they took too much memory. */
  readonly dropped?: number;
  readonly events: readonly {
    readonly type: 'PUT' | 'DELETE';
    /** The record after the change; for DELETE only key and modRevision count. */
    readonly kv: KeyValue;
    readonly prev: KeyValue | undefined;
  }[];
}

/** A call of a client: `etcd.request`. */
export interface EtcdCall {
  readonly id: number;
  readonly client: number;
  readonly request: EtcdRequest;
}

/** The replicated data: a request with its origin. */
export interface Proposal {
  readonly member: number;
  readonly serial: number;
  readonly request: EtcdRequest;
  /** The memory that its values take. */
  readonly bytes?: number;
  readonly cause: number;
  readonly root: number;
}
