import type { Kind } from '../../api/Kind.ts';
import type { KubeObject } from '../../api/meta/ObjectMeta.ts';
import type { ApiCall, UserInfo } from '../../api/Request.ts';
import type { BodyType } from '../body/readAs.ts';

/** A request as passed to admission plugins. Models: apiserver pkg/admission Attributes */
export interface Attributes {
  readonly operation: 'CREATE' | 'UPDATE' | 'DELETE' | 'CONNECT';
  readonly kind: Kind;
  readonly namespace: string;
  readonly name: string;
  readonly subresource: string;
  readonly object: KubeObject | undefined;
  /** The type of `object` where a subresource has its own: a Binding, or the options of `exec`. */
  readonly objectType?: BodyType;
  /** The stored object of an update or deletion. */
  readonly old: KubeObject | undefined;
  readonly user: UserInfo;
  readonly dryRun: boolean;
  /** The request that is admitted; absent when webhooks do not apply. */
  readonly call?: ApiCall;
  /** The request as it was made, when a webhook gets it in another version. */
  readonly requested?: Attributes;
}
