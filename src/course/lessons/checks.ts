import { servesServices } from '../../engine/api/Dataplane.ts';
import type { TrafficFrom } from '../../engine/api/ClusterCommand.ts';
import { scaledValue } from '../../engine/api/helpers/percent.ts';
import { canonicalQuantity, compareQuantities } from '../../engine/api/quantity.ts';
import { goPattern } from '../../engine/go/regexp.ts';
import type { ForkHandle } from '../../clients/kubectl/client/forkTransport.ts';
import { forkTransport, runFork } from '../../clients/kubectl/client/forkTransport.ts';
import { JsonPath } from '../../engine/go/jsonpath/jsonPath.ts';
import { kindNamed } from '../../clients/kubectl/resources/resourceTypes.ts';
import type { ObjectAddress } from '../../protocol/objectAddress.ts';
import { objectAddress } from '../../protocol/objectAddress.ts';
import type { SendOrder } from '../../protocol/orders.ts';
import type { Answers } from '../../protocol/questions.ts';
import type { ShellFiles } from '../../clients/terminal/HomeFiles.ts';
import { evaluateExpression } from './expression.ts';
import type { Finding } from './findings.ts';
import {
  commandFinding,
  errorFinding,
  excerpt,
  requestFinding,
  unreadyFinding,
} from './findings.ts';
import { isReady } from './isReady.ts';
import type { Check, Lesson } from './Lesson.ts';
import { readLoad } from './load.ts';
import { requestObject } from './requestObject.ts';
import type { Outcome } from './runCommand.ts';
import { runCommand } from './runCommand.ts';
import { readSent } from './sent.ts';
import type { Variables } from './variables.ts';
import { fill, variablesIn } from './variables.ts';
import { TimeLimitError, withTimeLimit } from './withTimeLimit.ts';

/** The state of the cluster at one moment. */
export type Inventory = Answers['inventory'];

/** What a check reads from. */
export interface CheckContext {
  readonly order: SendOrder;
  readonly scene: Inventory;
  readonly files?: ShellFiles;
  readonly vars: Variables;
  /** How many of the scene's commands came before the task. */
  readonly commandsBefore: number;
  readonly signal: AbortSignal;
  /** For `same`: the check's value when the task began. */
  readonly before?: string | undefined;
  /** Real seconds after which the check is ended, if not the usual limit. */
  readonly seconds?: number | undefined;
}

/** The result of a check. `value` is undefined when it could not be read; `error` then has the reason. */
export interface CheckResult {
  readonly passed: boolean;
  readonly value?: string;
  readonly error?: string;
  /** Why it does not pass. */
  readonly finding?: Finding;
  /** The check's own `found` text fits: the finding is about the value, not about a missing source. */
  readonly isOwn?: true;
  /** It was ended at the time limit. */
  readonly endless?: true;
}

type Source = Outcome & {
  readonly object?: object | undefined;
  readonly items?: Inventory['objects'];
  readonly finding?: Finding;
  /** There is nothing to judge, so the check does not pass even with `fails`. */
  readonly isUnread?: true;
};

/** Returns the kinds of all objects that the checks of a lesson read or call. */
export function kindsOf({ start, tasks }: Lesson): readonly string[] {
  const checks = tasks.flatMap((t) => [
    ...t.check,
    ...Object.values(t.let),
    ...t.warnings.map((w) => w.when),
    t.question?.observe,
  ]);
  checks.push(...(start.check ?? []));
  const called = checks.some((c) => c?.from) ? ['Pod', 'Service'] : [];
  return [...new Set([...kindsRead(checks), ...called])];
}

/** Returns the kinds of the objects that some checks read. */
export function kindsRead(checks: readonly (Check | undefined)[]): readonly string[] {
  const targets = checks.flatMap((c) => c?.get ?? c?.ready ?? c?.inFiles ?? []);
  return [...new Set(targets.map((t) => kindNamed(t.split('/')[0]!).kind))];
}

/** Returns whether a check runs on a copy of the cluster. Its result can change with time alone. */
export function needsCopy({ run, request }: Check): boolean {
  return (run ?? request) !== undefined;
}

/** Returns the keys of the objects in Namespaces that some checks name, unless that would give an answer away. */
export function keysNamed(checks: readonly Check[], vars: CheckContext['vars']): string[] {
  return checks.flatMap(({ get, ready, namespace = 'default', spoiler }) => {
    const [type = '', name] = fill(get ?? ready ?? '', vars).split('/');
    const kind = name && !spoiler ? kindNamed(type) : undefined;
    return kind?.namespaced ? `${kind.kind}/${namespace}/${name}` : [];
  });
}

function readObjects(target: string, check: Check, { scene, vars }: CheckContext): Source {
  const [type = '', name] = fill(target, vars).split('/');
  const { kind, namespaced } = kindNamed(type);
  const { namespace = 'default', labels = {} } = check;
  const items = scene.objects.filter(
    ({ kind: own, metadata: m }) =>
      own === kind &&
      (!namespaced || m?.namespace === namespace) &&
      (name === undefined || m?.name === name) &&
      Object.entries(labels).every(([key, value]) => m?.labels?.[key] === value),
  );
  return {
    ok: items.length > 0 && (!check.ready || items.every(isReady)),
    output: items.map((o) => o.metadata?.name).join(' '),
    object: name === undefined ? { items } : items[0],
    items,
  };
}

/** Runs something on a copy of the cluster, so that a check leaves no trace in the cluster itself. */
async function onFork(
  name: string,
  { order, signal, seconds }: CheckContext,
  run: (fork: ForkHandle, signal: AbortSignal) => Promise<Outcome>,
): Promise<Outcome> {
  const fork = await order({ ask: 'fork', purpose: 'check' });
  try {
    return await withTimeLimit(
      name,
      signal,
      (limited) => run({ ...fork, order }, limited),
      seconds,
    );
  } finally {
    await order({ ask: 'endFork', fork: fork.fork });
  }
}

/** A copy of the cluster has only its API, so a check reads the machines of the cluster itself. */
function readOnly(order: SendOrder): SendOrder {
  return (o) =>
    o.ask === 'command' ? Promise.reject(new Error('a check cannot change a machine')) : order(o);
}

/** Reports a failure in curl's words, like any other request. */
function sendForwarded(
  address: ObjectAddress,
  host: string | undefined,
  context: CheckContext,
): Promise<Outcome> {
  return onFork(address.host, context, async (fork, signal) => {
    const reach = { transport: forkTransport(fork, signal), order: readOnly(context.order) };
    const request = { method: 'GET', headers: { ...(host && { Host: host }) } };
    const response = await requestObject(address, request, reach, signal);
    if (typeof response === 'string') {
      const isRefused = response.endsWith('connection refused');
      return { ok: false, output: isRefused ? 'curl: (7) Connection refused' : response };
    }
    const { status, body } = response;
    return status < 400
      ? { ok: true, output: body.trim() }
      : { ok: false, output: `curl: (22) The requested URL returned error: ${status}` };
  });
}

function sendRequest(
  url: string,
  { from: pod, host }: Check,
  context: CheckContext,
): Promise<Outcome> {
  const object = !pod && objectAddress(url);
  if (object) return sendForwarded(object, host, context);
  const name = fill(pod ?? '', context.vars);
  const from: TrafficFrom = pod
    ? { at: 'pod', name: name.includes('/') ? name : `default/${name}` }
    : { at: 'outside' };
  // One second: a retransmission would test a later state of the cluster.
  const command = ['curl', '-sSf', '-m', '1', ...(host ? ['-H', `Host: ${host}`] : []), url];
  return onFork(url, context, async (fork, signal) => {
    const request = { do: 'traffic', from, command } as const;
    const first = await fork.order({ ask: 'forkRequest', fork: fork.fork, request });
    const goal = { ticket: first.ticket, until: fork.now + 2e6 };
    const { traffic } = first.traffic ? first : await runFork(fork, goal, signal);
    if (!traffic) throw new Error('the request did not end');
    return { ok: traffic.exit === 0, output: (traffic.stdout + traffic.stderr).trim() };
  });
}

/** Only writing lessons need the code that compares manifests. */
export const loadInFiles = () => import('./inFiles.ts');

async function readInFiles(targets: readonly string[], context: CheckContext): Promise<Source> {
  const { filesFinding } = await loadInFiles();
  const needed = targets.flatMap((target) => readObjects(target, {}, context).items!);
  const finding = await filesFinding(needed, context.files, context.order);
  return { ok: !finding, output: '', ...(finding && { finding }) };
}

async function readSource(check: Check, context: CheckContext): Promise<Source> {
  const { get = check.ready, run, request, load, sent } = check;
  const { vars, scene } = context;
  if (get) return readObjects(get, check, context);
  if (check.inFiles) return readInFiles(check.inFiles, context);
  if (load) return readLoad(fill(load, vars), scene);
  if (request) return sendRequest(fill(request, vars), check, context);
  if (run)
    return onFork(run, context, async (fork, signal) => {
      const { isCut, ...outcome } = await runCommand(
        fill(run, vars),
        {
          transport: forkTransport(fork, signal),
          order: readOnly(context.order),
          files: context.files,
        },
        signal,
      );
      if (isCut) throw new Error(`printed more than a million characters: ${run}`);
      return outcome;
    });
  if (sent === undefined) return { ok: true, output: '' };
  return readSent(check, scene.commands.slice(context.commandsBefore));
}

function comparesIdentity({ same, get, ready, jsonpath, cel }: Check): boolean {
  return same !== undefined && (get ?? ready) !== undefined && (jsonpath ?? cel) === undefined;
}

function valueOf(check: Check, source: Source, { scene, vars }: CheckContext): string {
  const { object, items, ok, output } = source;
  if (check.jsonpath) return new JsonPath(check.jsonpath).text(object ?? {});
  if (comparesIdentity(check))
    return items!.flatMap(({ metadata: m }) => (m?.deletionTimestamp ? [] : m?.uid)).join(' ');
  if (!check.cel) return output;
  const leading = scene.components.filter((c) => c.state === 'leader');
  const leaders = Object.fromEntries(leading.map((c) => [c.binary, c.machine]));
  const proxies = scene.components.filter((c) => servesServices(c.binary) && c.state !== 'down');
  const proxyModes = [...new Set(proxies.map((c) => c.detail))];
  return evaluateExpression(check.cel, {
    object,
    items,
    ok,
    output,
    vars,
    leaders,
    off: scene.off,
    proxyModes,
  });
}

function hasComparison({ equals, contains, matches, atLeast, atMost, same }: Check): boolean {
  return (equals ?? contains ?? matches ?? atLeast ?? atMost ?? same) !== undefined;
}

function isWithin(value: string, { atLeast, atMost }: Check): boolean {
  if ((atLeast ?? atMost) === undefined) return true;
  return (
    canonicalQuantity(value) !== undefined &&
    compareQuantities(value, atLeast ?? value) >= 0 &&
    compareQuantities(value, atMost ?? value) <= 0
  );
}

function fits(check: Check, value: string, { vars, before }: CheckContext): boolean {
  const { equals, contains, matches, same, cel } = check;
  if (!hasComparison(check)) return cel ? value === 'true' : !check.jsonpath || value !== '';
  return (
    (equals === undefined || value === fill(equals, vars)) &&
    (contains === undefined || value.includes(fill(contains, vars))) &&
    (matches === undefined || goPattern(matches).test(value)) &&
    (same === undefined || same === (value === before)) &&
    isWithin(value, check)
  );
}

/** Describes a source that has failed, or that has succeeded although it should fail. */
function sourceFinding(check: Check, source: Source, { scene, vars }: CheckContext): Finding {
  const { ok, items, finding } = source;
  if (finding) return finding;
  const used = variablesIn(check.get ?? check.ready ?? check.run ?? check.request ?? '');
  if (used.some((name) => !Object.hasOwn(vars, name))) return { code: 'later' };
  if (items) {
    const [resource = '', name] = fill(check.get ?? check.ready ?? '', vars).split('/');
    if (items.length === 0)
      return name ? { code: 'missing', values: { name } } : { code: 'none', values: { resource } };
    const isLeaving = items.every((o) => o.metadata?.deletionTimestamp);
    if (ok)
      return {
        code: isLeaving ? 'terminating' : 'present',
        values: { name: excerpt(source.output) },
      };
    return unreadyFinding(items, scene.now);
  }
  if (check.request) return ok ? { code: 'answers' } : requestFinding(source.output);
  if (check.run) return ok ? { code: 'succeeded' } : commandFinding(source.output);
  if (check.inFiles) return { code: 'false' };
  return { code: ok ? 'sent' : 'unsent' };
}

function valueFinding(check: Check, value: string, { output }: Source): Finding {
  if (check.same === false) return { code: 'unchanged' };
  if (comparesIdentity(check))
    return { code: value === '' ? 'terminating' : 'replaced', values: { name: excerpt(output) } };
  if (check.cel && value === 'false') return { code: 'false' };
  return value === '' ? { code: 'unset' } : { code: 'value', values: { value: excerpt(value) } };
}

function judge(check: Check, source: Source, context: CheckContext): CheckResult {
  const { percent, cel, ready, fails = false } = check;
  const read = valueOf(check, source, context);
  const isShare = percent && read.endsWith('%');
  const value = isShare ? String(scaledValue(read, percent.of, percent.round === 'up')) : read;
  const isSourceRight = source.ok !== fails;
  // An expression decides by itself (it can read `ok`), but `ready` is always required.
  const passed = (isSourceRight || (!!cel && !ready)) && fits(check, value, context);
  if (passed) return { passed, value };
  // The check's own text would say that nothing was sent.
  if (check.response && source.finding && !fails) return { passed, value, finding: source.finding };
  if (isSourceRight)
    return { passed, value, finding: valueFinding(check, value, source), isOwn: true };
  // Without a comparison, the outcome of the source is all that the check is about.
  const isOwn = fails || !(source.items ?? hasComparison(check));
  return { passed, value, finding: sourceFinding(check, source, context), ...(isOwn && { isOwn }) };
}

/** Evaluates a check. One that cannot be read does not pass, even with `fails`. Never rejects. */
export async function evaluate(check: Check, context: CheckContext): Promise<CheckResult> {
  let source: Source | undefined;
  try {
    source = await readSource(check, context);
    if (source.isUnread) return { passed: false, finding: sourceFinding(check, source, context) };
    return judge(check, source, context);
  } catch (thrown) {
    const error = (thrown as Error).message;
    const finding =
      source?.ok === false ? sourceFinding(check, source, context) : errorFinding(error);
    return {
      passed: false,
      error,
      finding,
      ...(thrown instanceof TimeLimitError && { endless: true }),
    };
  }
}
