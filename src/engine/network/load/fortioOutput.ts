import type { LoadCall } from './LoadCall.ts';
import { rank } from './LoadCall.ts';
import type { LoadRequest } from './parseFortio.ts';

const VERSION = '1.69.5';

function seconds(us: number): string {
  return String(Number((us / 1e6).toPrecision(6)));
}

function codes(calls: readonly LoadCall[]): readonly string[] {
  const count = new Map<number, number>();
  for (const c of calls) count.set(c.status, (count.get(c.status) ?? 0) + 1);
  return [...count]
    .sort(([a], [b]) => a - b)
    .map(([code, n]) => {
      const share = ((100 * n) / calls.length).toFixed(1);
      return `Code ${String(code).padStart(3)} : ${n} (${share} %)`;
    });
}

/**
 * Formats the final output of `fortio load`, without the tables of its histograms.
 * Models: fortio.org/fortio periodic, fhttp/httprunner.go
 */
export function fortioOutput(
  r: LoadRequest,
  calls: readonly LoadCall[],
  sockets: number,
  tookUs: number,
): string {
  const us = calls.map((c) => c.us).sort((a, b) => a - b);
  const sum = us.reduce((n, x) => n + x, 0);
  const avg = us.length === 0 ? 0 : sum / us.length;
  const qps = (calls.length * 1e6) / Math.max(1, tookUs);
  const goal = r.qps === 0 ? 'max' : String(r.qps);
  const lines = [
    `Fortio ${VERSION} running at ${r.qps} queries per second, 2->2 procs, for ${r.calls ? `${r.calls} calls` : `${seconds(r.durationUs)}s`}: ${r.url}`,
    `Starting at ${goal} qps with ${r.connections} thread(s) [gomax 2] for ${r.calls ? `${r.calls} calls` : `${seconds(r.durationUs)}s`}`,
    `Ended after ${seconds(tookUs)}s : ${calls.length} calls. qps=${qps.toFixed(2)}`,
    `Aggregated Function Time : count ${calls.length} avg ${seconds(avg)} min ${seconds(us[0] ?? 0)} max ${seconds(us.at(-1) ?? 0)} sum ${seconds(sum)}`,
    ...[50, 75, 90, 99].map((p) => `# target ${p}% ${seconds(rank(us, p))}`),
    `Sockets used: ${sockets} (for perfect keepalive, would be ${r.connections})`,
    ...codes(calls),
    `All done ${calls.length} calls (plus 0 warmup) ${(avg / 1000).toFixed(3)} ms avg, ${qps.toFixed(1)} qps`,
  ];
  return `${lines.join('\n')}\n`;
}
