import type { KubeObject } from '../../../../engine/api/meta/ObjectMeta.ts';
import type { KubeResponse } from '../../../../engine/kubectl/KubeRequest.ts';
import type { Script } from '../../../../protocol/Script.ts';

/** A successful request about one object, with the object that came back. */
export interface ObjectCall {
  readonly request: { readonly method: string; readonly path: string; readonly body?: unknown };
  readonly object: KubeObject;
}

/** What a replay learns about an action. It grows while the action runs. */
export interface ActionResult {
  readonly script?: Script | undefined;
  readonly output: string;
  readonly ok?: boolean | undefined;
  readonly calls: readonly ObjectCall[];
}

/** Returns a list with the call, or an empty one for a list of objects, a failure or a dry run. */
export function objectCall(
  request: ObjectCall['request'] & { readonly query?: object | undefined },
  { body }: Pick<KubeResponse, 'body'>,
): readonly ObjectCall[] {
  const object = body as KubeObject | undefined;
  return object?.metadata?.name && !('dryRun' in (request.query ?? {}))
    ? [{ request, object }]
    : [];
}
