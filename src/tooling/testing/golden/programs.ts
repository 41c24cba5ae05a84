import { stopSignalOf } from '../../../engine/runtime/stop/stopSignal.ts';
import { StopLab } from '../StopLab.ts';
import { difference } from './difference.ts';
import type { Comparison, GoldenKind } from './GoldenKind.ts';
import { replayPodinfo } from './programsPodinfo.ts';
import { podFor } from './programsPod.ts';

const FIELDS = ['signal', 'ends', 'exitCode', 'inFlight', 'idle', 'new', 'newAfterExit'] as const;

type Observed = Partial<Record<(typeof FIELDS)[number], string | number>>;

/** How a real program stopped. The recording explains its fields. */
interface Recorded extends Observed {
  readonly name: string;
  readonly command: string;
  readonly signal: string;
}

/** Observations that are not compared. */
const LEFT_OUT = [
  { field: 'idle', value: 'not-kept', reason: 'every simulated server supports keep-alive' },
  { field: 'inFlight', value: 'closed', reason: "Redis's BLPOP is not simulated" },
];

const TOOLS = 'nicolaka/netshoot:v0.14';

/** Holds the request of second 3 until second 17. The signal comes at second 6. */
const HOLD = { 'fake/http.main': '200 for=2s; 200 for=3s delay=14s; 200' };

/** Returns a container that makes the recorder's requests. Its hook keeps the network after SIGKILL. */
function observer(port: number, isRedis: boolean): object {
  const request = isRedis ? 'PING\\r\\n' : 'GET / HTTP/1.1\\r\\nHost: localhost\\r\\n\\r\\n';
  const script = `
    get() { sleep $2; curl -sf -m $3 -o /dev/null 127.0.0.1:${port}; echo "$1=$?"; }
    get inFlight 3 120 & get new 12 4 & get newAfterExit 37 4 &
    (printf '${request}'; sleep 12; printf '${request}'; sleep 60) | { nc 127.0.0.1 ${port} > /tmp/idle; echo hung up >> /tmp/idle; } &
    sleep 11; grep -q 'hung up' /tmp/idle && echo isClosed=1
    sleep 3; echo "responses=$(grep -cE 'HTTP/1.. 200|PONG' /tmp/idle)"; sleep 60`;
  const lifecycle = { preStop: { exec: { command: ['sleep', '60'] } } };
  return { name: 'observer', image: TOOLS, command: ['sh', '-c', script], lifecycle };
}

function observe(lab: StopLab, { command, signal }: Recorded): Observed {
  const isRedis = command.startsWith('redis');
  const others = [observer(/nginx|apache2/.test(command) ? 80 : 8080, isRedis)];
  const pod = lab.start({ ...podFor(command, signal), others, annotations: isRedis ? {} : HOLD });
  const spec = lab.runtime.state.specs.get(lab.container(pod)!.id)!;
  const runsAfter = (seconds: number): boolean => {
    lab.wait(seconds);
    return lab.container(pod)!.state === 'running';
  };
  if (!runsAfter(6)) return { signal: `none, because it failed: ${lab.log(pod)}` };
  lab.delete(pod);
  const [atRelease, atDeadline] = [10, 19.9, 1.8].map(runsAfter);
  const lines = lab.log(pod, 'observer').matchAll(/(\w+)=(\d+)/g);
  const seen = Object.fromEntries([...lines].map((m) => [m[1]!, Number(m[2])]));
  const { responses, isClosed } = seen;
  return {
    ...seen,
    signal: `SIG${stopSignalOf(spec)}`,
    ends: atDeadline ? 'killed' : atRelease ? 'after-request' : 'at-once',
    exitCode: lab.container(pod)!.exitCode,
    idle: responses === 2 ? 'served' : responses === 1 && isClosed ? 'closed' : 'unanswered',
  };
}

const omissions = new Set<string>();

function compare(recorded: Recorded, got: Observed): Comparison {
  for (const field of FIELDS.filter((name) => name in recorded)) {
    const path = `${recorded.name} ${field}`;
    const omitted = LEFT_OUT.find((o) => o.field === field && o.value === recorded[field]);
    if (omitted) omissions.add(`left out: ${path}, because ${omitted.reason}`);
    const found = !omitted && difference(recorded[field], got[field], path);
    if (found) return found;
  }
  return { equal: true };
}

function replayShutdown(json: unknown): readonly Comparison[] {
  const lab = new StopLab();
  // With its image on the node, each observer starts right after its program.
  lab.start({ image: TOOLS, command: ['sleep', '1d'] });
  const { cases } = json as { readonly cases: readonly Recorded[] };
  return cases.map((recorded) => compare(recorded, observe(lab, recorded)));
}

/** What real programs did at their stop signal, and what podinfo responded. */
export const PROGRAMS_GOLDEN: GoldenKind = {
  kind: 'programs',
  areaOf: (name) => name,
  runCase(name, json) {
    const commands = name === 'podinfo' ? replayPodinfo(json) : replayShutdown(json);
    return { ...(commands.find((c) => !c.equal) ?? { equal: true }), commands };
  },
  summary: () => [...omissions].join('\n  '),
};
