import { durationText } from '../../../engine/go/duration.ts';
import { printable } from '../../../protocol/printable.ts';
import type { Report, WorkloadReport } from './checkManifests.ts';
import type { PlacedProblem } from './placeProblems.ts';
import { skippedLines } from './readManifests.ts';

/** Pods and warnings that are printed for one workload; `-o json` has all. */
const DETAILS_MAX = 5;

function shortened(lines: readonly string[]): readonly string[] {
  if (lines.length <= DETAILS_MAX) return lines;
  return [...lines.slice(0, DETAILS_MAX), `and ${lines.length - DETAILS_MAX} more`];
}

function workloadLines(w: WorkloadReport, width: number): readonly string[] {
  const passed = w.hasProblem ? 'WARN' : 'ok  ';
  const head = `${w.available ? passed : 'FAIL'}  ${w.key.padEnd(width)}  ${w.status}`;
  const assumed = w.isAssumed ? 'code did not run' : w.isProbeAssumed && 'a probe passes';
  if (w.available) return [assumed ? `${head} (assumed: ${assumed})` : head];
  const pods = w.pods
    .toSorted((a, b) => parseInt(a.ready) - parseInt(b.ready))
    .map((p) => `pod/${p.name}  ${p.ready}  ${p.status}  restarts: ${p.restarts}`);
  return [
    head,
    ...[
      ...shortened(pods),
      ...shortened(w.warnings),
      ...(w.log ?? []).map((line) => `log: ${line}`),
      ...waitLines(w),
    ].map((line) => `        ${line}`),
  ];
}

function problemLine({
  id,
  object,
  sentence,
  file,
  line,
  addon,
  symptom,
  related,
}: PlacedProblem): string {
  const place = file === null ? '' : `${file}:${line}: `;
  const other =
    id === 'ingress-no-controller'
      ? 'add its IngressClass and its controller to the files'
      : undefined;
  const advice = addon ? `run with --addons ${addon}` : other;
  const hint = advice ? `\n        If your cluster has one, ${advice}.` : '';
  const also = related ? `\n        Also check: ${related.join(', ')}` : '';
  const reveals = symptom ? `\n        On a real cluster: ${symptom}` : '';
  return `${place}${object}: ${sentence} [${id}]${hint}${also}${reveals}`;
}

/** Says why a workload is not available, and what more time does. */
function waitLines({ waitsFor, later }: WorkloadReport): readonly string[] {
  const time = `${(later?.seconds ?? 0) / 60}m`;
  return [
    ...(waitsFor ? [`Not yet: ${waitsFor}.`] : []),
    ...(later
      ? [
          later.available
            ? `It is available with --for ${time}.`
            : `It is not available after ${time} either.`,
        ]
      : []),
  ];
}

/** Formats a report for people. Mistakes begin with `FILE:LINE:`, which editors and CI link. */
export function reportText(report: Report): string {
  const { objects, workloads, problems, notCalled, notModelled, skipped, seconds } = report;
  const applied = objects.flatMap((o) => [
    ...o.warnings.map((warning) => `${o.file}:${o.line}: Warning: ${warning}`),
    o.verb === 'failed' ? `${o.file}:${o.line}: ${o.message}` : o.message,
  ]);
  const width = Math.max(...workloads.map((w) => w.key.length));
  const accepted = objects.filter((o) => o.verb !== 'failed').length;
  const available = workloads.filter((w) => w.available).length;
  const late = workloads.filter((w) => !w.available).map((w) => w.later);
  const enough = late.every((l) => l?.available) ? Math.max(0, ...late.map((l) => l!.seconds)) : 0;
  const summary =
    `Objects accepted: ${accepted} of ${objects.length}. ` +
    `Workloads available after ${durationText(seconds * 1e6)}: ${available} of ${workloads.length}.` +
    (enough > 0 ? ` All with --for ${enough / 60}m.` : '') +
    (problems.length > 0 ? ` Problems: ${problems.length}.` : '') +
    (skipped.length > 0 ? ` Skipped: ${skipped.length}.` : '');
  const sections = [
    applied,
    report.hints.map(({ file, line, sentence }) => `${file}:${line}: Hint: ${sentence}`),
    workloads.flatMap((w) => workloadLines(w, width)),
    problems.map(problemLine),
    [
      ...notCalled.map(
        ({ workload, host, namedIn }) =>
          `${workload}: ${namedIn} names ${host}, which is no Service. It may be optional, and is not called.`,
      ),
      ...notModelled,
    ].map((text) => `Note: ${text}`),
    skippedLines(skipped),
    [summary],
  ];
  return sections
    .filter((lines) => lines.length > 0)
    .map((lines) => printable(lines.join('\n')))
    .join('\n\n');
}
