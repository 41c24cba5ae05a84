import type { Kind } from '../../api/Kind.ts';
import type { KubeObject } from '../../api/meta/ObjectMeta.ts';
import type { ApiCall, UserInfo } from '../../api/Request.ts';

/** A request as passed to admission plugins. Models: apiserver pkg/admission Attributes */
export interface Attributes {
  readonly operation: 'CREATE' | 'UPDATE' | 'DELETE';
  readonly kind: Kind;
  readonly namespace: string;
  readonly name: string;
  readonly subresource: string;
  readonly object: KubeObject | undefined;
  /** The stored object of an update or deletion. */
  readonly old: KubeObject | undefined;
  readonly user: UserInfo;
  readonly dryRun: boolean;
  /** The request that is admitted; absent when webhooks do not apply. */
  readonly call?: ApiCall;
}
