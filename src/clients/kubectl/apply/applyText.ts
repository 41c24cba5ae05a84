import type { KubeObject } from '../../../engine/api/meta/ObjectMeta.ts';
import { fieldPathSteps } from '../../../protocol/fieldPathSteps.ts';
import { Client } from '../client/Client.ts';
import { errorText, StatusError, UnknownTypeError } from '../../../engine/kubectl/errors.ts';
import { patient, webhooksAfterWorkloads } from '../client/patience.ts';
import type { Transport } from '../client/Transport.ts';
import type {
  Info,
  ManifestObjects,
  NamespaceRule,
  Unusable,
} from '../../../engine/kubectl/manifest/readObjects.ts';
import { manifestObjects } from '../manifest/manifestObjects.ts';
import type { ManifestDocument } from '../../../engine/kubectl/manifest/readManifest.ts';
import { readManifest } from '../../../engine/kubectl/manifest/readManifest.ts';
import type { Position } from '../manifest/positionOf.ts';
import { positionOf } from '../manifest/positionOf.ts';
import { learnKinds } from '../resources/customKinds.ts';
import {
  APPLY_DEFAULTS,
  infoKey,
  resultLine,
} from '../../../engine/kubectl/apply/applyRequests.ts';
import { applyObject } from './applyObject.ts';
import { refusedFields } from './refusedFields.ts';
import type { RejectedObject } from './RejectedObject.ts';
import { rejectedIn, rejectedObject } from './RejectedObject.ts';

/** With this annotation a template names the add-on without which its kinds do not exist. */
const ENABLE_ADDON = 'kubarium/enable-addon';

/** An error and its position in the text. */
export interface Problem extends Position {
  readonly message: string;
}

/** The result of applying one object of the text. */
export interface AppliedObject {
  /** `Pod/default/ubuntu`; '' when the document names no object. */
  readonly key: string;
  readonly verb: 'created' | 'configured' | 'unchanged' | 'failed';
  /** HTTP code of the refusal; 0 when kubectl refused, 200 or 201 else. */
  readonly code: number;
  /** As kubectl prints it, without its last line end. */
  readonly message: string;
  /** Where the object begins, 1-based. */
  readonly line: number;
  readonly problems: readonly Problem[];
  readonly warnings: readonly string[];
  /** What the failure has kept out of the cluster, including the documents that kubectl no longer reads. */
  readonly rejected?: readonly RejectedObject[];
  /** The object before and after. */
  readonly before?: KubeObject;
  readonly after?: KubeObject;
}

/** Options for applying from the page. */
export interface ApplyTextOptions {
  readonly namespace: string;
  /** Uses a server-side dry run, which changes nothing. */
  readonly dryRun?: boolean;
  /** The key of the one object to apply. The rest of the text is left out, with its mistakes. */
  readonly only?: string | undefined;
  /** Carries the requests that enable an add-on, in place of the text's own transport. */
  readonly addonTransport?: Transport;
  readonly signal?: AbortSignal;
  /** Called with each result as it comes. */
  readonly onResult?: (r: AppliedObject) => void;
  /** Called with the name of a webhook for which the next result waits. */
  readonly onWait?: (webhook: string) => void;
}

/**
 * Runs `kubectl apply -f -` on a text, object by object, and reports each error at its line. Throws
 * only on cancellation.
 */
export async function applyText(
  text: string,
  transport: Transport,
  o: ApplyTextOptions,
): Promise<readonly AppliedObject[]> {
  const rule = { namespace: o.namespace, enforce: false };
  if (!o.dryRun && text.includes(ENABLE_ADDON))
    await enableAddons(text, o.addonTransport ?? transport, o.signal);
  const { infos, unusable } = await objectsOf(text, transport, rule, o.signal);
  const results: AppliedObject[] = [];
  const push = (r: AppliedObject): void => {
    results.push(r);
    if (!o.dryRun) transport.skipped?.add(r.rejected ?? []);
    o.onResult?.(r);
  };
  if (o.only === undefined) for (const u of unusable) push(unusableResult(u, text, o.namespace));
  const chosen = infos.filter((info) => o.only === undefined || infoKey(info) === o.only);
  const waiting = patient(transport, o.signal, o.onWait);
  for (const info of webhooksAfterWorkloads(chosen)) push(await applyInfo(info, waiting, o));
  return results.sort((a, b) => a.line - b.line);
}

async function enableAddons(text: string, transport: Transport, signal?: AbortSignal) {
  const { ADDON_NAMES, Addons } = await import('../addons/addons.ts');
  const named = readManifest(text).map(
    ({ value }) => (value as KubeObject | undefined)?.metadata?.annotations?.[ENABLE_ADDON],
  );
  const addons = new Addons(transport, signal);
  try {
    for (const name of ADDON_NAMES)
      if (named.includes(name) && !(await addons.isEnabled(name))) await addons.enable(name);
  } catch {
    // The objects that need the add-on then fail at their own lines.
    signal?.throwIfAborted();
  }
}

/** Returns the text's objects. Refreshes discovery and retries once if a type is unknown. */
async function objectsOf(
  text: string,
  transport: Transport,
  rule: NamespaceRule,
  signal = new AbortController().signal,
): Promise<ManifestObjects> {
  const read = manifestObjects(text, 'STDIN', rule);
  if (!read.unusable.some((u) => u.error instanceof UnknownTypeError)) return read;
  await learnKinds(new Client(transport, () => undefined, signal));
  return manifestObjects(text, 'STDIN', rule);
}

async function applyInfo(
  info: Info,
  transport: Transport,
  o: ApplyTextOptions,
): Promise<AppliedObject> {
  const warnings: string[] = [];
  const warn = (m: string): void => void warnings.push(m);
  const signal = o.signal ?? new AbortController().signal;
  const client = new Client(transport, warn, signal);
  const dryRun = o.dryRun === true ? 'server' : 'none';
  const sleep = (us: number): Promise<void> => transport.sleep(us, signal);
  const base = { key: infoKey(info), line: lineOfInfo(info), warnings };
  try {
    const options = { ...APPLY_DEFAULTS, dryRun } as const;
    const { verb, object, before } = await applyObject(client, info, options, { warn, sleep });
    return {
      ...base,
      verb: verb as AppliedObject['verb'],
      code: verb === 'created' ? 201 : 200,
      message: resultLine(info, verb, dryRun),
      problems: [],
      ...(before ? { before } : {}),
      after: object,
    };
  } catch (e) {
    signal.throwIfAborted();
    const message = errorText(e).trimEnd();
    const code = e instanceof StatusError ? (e.status.code ?? 0) : 0;
    // The name of a namespace that does not exist may be the mistake.
    const rejected = [
      { ...rejectedObject(info.object, ''), ...(code === 404 && { namespace: '' }) },
    ];
    return {
      ...base,
      verb: 'failed',
      code,
      message,
      rejected,
      problems: problemsOf(info, e, message),
    };
  }
}

function unusableResult(u: Unusable, text: string, namespace: string): AppliedObject {
  const message = errorText(u.error).trimEnd();
  const { mistake } = u.doc;
  const position = mistake
    ? { line: mistake.line, column: mistake.column, endColumn: mistake.column + 1 }
    : positionOf(u.doc, u.field ?? 'kind');
  const problems = [{ ...position, message }];
  const unsent = u.fatal
    ? readManifest(text).filter(({ startLine }) => startLine >= u.doc.startLine)
    : [u.doc];
  const rejected = unsent.flatMap((doc) => rejectedIn(doc, namespace));
  return {
    key: '',
    verb: 'failed',
    code: 0,
    message,
    line: u.doc.line,
    problems,
    warnings: [],
    rejected,
  };
}

function lineOfInfo(info: Info): number {
  if (info.prefix === '') return info.doc!.line;
  return positionOf(info.doc!, info.prefix.slice(0, -1)).line;
}

/** Returns one problem for every field that the refusal names; else one for the whole object. */
function problemsOf(info: Info, e: unknown, message: string): readonly Problem[] {
  const doc: ManifestDocument = info.doc!;
  const fields = e instanceof StatusError ? refusedFields(e.status, info.object['kind']) : [];
  if (fields.length === 0) {
    const namespace = `${info.prefix}metadata.namespace`;
    const isMisplaced =
      message.endsWith(`namespaces "${info.namespace}" not found`) &&
      doc.tree?.hasIn(fieldPathSteps(namespace));
    return [
      { ...positionOf(doc, isMisplaced ? namespace : `${info.prefix}metadata.name`), message },
    ];
  }
  return fields.map((f) => ({
    ...positionOf(doc, `${info.prefix}${f.path}`, f.wrong),
    message: f.message,
  }));
}
