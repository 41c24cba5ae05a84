import type { SimTime } from '../../../engine/sim/time.ts';
import { SECOND } from '../../../engine/sim/time.ts';
import type { Env } from '../../../clients/kubectl/cli/Command.ts';
import { splitLine } from '../../../clients/kubectl/cli/splitLine.ts';
import { kubectl } from '../../../clients/kubectl/kubectl.ts';
import type { Comparison, GoldenKind, GoldenResult } from './GoldenKind.ts';
import { SimulatedServer, timeOf } from './SimulatedServer.ts';
import { momentsOf } from './momentsOf.ts';
import type { Difference } from './TemplateMatcher.ts';
import type { RecordedCommand, Said, Topic } from './Topic.ts';
import { CONTEXT, TIMEOUT, userOf } from './Topic.ts';
import { worldOf } from './worldOf.ts';

async function say(server: SimulatedServer, t: Topic, c: RecordedCommand): Promise<Said> {
  let stdout = '';
  let stderr = '';
  const stop = new AbortController();
  const env: Env = {
    transport: server,
    out: (s) => void (stdout += s),
    err: (s) => void (stderr += s),
    stdin: c.stdin ?? '',
    signal: stop.signal,
    config: { ...CONTEXT, namespace: t.namespace },
  };
  server.user = userOf(c.user ?? 'admin');
  const words = splitLine(c.command).slice(1);
  const limit = new AbortController();
  const watchdog = server.sleep((c.took + 60) * SECOND, limit.signal).then(() => stop.abort());
  const code = await kubectl(words, env);
  limit.abort();
  await watchdog;
  return { stdout, stderr, exitCode: code === 130 ? TIMEOUT : code };
}

/** The recorded API server reaches its nodes through a proxy with its own error text. */
const UNREACHED = /proxy error from \S+ while dialing (\S+), code 502: 502 Bad Gateway/;

/** Normalises `diff`'s variable output: temporary directories, times, uids of dry-run objects. */
function shape(c: RecordedCommand, text: string): string {
  if (!c.command.startsWith('kubectl diff')) {
    return text.replace(UNREACHED, 'dial tcp $1: connect: no route to host');
  }
  return text
    .replace(/\/tmp\/(LIVE|MERGED)-\d+/g, '/tmp/$1')
    .replace(/\t\d{4}-\d\d-\d\d \S+ \S+$/gm, '\tTIME')
    .replace(/^(\+ {2}creationTimestamp: |\+ {2}uid: ).*$/gm, '$1NEW');
}

/** The first line that differs, or the exit code. */
export function difference(c: RecordedCommand, said: Said): Difference | undefined {
  for (const stream of ['stdout', 'stderr'] as const) {
    const expected = shape(c, c[stream]).split('\n');
    const got = shape(c, said[stream]).split('\n');
    if (expected.join('\n') === got.join('\n')) continue;
    const line = expected.findIndex((l, i) => l !== got[i]);
    const at = line < 0 ? expected.length : line;
    return { path: `${stream} line ${at + 1}`, expected: expected[at], got: got[at] };
  }
  if (c.exitCode === said.exitCode) return undefined;
  return { path: 'exit code', expected: c.exitCode, got: said.exitCode };
}

/** Read-only verbs, which may be repeated. */
const READING =
  /^kubectl (get|describe|events|top|logs|explain|api-|version|cluster-info|config|rollout (status|history)|auth)/;

/** A reading command was answered at some moment of its run, or a little later. */
const RUN_US = SECOND / 2;

/** Repeats a command until its output matches, since ages grew while the recorded one ran. */
async function compared(
  server: SimulatedServer,
  t: Topic,
  c: RecordedCommand,
  at: SimTime,
): Promise<Difference | undefined> {
  server.moveTo(at);
  if (!READING.test(c.command)) return difference(c, await say(server, t, c));
  const before = server.save();
  let first: Difference | undefined;
  for (const moment of momentsOf(t.state, at, at + Math.max(c.took * SECOND, RUN_US))) {
    server.load(before);
    server.moveTo(moment);
    const d = difference(c, await say(server, t, c));
    if (!d) return undefined;
    first ??= d;
  }
  server.load(before);
  return first;
}

async function runCase(
  _name: string,
  json: unknown,
  read: (name: string) => unknown = () => undefined,
  names: readonly string[] = [],
): Promise<GoldenResult> {
  const t = json as Topic;
  const at = timeOf(t.stateAt);
  const server = new SimulatedServer(
    worldOf(
      t,
      names.map((n) => read(n) as Topic),
    ),
    at,
  );
  const commands: Comparison[] = [];
  for (const [i, c] of t.commands.entries()) {
    const d = await compared(server, t, c, at + Math.round(c.secondsAfterState * SECOND));
    commands.push(
      d ? { equal: false, ...d, path: `command ${i} (${c.command}) ${d.path}` } : { equal: true },
    );
  }
  return { ...(commands.find((c) => !c.equal) ?? { equal: true }), commands };
}

/** Commands of a real kubectl, run against the recorded objects on a simulated API server. */
export const KUBECTL_GOLDEN: GoldenKind = {
  kind: 'kubectl',
  isCase: (name) => name !== 'INDEX',
  areaOf: (name) => name.replace(/-.*$/, ''),
  runCase,
};
