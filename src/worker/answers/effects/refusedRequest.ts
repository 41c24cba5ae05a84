import type { RequestCommand } from '../../../engine/api/ClusterCommand.ts';
import { kindOfObject } from '../../../engine/api/kinds.ts';
import { decodeObject } from '../../../engine/apiserver/body/decodeObject.ts';
import { readBody } from '../../../engine/apiserver/body/readBody.ts';
import type { Status } from '../../../engine/apiserver/status.ts';
import type { TraceRow } from '../../../engine/sim/Trace.ts';
import type { Ruled, Ruling } from '../../../protocol/effects.ts';
import { parseKey } from '../../../protocol/keys.ts';
import type { Stored } from '../../read/ObjectSource.ts';
import { requested } from '../../run/lastAction.ts';
import { otherRefusal, refusalOfObject } from './admission.ts';
import { budgetRuling } from './budgets.ts';
import type { Snapshot } from './Snapshot.ts';

/** Returns the built-in object that a request sends, as admission first sees it. */
export function sentObject(request: RequestCommand): Stored | undefined {
  // YAML includes JSON.
  const body = readBody({ ...request, headers: { 'content-type': 'application/yaml' } }, '');
  if ('code' in body) return undefined;
  const { apiVersion = '', kind: name = '' } = (body.data ?? {}) as Stored;
  const kind = kindOfObject(apiVersion, name);
  const decoded = kind && decodeObject(body, kind, 'Ignore');
  if (!kind || !decoded || 'code' in decoded) return undefined;
  const { namespace = '' } = requested(request).target ?? {};
  return kind.defaults({ ...decoded.object, metadata: { ...decoded.object.metadata, namespace } });
}

function attemptOf(request: RequestCommand, exists: boolean): Ruled['attempt'] {
  const { subresource } = requested(request);
  if (subresource === 'eviction') return 'evict';
  if (request.method === 'DELETE') return 'delete';
  if (request.method === 'POST' && subresource) return 'request';
  const isApply = request.headers?.['content-type']?.includes('apply-patch');
  return !exists && (request.method === 'POST' || isApply) ? 'create' : 'update';
}

/** Returns the rule behind an error with which the API server has answered a request of the user. */
export function refusedRequest(
  objects: Snapshot,
  request: RequestCommand,
  key: string,
  { num: code, body }: Pick<TraceRow, 'num' | 'body'>,
): Ruling {
  const { reason = '', message = '' } = (body ?? {}) as Partial<Status>;
  const stored = objects.get(requested(request).target!.resource, parseKey(key).fullName);
  const attempt = attemptOf(request, stored !== undefined);
  const subject = {
    ...(stored ? objects.named(stored) : { key, workload: key }),
    count: 1,
    attempt,
  };
  const sent = attempt === 'create' && code === 403 ? sentObject(request) : undefined;
  const budget =
    stored && attempt === 'evict' && code === 429 ? budgetRuling(objects, stored) : undefined;
  // A validation error may quote the value that it is about.
  const shown =
    key.startsWith('Secret/') && code !== 403 && code !== 404 && code !== 409 ? reason : message;
  const response = otherRefusal(subject, { code, reason }, shown);
  return budget ?? (sent ? refusalOfObject(objects, sent, response, message) : response);
}
