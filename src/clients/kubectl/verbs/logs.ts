import { kindOfObject } from '../../../engine/api/kinds.ts';
import type { KubeObject } from '../../../engine/api/meta/ObjectMeta.ts';
import type { Command, Invocation } from '../cli/Command.ts';
import { hasReason, KubectlError } from '../../../engine/kubectl/errors.ts';
import { apiPath } from '../../../engine/api/apiPath.ts';
import { listAt, textAt } from '../print/read.ts';
import { podSelector } from '../resources/podSelector.ts';
import { kindNamed, requireBuiltIn } from '../resources/resourceTypes.ts';
import { warnOfShadowed } from '../resources/shadowedNames.ts';
import { listObjects } from '../resources/targets.ts';
import { awaitPods } from './container/target.ts';

/** `kubectl logs`. Models: kubectl pkg/cmd/logs, pkg/polymorphichelpers logsforobject.go */
export const LOGS: Command = {
  flags: {
    'all-containers': { type: 'bool' },
    'all-pods': { type: 'bool' },
    container: { type: 'string', short: 'c' },
    follow: { type: 'bool', short: 'f' },
    'ignore-errors': { type: 'bool' },
    'limit-bytes': { type: 'int' },
    'max-log-requests': { type: 'int', initial: '5' },
    'pod-running-timeout': { type: 'duration', initial: '20s' },
    prefix: { type: 'bool' },
    previous: { type: 'bool', short: 'p' },
    selector: { type: 'string', short: 'l' },
    since: { type: 'duration', initial: '0s' },
    'since-time': { type: 'string' },
    tail: { type: 'int', initial: '-1' },
    timestamps: { type: 'bool' },
  },
  run,
};

const DEFAULT_CONTAINER = 'kubectl.kubernetes.io/default-container';
const FOLLOW_US = 1_000_000;

/** One container's log. */
interface Source {
  readonly pod: KubeObject;
  readonly container: string;
}

async function run(c: Invocation): Promise<void> {
  const container = c.flags.text('container') || (c.args[1] ?? '');
  checkWords(c);
  const pods = await podsOf(c);
  const all = c.flags.bool('all-containers');
  if (all && container !== '') {
    throw new KubectlError(
      `--all-containers=true should not be specified with container name ${container}`,
    );
  }
  const sources = pods.flatMap((pod) => sourcesOf(c, pod, container, all));
  const failed = (error: Error): void => {
    if (!c.flags.bool('ignore-errors') || c.env.signal.aborted) throw error;
    c.env.out(`error: ${error.message}\n`);
  };
  if (c.flags.bool('follow')) {
    const most = c.flags.int('max-log-requests');
    if (sources.length > most) {
      throw new KubectlError(
        `you are attempting to follow ${sources.length} log streams, but maximum allowed concurrency is ${most}, use --max-log-requests to increase the limit`,
      );
    }
    await Promise.all(sources.map((s) => followLog(c, s).catch(failed)));
    return;
  }
  const stamps = c.flags.bool('timestamps');
  for (const s of sources)
    await readLog(c, s, { whole: false, stamps }).then((text) => writeLog(c, s, text), failed);
}

function checkWords({ args, flags }: Invocation): void {
  const selects = flags.text('selector') !== '';
  const usage = "\nSee 'kubectl logs -h' for help and examples";
  if ((args.length === 0 && !selects) || args.length > 2) {
    throw new KubectlError(
      `expected 'logs [-f] [-p] (POD | TYPE/NAME) [-c CONTAINER]'.\nPOD or TYPE/NAME is a required argument for the logs command${usage}`,
    );
  }
  if (args.length === 1 && selects) {
    throw new KubectlError(`only a selector (-l) or a POD name is allowed${usage}`);
  }
  if (flags.has('since') && flags.has('since-time')) {
    throw new KubectlError('at most one of `sinceTime` or `sinceSeconds` may be specified');
  }
  if (flags.has('container') && args.length === 2) {
    throw new KubectlError('only one of -c or an inline [CONTAINER] arg is allowed');
  }
}

/** Returns the Pods whose logs are requested. */
async function podsOf(c: Invocation): Promise<readonly KubeObject[]> {
  const pod = kindOfObject('v1', 'Pod')!;
  const labelSelector = c.flags.text('selector');
  if (labelSelector !== '') {
    const found = await listObjects(c, pod, c.namespace, { labelSelector });
    if (found.length === 0) c.env.err(`No resources found in ${c.namespace} namespace.\n`);
    return found;
  }
  const [type = '', name] = c.args[0]!.split('/');
  const kind = name === undefined ? pod : kindNamed(type);
  if (name !== undefined) warnOfShadowed(c, [type]);
  const object = await read(c, kind, name ?? type);
  requireBuiltIn(kind);
  if (kind.kind === 'Pod') return [object];
  const own = podSelector(object);
  if (own === '') {
    const type = `*${kind.version}.${kind.kind}`;
    throw new KubectlError(
      `cannot get the logs from ${type}: selector for ${type} not implemented`,
    );
  }
  const found = [...(await awaitPods(c, own))];
  if (c.flags.bool('all-pods')) return found;
  found.sort(byReadiness);
  const first = found[0]!;
  if (found.length > 1) {
    c.env.err(`Found ${found.length} pods, using pod/${first.metadata?.name ?? ''}\n`);
  }
  return [first];
}

async function read(
  c: Invocation,
  kind: ReturnType<typeof kindNamed>,
  name: string,
): Promise<KubeObject> {
  try {
    return await c.client.get(kind, c.namespace, name);
  } catch (e) {
    if (!hasReason(e, 'NotFound')) throw e;
    throw new KubectlError(
      `error from server (NotFound): ${(e as Error).message} in namespace ${JSON.stringify(c.namespace)}`,
    );
  }
}

/** Sorts the most active Pod first. Models: client-go controller ByLogging */
function byReadiness(a: KubeObject, b: KubeObject): number {
  const rank = (p: KubeObject): string => {
    const assigned = textAt(p, 'spec.nodeName') === '' ? '1' : '0';
    const phase = { Running: '0', Pending: '2' }[textAt(p, 'status.phase')] ?? '1';
    const ready = listAt(p, 'status.conditions').find((x) => x['type'] === 'Ready');
    const since = textAt(ready, 'lastTransitionTime');
    return `${assigned}${phase}${ready?.['status'] === 'True' ? '0' : '1'}${since}`;
  };
  const [x, y] = [rank(a), rank(b)];
  return x < y ? -1 : x > y ? 1 : 0;
}

function sourcesOf(c: Invocation, pod: KubeObject, asked: string, all: boolean): readonly Source[] {
  const names = ['containers', 'initContainers', 'ephemeralContainers'].flatMap((f) =>
    listAt(pod, `spec.${f}`).map((x) => ({
      name: textAt(x, 'name'),
      init: f === 'initContainers',
    })),
  );
  const init = names.filter((n) => n.init);
  if (all) {
    const ordered = [...init, ...names.filter((n) => !n.init)];
    return ordered.map(({ name }) => ({ pod, container: name }));
  }
  const shown = names.map((n) => (n.init ? `${n.name} (init)` : n.name)).join(', ');
  const preset = pod.metadata?.annotations?.[DEFAULT_CONTAINER] ?? '';
  let container = asked || preset;
  if (container === '') {
    container = names[0]?.name ?? '';
    if (names.length > 1)
      c.env.err(`Defaulted container ${JSON.stringify(container)} out of: ${shown}\n`);
  }
  if (!names.some((n) => n.name === container)) {
    throw new KubectlError(
      `container ${container} is not valid for pod ${pod.metadata?.name ?? ''} out of: ${shown}`,
    );
  }
  return [{ pod, container }];
}

interface Reading {
  /** Ignores the options that limit a log to its tail. */
  readonly whole: boolean;
  readonly stamps: boolean;
}

async function readLog(c: Invocation, s: Source, { whole, stamps }: Reading): Promise<string> {
  const { name = '', namespace = '' } = s.pod.metadata ?? {};
  const { flags } = c;
  const seconds = Math.round(flags.duration('since') / 1_000_000);
  const tail = c.flags.has('tail') ? flags.int('tail') : flags.text('selector') === '' ? -1 : 10;
  const query = {
    container: s.container,
    ...(flags.bool('previous') ? { previous: 'true' } : {}),
    ...(tail >= 0 && !whole ? { tailLines: String(tail) } : {}),
    ...(seconds > 0 ? { sinceSeconds: String(seconds) } : {}),
    ...(flags.has('since-time') ? { sinceTime: flags.text('since-time') } : {}),
    ...(stamps ? { timestamps: 'true' } : {}),
    ...(flags.int('limit-bytes') > 0 ? { limitBytes: flags.text('limit-bytes') } : {}),
  };
  const path = apiPath(kindOfObject('v1', 'Pod')!, namespace, name, 'log');
  return String(await c.client.ask({ method: 'GET', path, query }));
}

function writeLog(c: Invocation, s: Source, text: string): void {
  if (!c.flags.bool('prefix') && !c.flags.bool('all-pods')) {
    c.env.out(text);
    return;
  }
  const prefix = `[pod/${s.pod.metadata?.name ?? ''}/${s.container}] `;
  const lines = text.split('\n');
  if (lines.at(-1) === '') lines.pop();
  c.env.out(lines.map((l) => `${prefix}${l}\n`).join(''));
}

/** The last line shown: its timestamp, and how many lines with that timestamp were shown. */
interface Place {
  readonly stamp: string;
  readonly count: number;
}

const stampOf = (line: string): string => line.slice(0, line.indexOf(' '));

/** Lines of a log with timestamps that come after a place. */
export function linesAfter(lines: readonly string[], { stamp, count }: Place): readonly string[] {
  let same = 0;
  return lines.filter((l) => {
    const own = stampOf(l);
    return own === stamp ? ++same > count : own > stamp;
  });
}

/**
 * Polls every virtual second and prints new lines until the Pod ends. New lines are identified by
 * timestamp, because old lines drop out of the log.
 */
async function followLog(c: Invocation, s: Source): Promise<void> {
  const { name = '', namespace = '' } = s.pod.metadata ?? {};
  const stamps = c.flags.bool('timestamps');
  let place: Place = { stamp: '', count: 0 };
  const show = async (whole: boolean): Promise<void> => {
    const lines = (await readLog(c, s, { whole, stamps: true })).match(/[^\n]+\n?/g) ?? [];
    const fresh = linesAfter(lines, place);
    const stamp = stampOf(lines.at(-1) ?? '');
    if (fresh.length === 0) return;
    const before = stamp === place.stamp ? place.count : 0;
    place = { stamp, count: before + fresh.filter((l) => stampOf(l) === stamp).length };
    const shown = stamps ? fresh : fresh.map((l) => l.slice(l.indexOf(' ') + 1));
    writeLog(c, s, shown.join(''));
  };
  await show(false);
  for (;;) {
    await c.client.transport.sleep(FOLLOW_US, c.env.signal);
    const pod = await c.client.get(kindOfObject('v1', 'Pod')!, namespace, name);
    await show(true);
    if (['Succeeded', 'Failed'].includes(textAt(pod, 'status.phase'))) return;
  }
}
