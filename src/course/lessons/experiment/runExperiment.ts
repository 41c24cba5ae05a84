import type { ClusterCommand } from '../../../engine/api/ClusterCommand.ts';
import { borrowKinds } from '../../../clients/kubectl/resources/customKinds.ts';
import { parseKey } from '../../../protocol/keys.ts';
import type { Answers } from '../../../protocol/questions.ts';
import type { TimeView } from '../../../protocol/timeAnswer.ts';
import { WORKLOADS } from '../isReady.ts';
import type { Step } from '../Lesson.ts';
import { runsCommands } from '../runCommand.ts';
import { fill } from '../variables.ts';
import { conditionsOf } from './conditionsOf.ts';
import type { Choices, Experiment } from './Experiment.ts';
import type { ExperimentRun, PictureReader, PictureValues } from './ExperimentRun.ts';
import { judgeRun } from './judgeRun.ts';
import { RunError } from './RunError.ts';
import { runWarning } from './runWarning.ts';
import type { Supplies } from './Trial.ts';
import { Trial } from './Trial.ts';
import type { TrialWorker } from './TrialPort.ts';
import { TrialPort } from './TrialPort.ts';
import { variantOf } from './variantOf.ts';
import { showsTime } from './pictureMistakes.ts';

/** What all runs of an experiment share. */
export interface RunSetting<Facts> extends Supplies {
  readonly readPicture?: PictureReader<Facts> | undefined;
  /** The runs start from this cluster instead of the file's. A worker takes only one snapshot. */
  readonly snapshot?: Uint8Array | undefined;
  /** Is sent again on the snapshot before its problems are read. */
  readonly lastRequest?: ClusterCommand | undefined;
}

interface RunOptions<Facts> extends RunSetting<Facts> {
  readonly worker: TrialWorker;
  /** 0 is the file's own seed, or the snapshot's. Each other number is another seed. */
  readonly variation?: number;
  readonly signal?: AbortSignal;
  /** Gets the share that has been computed, and that part of Over time. */
  readonly onProgress?: ((progress: number, time: TimeView | undefined) => void) | undefined;
}

/** Real time between two reports of progress, ms. A shorter run appears at once. */
const PROGRESS_MS = 250;
const UNFINISHED_MAX = 0.99;

/** Real seconds after which a run is stopped. Compare writes its own steps, so only a slow computer delays it. */
const LIMIT_S = { file: 120, snapshot: 900 };

/** The diagnosis gives a server 30 s to start, so its problems are read this long after the action at the earliest. */
const DIAGNOSIS_S = 50;
/** For a request to end, and for its problem to have lasted. */
const RESPONSE_S = 10;

/** Over time begins this much before the action: a share of its length, within limits in seconds. */
const LEAD = { share: 1 / 20, least: 1, most: 15 };

const RECORDED_KINDS = new Set([...WORKLOADS, 'Job', 'CronJob', 'Pod', 'Node']);

let versions = 0;

function secondsOf(steps: readonly Step[]): number {
  return steps.reduce((sum, { wait = 0 }) => sum + wait, 0);
}

function timeView(
  { recording, explanation }: Answers['trialRecording'],
  progress: number,
): TimeView {
  return {
    version: ++versions,
    progress,
    explanation,
    recording: { ...recording, isStill: progress === 1 },
  };
}

/** Reports progress until the result is called or the port is closed. Asking changes nothing, so its timing cannot affect the result. */
function reportProgress(
  port: TrialPort,
  plan: { readonly from: number; readonly us: number; readonly isOverTime: boolean },
  report: NonNullable<RunOptions<unknown>['onProgress']>,
): () => void {
  let isStopped = false;
  const look = async (): Promise<void> => {
    const now = (await port.order({ ask: 'now' })) * 1000;
    const recorded = plan.isOverTime && (await port.order({ ask: 'trialRecording' }));
    const progress = Math.min(UNFINISHED_MAX, (now - plan.from) / Math.max(1, plan.us));
    port.signal.throwIfAborted();
    if (isStopped) return;
    report(progress, recorded ? timeView(recorded, progress) : undefined);
    timer = later();
  };
  const later = () =>
    setTimeout(() => void look().catch((error: unknown) => port.close(error)), PROGRESS_MS);
  let timer = later();
  port.signal.addEventListener('abort', () => clearTimeout(timer));
  return () => void (isStopped = true);
}

/** Returns the steps that let problems show after a short run. Some show only in requests, so a few go on. */
function lingeringSteps(taken: readonly Step[], seconds: number): readonly Step[] {
  if (seconds >= DIAGNOSIS_S) return [];
  const load = taken.findLast((step) => step.load);
  const fewer: Step[] = load ? [{ stopLoad: true }, { ...load, perSecond: 1 }] : [];
  return [...fewer, { wait: DIAGNOSIS_S - seconds }];
}

async function repeatRequest(command: ClusterCommand, trial: Trial, { order }: TrialPort) {
  // The worker refuses it if its Pod was one of those that the run has replaced.
  await order({ ask: 'command', command }).catch(() => undefined);
  await trial.take([{ wait: RESPONSE_S }]);
}

async function runOn<Facts extends PictureValues>(
  port: TrialPort,
  experiment: Experiment,
  choices: Choices,
  options: RunOptions<Facts>,
): Promise<ExperimentRun<Facts>> {
  const { readPicture, snapshot, variation = 0, onProgress } = options;
  const variant = variantOf(experiment, choices);
  const { config, picture } = variant;
  const { order, transport } = port;
  const isOverTime = showsTime(picture);
  const trial = new Trial(variant, port, options);
  if (runsCommands(experiment)) trial.loadShell();
  await port.start({
    ask: 'startTrial',
    variation,
    keepsPast: !isOverTime,
    ...(snapshot ? { snapshot } : { config }),
  });
  // This question has no effect, but makes the worker download the recorder during the setup.
  await Promise.all([
    isOverTime && order({ ask: 'endOverTime', key: '' }),
    trial.take(variant.setup),
  ]);
  await trial.read(experiment.action.let);

  const action = [...variant.action, { wait: experiment.duration }];
  const seconds = secondsOf(action);
  const lead = isOverTime
    ? Math.min(LEAD.most, Math.max(LEAD.least, Math.floor(seconds * LEAD.share)))
    : 0;
  const zero = transport.now() + lead * 1e6;
  const key = fill(('subject' in picture ? picture.subject : picture.select) ?? '', trial.vars);
  if (isOverTime && !key) throw new RunError('unreadable', 'show: time needs a picture.subject');
  const isRecorded = isOverTime || RECORDED_KINDS.has(parseKey(key).kind);
  if (isRecorded) await order({ ask: 'recordTrial', key, zero });
  await trial.take([{ wait: lead }]);
  const stopReports =
    onProgress && reportProgress(port, { from: zero, us: seconds * 1e6, isOverTime }, onProgress);
  await trial.beginAction(conditionsOf(experiment).flatMap(({ when }) => when.check ?? []));
  const finishPicture = isOverTime ? undefined : await readPicture?.(picture, order, trial.vars);
  const output = await trial.take(action);

  const recorded = isRecorded ? await order({ ask: 'trialRecording' }) : undefined;
  await trial.read(experiment.let);
  const { vars } = trial;
  const facts = await finishPicture?.({ vars, output, files: variant.files });
  const judged = await judgeRun(experiment, {
    choices: variant.choices,
    vars,
    recorded,
    warning: recorded && (await runWarning(variant, recorded.recording, order)),
    picture: facts,
    check: (check) => trial.check(check),
  });
  const isDiagnosed = snapshot !== undefined && variation === 0;
  stopReports?.();
  if (isDiagnosed) await trial.take(lingeringSteps([...variant.setup, ...action], seconds));
  if (isDiagnosed && options.lastRequest) await repeatRequest(options.lastRequest, trial, port);
  return {
    ...judged,
    problems: isDiagnosed ? await order({ ask: 'problems' }) : undefined,
    picture: facts,
    time: recorded && isOverTime ? timeView(recorded, 1) : undefined,
  };
}

/** Runs one variant on one seed. Its cluster stays in the worker until the next run. */
export function runExperiment<Facts extends PictureValues>(
  experiment: Experiment,
  choices: Choices,
  options: RunOptions<Facts>,
): Promise<ExperimentRun<Facts>> {
  const { worker, signal } = options;
  const port = new TrialPort(worker);
  const cancel = (): void => port.close(signal?.reason);
  const limit = LIMIT_S[options.snapshot ? 'snapshot' : 'file'];
  const stop = (): void => port.close(new RunError('endless', `still running after ${limit} s`));
  const timer = setTimeout(stop, limit * 1000);
  const restoreKinds = borrowKinds();
  signal?.addEventListener('abort', cancel);
  if (signal?.aborted) cancel();
  return port
    .unlessClosed(() => runOn(port, experiment, choices, options))
    .finally(() => {
      port.close();
      clearTimeout(timer);
      restoreKinds();
      signal?.removeEventListener('abort', cancel);
    });
}
