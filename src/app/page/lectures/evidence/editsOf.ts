import type { KubeObject } from '../../../../engine/api/meta/ObjectMeta.ts';
import type { ObjectCall } from '../../../../course/lessons/lecture/timed/ObjectCall.ts';
import { readableYaml } from '../../../panels/editor/draft/diffOf.ts';
import type { Edit } from './Evidence.ts';

/** An add-on writes dozens of objects, of which a slide could show only the first. */
const EDITS_MAX = 6;

const specOf = (object: KubeObject) => (object as { spec?: { replicas?: number } }).spec;

function editOf({ request, object }: ObjectCall, earlier: readonly ObjectCall[]): Edit | undefined {
  const { method, path, body } = request;
  // The response has many defaults that the user has not asked for.
  if (method === 'POST')
    return (body as KubeObject | undefined)?.kind
      ? { before: '', after: readableYaml(body as KubeObject) }
      : undefined;
  if (method !== 'PATCH' && method !== 'PUT') return undefined;
  const isScale = object.kind === 'Scale';
  const own = isScale ? path.replace(/\/scale$/, '') : path;
  const old = earlier.findLast((call) => call.request.path === own)?.object;
  if (!old) return undefined;
  const scaled = { ...old, spec: { ...specOf(old), replicas: specOf(object)?.replicas ?? 0 } };
  const [before, after] = [readableYaml(old), readableYaml(isScale ? scaled : object)];
  return before === after ? undefined : { before, after };
}

/**
 * Returns what the calls of an action have written. `previous` is the call before them, because
 * `kubectl edit` is recorded as one action that reads and another that writes.
 */
export function editsOf(calls: readonly ObjectCall[], previous: ObjectCall | undefined): Edit[] {
  const edits: Edit[] = [];
  const earlier = previous ? [previous] : [];
  for (const call of calls) {
    const edit = edits.length < EDITS_MAX && editOf(call, earlier);
    if (edit) edits.push(edit);
    earlier.push(call);
  }
  return edits;
}
