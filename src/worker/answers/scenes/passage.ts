import { milliValue } from '../../../engine/api/quantity.ts';
import type { ApiCall, ApiRequest, ApiResponse } from '../../../engine/api/Request.ts';
import { userOf } from '../../../engine/apiserver/authenticate.ts';
import { accessOf } from '../../../engine/apiserver/authorize.ts';
import { readBody } from '../../../engine/apiserver/body/readBody.ts';
import { decide } from '../../../engine/apiserver/rbac/RbacAuthorizer.ts';
import { infoOf } from '../../../engine/apiserver/RequestContext.ts';
import type { Status } from '../../../engine/apiserver/status.ts';
import type { RequestNote } from '../../../engine/apiserver/Witness.ts';
import { fieldPathSteps } from '../../../protocol/fieldPathSteps.ts';
import type {
  Gate,
  ObjectField,
  Passage,
  QuotaUse,
  WebhookVerdict,
} from '../../../protocol/scenes.ts';
import { GATES } from '../../../protocol/scenes.ts';
import type { Stored } from '../../read/ObjectSource.ts';
import { StoredObjects } from '../../read/StoredObjects.ts';
import { workloadName } from '../../read/workloadOf.ts';
import type { Run } from '../../run/Run.ts';
import { EtcdSource } from '../../simulated/EtcdSource.ts';
import { reasonIn, reportedObjections, webhookReason } from '../rulings/messages.ts';
import { changedFields } from './objectFields.ts';
import type { RequestQuestion } from './RequestReplay.ts';
import { RequestReplay } from './RequestReplay.ts';

type Notes = readonly RequestNote[];

const WITH_OBJECT = new Set(['POST', 'PUT', 'PATCH']);
/** The codes for a body that cannot be read as an object. */
const UNREADABLE = new Set([400, 413, 415, 422]);

function proofOf(r: ApiRequest): Passage['proof'] {
  const { username } = userOf(r);
  if (r.headers?.['impersonate-user']) return 'impersonation';
  if (username === 'system:anonymous' && !r.headers?.['authorization']) return 'none';
  const hasToken = r.headers?.['authorization'] ?? username.startsWith('system:serviceaccount:');
  return hasToken ? 'token' : 'certificate';
}

function sentObject(r: ApiRequest, kind: string): Stored | undefined {
  if (!WITH_OBJECT.has(r.method)) return undefined;
  // YAML includes JSON, and so reads every type of patch.
  const body = readBody({ ...r, headers: { 'content-type': 'application/yaml' } }, kind);
  return 'data' in body ? (body.data as Stored) : undefined;
}

/** Returns the fields of a request's body. The values of a Secret are hidden. */
function writtenFields(r: ApiRequest, kind: string): readonly ObjectField[] {
  const fields = changedFields(undefined, sentObject(r, kind), false);
  if (kind !== 'Secret') return fields;
  return fields.map((f) => (/^(?:metadata|type)\b/.test(f.path) ? f : { ...f, value: '…' }));
}

function addedFields(notes: Notes, kind: string): Passage['added'] {
  const added = notes.flatMap((note) => {
    if (note.step !== 'defaulted' && (note.step !== 'mutated' || note.webhook)) return [];
    const plugin = note.step === 'mutated' ? note.plugin : '';
    return changedFields(note.before, note.after, true).map((field) => ({ ...field, plugin }));
  });
  return withoutSecrets(added, kind);
}

function withoutSecrets<F extends ObjectField>(fields: readonly F[], kind: string): readonly F[] {
  return kind === 'Secret' ? fields.filter((f) => !/^(?:data|stringData)\b/.test(f.path)) : fields;
}

function verdictsOf(notes: Notes, kind: string, message: string): readonly WebhookVerdict[] {
  return notes.flatMap((note) => {
    if (!('webhook' in note) || !note.webhook) return [];
    const {
      step,
      plugin,
      webhook: { name, error },
    } = note;
    const results = error
      ? ({ mutated: 'patched', passed: 'ignored', denied: 'failed' } as const)
      : ({ mutated: 'patched', passed: 'allowed', denied: 'denied' } as const);
    const patch = step === 'mutated' ? changedFields(note.before, note.after, true) : [];
    const why = error ?? (step === 'denied' ? message : '');
    return {
      gate: plugin.startsWith('Mutating') ? 'mutating' : 'validating',
      name,
      result: results[step],
      patch: withoutSecrets(patch, kind),
      why: webhookReason(why),
    };
  });
}

function invalidFields(status: Status, written: readonly ObjectField[]): Passage['invalid'] {
  return (status.details?.causes ?? []).map(({ field: path = '', message }) => {
    const [, quoted = '', why = message] =
      /^\w+ value: ("[^"]*"|[^:"{]*): (.*)$/s.exec(message) ?? [];
    const value = written.find((f) => f.path === path)?.value ?? quoted.replaceAll('"', '');
    return {
      path,
      name: path
        .replace(/\[\d+\]$/, '')
        .split('.')
        .at(-1)!,
      value,
      why,
    };
  });
}

/** Returns the resource of a quota that has refused the write, or else the first that it has used. */
function quotaUse(notes: Notes): QuotaUse | undefined {
  const charges = notes
    .filter((n) => n.step === 'charged')
    .filter((n) => n.charge.do !== 'nothing');
  const { quota, charge } = charges.at(-1) ?? {};
  const { hard = {}, used = {} } = quota?.status ?? {};
  const next = charge?.do === 'charge' ? (charge.quota.status?.used ?? {}) : {};
  const { resource: over, asked } = charge?.do === 'refuse' && charge.asked ? charge : {};
  const resource = over ?? Object.keys(next).find((name) => next[name] !== used[name]);
  if (!resource) return undefined;
  const before = milliValue(used[resource]);
  const milli = {
    hard: milliValue(hard[resource]),
    used: before,
    asked: asked ? milliValue(asked) : milliValue(next[resource]) - before,
  };
  return { resource, hard: hard[resource]!, used: used[resource]!, milli };
}

/** Returns the gates that a request has passed, and where it was refused. */
function course(
  notes: Notes,
  webhooks: readonly WebhookVerdict[],
  method: string,
  code: number,
): Pick<Passage, 'passed' | 'refusedAt' | 'plugin'> {
  const has = (step: RequestNote['step']): boolean => notes.some((n) => n.step === step);
  const isOverQuota = notes.findLast((n) => n.step === 'charged')?.charge.do === 'refuse';
  const plugin = isOverQuota
    ? 'ResourceQuota'
    : (notes.find((n) => n.step === 'denied')?.plugin ?? '');
  const refusingGate = (): Gate | 'store' => {
    if (!has('authorized')) return code === 403 ? 'may' : 'who';
    const last = webhooks.at(-1);
    if (last?.result === 'denied' || last?.result === 'failed') return last.gate;
    if (plugin !== '') return has('validated') ? 'limits' : 'fill';
    if (has('validated') || !WITH_OBJECT.has(method) || !UNREADABLE.has(code)) return 'store';
    return has('admitted') ? 'valid' : 'fill';
  };
  const refusedAt = code >= 400 ? refusingGate() : undefined;
  const ran: Readonly<Record<Gate, boolean>> = {
    who: true,
    may: has('authorized'),
    fill: has('admitted') || webhooks.length > 0,
    mutating: webhooks.some(({ gate }) => gate === 'mutating'),
    valid: has('validated') && WITH_OBJECT.has(method),
    validating: webhooks.some(({ gate }) => gate === 'validating'),
    limits: has('validated') && refusedAt !== 'validating',
  };
  return { passed: GATES.filter((gate) => ran[gate] && gate !== refusedAt), refusedAt, plugin };
}

/** Returns the notes without those of attempts that the server has repeated with a newer object, or with a webhook's answer. */
function lastAttempt(notes: Notes): Notes {
  const from = notes.findLastIndex((n) => n.step === 'defaulted' || n.step === 'authorized');
  return notes.filter((n, i) => i >= from || n.step === 'authorized' || n.step === 'charged');
}

function refusalOf(notes: Notes, message: string, sent: unknown, written: readonly ObjectField[]) {
  const object = notes.findLast((n) => n.step === 'defaulted' || n.step === 'mutated')?.after;
  const [first] = object ? reportedObjections(message, { object, written: sent, at: [] }) : [];
  return {
    why: first?.rule === 'quota' && first.found.asked ? first.words : reasonIn(message),
    cause: written.find(({ path }) => fieldPathSteps(path).join('.') === first?.field.join('.')),
  };
}

function passageOf(
  call: ApiCall,
  notes: Notes,
  { code, body }: ApiResponse,
): Omit<Passage, 'client' | 'pod' | 'role' | 'workload'> {
  const { request } = call;
  const info = infoOf(call);
  const { verb, resource, subresource, path, namespace } = accessOf(request, info);
  const kind = info.kind?.kind ?? '';
  const status = (code >= 400 && typeof body === 'object' ? body : { message: '' }) as Status;
  const written = writtenFields(request, kind);
  const key =
    notes.filter((n) => n.step === 'sent').find((n) => n.procedure !== 'charge')?.key ?? '';
  const given = (field: string) => written.find((f) => f.path === `metadata.${field}`)?.value;
  const webhooks = verdictsOf(notes, kind, status.message ?? '');
  const gates = course(notes, webhooks, request.method, code);
  const { username, groups } = userOf(request);
  return {
    verb,
    resource: path || [resource, subresource].filter(Boolean).join('/'),
    kind,
    namespace,
    name:
      info.name ||
      key.split('/').at(-1) ||
      (given('name') ?? given('generateName')?.concat('…') ?? ''),
    user: username,
    groups,
    proof: proofOf(request),
    ...gates,
    written,
    added: addedFields(notes, kind),
    webhooks,
    invalid: gates.refusedAt === 'valid' ? invalidFields(status, written) : [],
    quota: quotaUse(notes),
    key,
    code,
    reason: status.reason ?? '',
    message: status.message ?? '',
    ...refusalOf(notes, status.message ?? '', sentObject(request, kind), written),
  };
}

/** Returns the name of the workload of a request's object: of the stored one, or else of the one that was sent. */
function workloadIn(
  objects: StoredObjects,
  { request }: ApiCall,
  p: Pick<Passage, 'kind' | 'namespace' | 'name'>,
): string {
  const { kind, namespace, name } = p;
  const object = objects.get(`${kind}/${namespace}/${name}`) ?? sentObject(request, kind);
  const owners = object?.metadata?.ownerReferences;
  // A refused object may have anything in this field.
  const ownerReferences = Array.isArray(owners)
    ? owners.filter((o) => typeof o?.name === 'string')
    : [];
  const metadata = { ...object?.metadata, namespace, name, ownerReferences };
  return workloadName(objects, { kind, metadata });
}

/** Replays a request on a copy of the cluster; undefined if the API server does not answer it. */
export function passage(run: Run, question: RequestQuestion): Passage | undefined {
  const replay = RequestReplay.of(run, question);
  if (!replay) return undefined;
  const { env } = replay.cluster.apiServers.find((s) => s.id === replay.request.to)!.apiServer;
  const notes: RequestNote[] = [];
  const seen: { role: string; passage?: Passage } = { role: '' };
  replay.witness((note, call) => {
    notes.push(note);
    if (note.step === 'authorized') {
      const { reason } = decide(userOf(call.request), accessOf(call.request, infoOf(call)), env);
      seen.role = / of (\w+) "([^"]*)"/.exec(reason)?.slice(1).join(' ') ?? '';
    }
    if (note.step !== 'answered') return;
    const facts = passageOf(call, lastAttempt(notes), note.response);
    const workload = workloadIn(new StoredObjects(new EtcdSource(replay.cluster)), call, facts);
    seen.passage = {
      ...facts,
      client: replay.client,
      pod: replay.request.pod?.key.split('/')[1],
      role: seen.role,
      workload,
    };
  });
  while (!seen.passage && replay.step());
  return seen.passage;
}
