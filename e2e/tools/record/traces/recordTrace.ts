import { setTimeout as sleep } from 'node:timers/promises';
import { TracesTimeline } from '../../../../src/tooling/testing/golden/TracesTimeline.ts';
import { LATE_S, NAMED } from '../../../../src/tooling/testing/golden/traces.ts';
import type {
  RecordedChange,
  RecordedEvent,
  TraceRecording,
} from '../../../../src/tooling/testing/golden/tracesFormat.ts';
import { ELECTED } from '../../../../src/tooling/testing/golden/tracesSteps.ts';
import { readAudit } from '../cluster/audit.ts';
import type { ScenarioInput } from '../cluster/Scenario.ts';
import { completed, isMentioned, Scenario } from '../cluster/Scenario.ts';
import { BUILT_VERSION } from '../common/programs.ts';
import { Placeholders } from './Placeholders.ts';
import { WriteLog } from './WriteLog.ts';

/**
 * Returns whether a recording is about an object: one of its namespace, one that a step names, the
 * Lease of a program that a step starts or stops, or one that it was about before.
 */
function isAbout(
  r: TraceRecording,
  { kind, name, namespace }: Pick<RecordedChange, 'kind' | 'name' | 'namespace'>,
): boolean {
  if (namespace === r.namespace && !NAMED.has(kind)) return true;
  if (r.timeline.some((c) => c.kind === kind && c.name === name)) return true;
  if (kind !== 'Lease') return kind !== 'CSINode' && isMentioned(r, name);
  return r.steps.some((s) => s.start ?? s.stop) && Object.values<string>(ELECTED).includes(name);
}

function isAboutEvent(r: TraceRecording, { object, namespace = '' }: RecordedEvent): boolean {
  const [kind = '', name = ''] = object.split('/');
  return namespace === r.namespace || (NAMED.has(kind) && isAbout(r, { kind, name, namespace }));
}

/** Plays a case on a real cluster, and returns its recording, with what came late. */
export async function recordTrace(
  name: string,
  input: ScenarioInput,
  work: string,
): Promise<TraceRecording> {
  const r = completed(name, input);
  const scenario = await Scenario.prepare(r, work);
  const [log, names, timeline] = [new WriteLog(), new Placeholders(), new TracesTimeline()];
  await log.follow(scenario.cluster.server.api, (object) => names.learn(object));
  const steps = await scenario.play((text) => names.resolved(text));
  await sleep(LATE_S * 1000);
  for (const write of log.since(scenario.zero, readAudit(work))) timeline.take(write);

  const stored = <T extends { readonly namespace?: string }>({ namespace, ...rest }: T) =>
    names.applied(
      namespace && namespace !== r.namespace ? { ...rest, namespace } : rest,
      scenario.zero,
    );
  const { final: _, ...kept } = r as TraceRecording & { final?: unknown };
  const recorded = {
    ...kept,
    kubernetes: BUILT_VERSION,
    ...(timeline.changes.some((c) => c.kind === 'CronJob') && {
      startsAt: (scenario.zero / 1000) % 60,
    }),
    steps: steps.map(({ stdout, stderr, ...step }) => ({
      ...step,
      ...names.applied({ stdout, stderr }, scenario.zero),
    })),
    timeline: timeline.changes
      .filter((c) => isAbout(r, { ...c, name: names.applied(c.name, 0) }))
      .map(stored),
    events: timeline.events.filter((e) => isAboutEvent(r, e)).map(stored),
  };
  return recorded as TraceRecording;
}
