import type { Kind } from '../../api/Kind.ts';
import type { KubeObject } from '../../api/meta/ObjectMeta.ts';
import type { SimTime } from '../../sim/time.ts';
import type { BodyType } from '../body/readAs.ts';
import type { ApiResponse } from '../../api/Request.ts';

/** The handling of an object's path or of one of its subresources. */
export interface Endpoint {
  /** Allowed methods; others get 405. */
  readonly methods: readonly string[];
  /** Type of PUT and PATCH bodies. */
  readonly body: BodyType;
  /** True when updates follow the rules of `/status`. */
  readonly status?: boolean;
  /** Returns the view that clients read and patch; the stored object itself when absent. */
  readonly shown?: (o: KubeObject, kind: Kind) => KubeObject;
  /** Returns the refusal of a GET, for an object that has no view. */
  readonly unreadable?: (o: KubeObject, kind: Kind) => ApiResponse | undefined;
  /** Copies the fields that this endpoint may change from the requested to the stored object. */
  readonly merge?: (
    asked: KubeObject,
    old: KubeObject,
    kind: Kind,
    now: SimTime,
  ) => KubeObject | ApiResponse;
  /** Restores the fields that it may not change; replaces the kind's own function. */
  readonly prepare?: Kind['prepareForUpdate'];
  /** Validates an update; replaces the kind's own function. */
  readonly validate?: Kind['validateUpdate'];
  /** The procedure for a POST. */
  readonly post?: 'bind' | 'evict' | 'token';
  /** True when the request is forwarded to the kubelet of the Pod's node. */
  readonly connect?: boolean;
}
