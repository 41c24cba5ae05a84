import revision from 'virtual:engine-revision';
import { hashHex, hashValue } from '../../../engine/sim/hash.ts';
import { LATEST, parseInstants } from '../../../course/lessons/lecture/timed/instants.ts';
import { isChange } from '../../../protocol/isChange.ts';
import type { SendOrder } from '../../../protocol/orders.ts';
import type { Finding } from '../../../protocol/problems.ts';
import type { RunInput } from '../../../protocol/RunInput.ts';
import type { NotedScript } from '../../../protocol/Script.ts';
import { originOf } from '../../../course/scenarios/originOf.ts';
import { clusterHues } from '../../base/session/clusterHues.ts';
import { proposeEvidence } from './evidence/proposeEvidence.ts';
import type { MomentSlide, RecordedAction, RecordedRun, Recording, Take } from './Recording.ts';
import { endOf, hasMoment, runOf } from './Recording.ts';
import { transcribe } from './transcribe.ts';
import { UNSTATED_VERSION } from '../../../protocol/earlierWork.ts';

/** Why a slide cannot be added. */
export type Refusal = 'large' | 'old' | 'changed';
/** What the teacher should know about a slide that was added. */
export type Remark = 'inexact' | 'slow';

interface Sources {
  readonly order: SendOrder;
  readonly scripts: readonly NotedScript[];
  /** The problems that the page showed. */
  readonly problems?: readonly Finding[];
  /** The names of those that the slide leaves out. */
  readonly unrelated?: readonly string[];
  /** The keys that the picture's `focus` keeps. */
  readonly inFocus?: ReadonlySet<string>;
  /** The id of the slide that gets the new moment, if it already exists. */
  readonly retaken?: string | undefined;
}

/** A run with more steps of the simulation takes about ten seconds to open. */
const SLOW_STEPS = 1_000_000;
/** A seek replays the commands of its own microsecond, and Undo goes back by one more. */
const CLEARANCE_US = 2;

function historyOf({ config, commands }: RunInput, until: number): string {
  const past = commands.filter(({ at }) => at <= until).map((c) => [c.at, c.step, c.command]);
  // Stored slides have this hash, also those whose cluster has not stored its version.
  const version = config.version === UNSTATED_VERSION ? undefined : config.version;
  return hashHex(hashValue(JSON.parse(JSON.stringify([{ ...config, version }, past]))));
}

function countUntil(all: readonly { readonly at: number }[], until: number): number {
  return all.filter(({ at }) => at <= until).length;
}

function instantsOf({ fields }: RecordedAction) {
  return parseInstants(String(fields['at'])) ?? [];
}

/** Returns the slides that lie on the open cluster's timeline, in the order of time. */
function slidesOnTimeline(recording: Recording, input: RunInput): readonly MomentSlide[] {
  const moments = recording.slides.filter(hasMoment).sort((a, b) => a.at - b.at);
  // A hash takes long, and a slide that matches proves all earlier ones of its run.
  const shared = new Map(
    recording.runs.map(({ id }) => [
      id,
      moments.findLast(({ run, at, history }) => run === id && history === historyOf(input, at)),
    ]),
  );
  return moments.filter(({ run, at }) => at <= (shared.get(run)?.at ?? -1));
}

/** Returns the slides before a time on the open cluster's timeline, the earliest first. */
export async function slidesBefore(
  recording: Recording,
  at: number,
  { order, retaken }: Sources,
): Promise<readonly MomentSlide[]> {
  const slides = recording.slides.filter(
    (one) => hasMoment(one) && one.at < at && one.id !== retaken,
  );
  return slidesOnTimeline({ ...recording, slides }, await order({ ask: 'input' }));
}

/** The open cluster at the moment of a new slide. */
interface Position {
  readonly input: RunInput;
  readonly at: number;
  readonly known: readonly MomentSlide[];
}

/** Returns a run that already passes through a position. */
function runThrough(recording: Recording, { input, at, known }: Position): RecordedRun | undefined {
  return recording.runs.find((run) => {
    const last = known.findLast((slide) => slide.run === run.id);
    if (!last || at > endOf(recording, run)) return false;
    const isIdleSince = (all: Parameters<typeof countUntil>[0]): boolean =>
      countUntil(all, at) <= countUntil(all, last.at);
    return isIdleSince(input.commands) && isIdleSince(run.actions.flatMap(instantsOf));
  });
}

/** Returns the scripts of recorded actions, which the journal lacks on another day or in another tab. */
function scriptsOf(actions: readonly RecordedAction[], { commands }: RunInput): NotedScript[] {
  return actions.flatMap((action) => {
    const { script, at, isRunning } = action;
    if (!script || !commands.some((command) => command.at === at)) return [];
    return { ...script, from: at, ...(!isRunning && { until: instantsOf(action).at(-1)!.at }) };
  });
}

/** Returns the colors of the workloads, with those of the run that is continued. */
async function huesOf(former: RecordedRun | undefined, order: SendOrder) {
  const hues = { ...(former?.recorded?.['hues'] as object), ...(await clusterHues(order)) };
  return Object.keys(hues).length > 0 && { hues };
}

/** Records the run that leads to a position. It continues a run whose last slide lies on the way. */
async function recordRun(
  recording: Recording,
  { input, at, known }: Position,
  { order, scripts, retaken }: Sources,
): Promise<RecordedRun | undefined> {
  const { config, commands } = input;
  const continued = known.findLast((one) => one.at === endOf(recording, runOf(recording, one)));
  const passed = continued ?? known.at(-1);
  const related = passed ?? recording.slides.filter(hasMoment).find(({ id }) => id === retaken);
  const former = related ? runOf(recording, related).actions : [];
  const count = passed ? countUntil(commands, passed.at) : 0;
  const settled = former.filter((action) => !action.isRunning && action.commands.at(-1)! < count);
  const open = former.filter((action) => !settled.includes(action));

  const taken = new Set(settled.flatMap((action) => action.commands));
  let from = 0;
  while (taken.has(from)) from++;
  const [{ all, isExact }, again] = await Promise.all([
    order({ ask: 'exchanges', from, to: countUntil(commands, at) }),
    order({ ask: 'input' }),
  ]);
  if (historyOf(input, at) !== historyOf(again, at)) return undefined;
  const free = new Set(all.filter(({ index }) => !taken.has(index)));
  const noted = [...scriptsOf(open, input), ...scripts];
  const added = await transcribe({ all, free, end: at, order }, noted);

  // Earlier slides may show the output of a script, so their run must not lose it.
  const isKept = ({ script, at: began }: RecordedAction): boolean =>
    !script || added.some((one) => one.at === began && one.script?.text === script.text);
  const continues = continued && open.every((one) => one.at > continued.at || isKept(one));
  const { scenario, nodes } = originOf(config);
  const { seed, version } = config;
  const earlier = passed && runOf(recording, passed);
  const colors = await huesOf(earlier, order);
  return {
    id: continues ? continued.run : Math.max(0, ...recording.runs.map(({ id }) => id)) + 1,
    start: { cluster: scenario, seed, ...(nodes && { nodes }) },
    // Actions that are taken over stay those of the release that has recorded them.
    recorded: {
      ...(earlier && settled.length > 0 ? earlier.recorded : { version }),
      engine: isExact ? revision : 'mixed',
      ...colors,
    },
    actions: [...settled, ...added].sort((a, b) => a.commands[0]! - b.commands[0]!),
  };
}

/** Returns the line that made the last change after a time, if it fits on a slide. */
function lastChange(
  actions: readonly RecordedAction[],
  { input, at }: Position,
  after: number,
): string {
  const sent = input.commands.filter((command) => command.at <= at);
  const changes = actions.filter((a) =>
    a.commands.some((i) => sent[i] && isChange(sent[i].command)),
  );
  const last = changes.at(-1);
  if (last?.script?.is !== 'line' || last.at <= after || last.writesSecret) return '';
  return /^.{1,120}$/.test(last.script.text) ? last.script.text : '';
}

/** Records a moment of the open cluster for a slide, with all that has led to it. */
export async function recordSlide(
  recording: Recording,
  {
    at,
    picture,
    ...texts
  }: Pick<MomentSlide, 'at' | 'picture'> & Omit<Take['proposed'], 'command'>,
  sources: Sources,
): Promise<Refusal | (Take & { readonly remark: Remark | undefined })> {
  const { order, retaken, problems = [], inFocus = new Set<string>() } = sources;
  if ((await order({ ask: 'now' })) === at / 1000)
    await order({ ask: 'advance', us: CLEARANCE_US });
  const input = await order({ ask: 'input' });
  const { config, until } = input;
  if (config.preset || originOf(config).scenario === '') return 'large';
  if (at > LATEST) return 'old';
  if (until.at < at) return 'changed';
  const position = { input, at, known: slidesOnTimeline(recording, input) };
  const run = runThrough(recording, position) ?? (await recordRun(recording, position, sources));
  if (!run) return 'changed';

  const previous = position.known.findLast((one) => one.at < at && one.id !== retaken);
  const after = previous?.at ?? 0;
  const evidence = proposeEvidence({
    actions: run.actions,
    at,
    after,
    picture,
    problems,
    stale: sources.unrelated,
    inFocus,
  });
  const remarks = { inexact: run.recorded?.['engine'] === 'mixed', slow: until.step > SLOW_STEPS };
  return {
    run,
    moment: { run: run.id, at, history: historyOf(input, at), picture, evidence },
    proposed: { ...texts, command: lastChange(run.actions, position, after) },
    remark: (Object.keys(remarks) as Remark[]).find((remark) => remarks[remark]),
  };
}
