import { DATAPLANES } from '../../../../engine/api/Dataplane.ts';
import { applyText } from '../../../../clients/kubectl/apply/applyText.ts';
import { pageClock } from '../../../base/kit/pageClock.ts';
import { applyCommand } from '../../../panels/editor/apply/applyCommand.ts';
import { appliedOf } from '../../../panels/editor/apply/applyManifest.ts';
import type { LinkStep } from '../../../base/link/address.ts';
import type { LinkProblem } from '../../../base/link/linkStore.ts';
import { showLinkStep } from '../../../base/link/linkStore.ts';
import { CHOICES } from '../../../base/link/parseLink.ts';
import { durationMs } from '../../../base/session/durationMs.ts';
import { whileSending } from '../../../base/session/fileReads.ts';
import { session } from '../../../base/session/session.ts';
import { sessionTransport } from '../../../base/session/transport.ts';
import { namespaceOf, useContextOf } from '../../../base/stores/contextStore.ts';
import { useDownloadQuestion } from '../../../base/stores/downloadStore.ts';
import {
  dropUnusedFiles,
  activeFile,
  openFile,
  setVerdicts,
  useEditor,
} from '../../../base/stores/editorStore.ts';
import { proxyModeOrder } from '../../../base/stores/proxyModes.ts';
import { templateText } from '../../../base/stores/templateText.ts';
import { beginScript } from '../../../base/stores/workStore.ts';

type Failure = Pick<LinkProblem, 'reason' | 'detail' | 'output'>;

/** A command is interrupted after this much cluster time, µs, or real time, ms. */
const COMMAND_MAX_US = 600e6;
const COMMAND_MAX_MS = 60_000;

/** Opens a template or a manifest in the editor and returns its text. */
async function open(value: string): Promise<string> {
  const isTemplate = CHOICES.get('template')!.includes(value);
  const text = isTemplate ? await templateText(value) : value;
  openFile(isTemplate ? value : 'manifest', text);
  return text;
}

async function apply(text: string, signal: AbortSignal): Promise<readonly Failure[]> {
  const { id: file, name } = activeFile(useEditor.getState());
  const namespace = namespaceOf(useContextOf.getState());
  const { verdicts } = appliedOf(
    await whileSending(applyCommand(name), [name], () =>
      applyText(text, sessionTransport({ run: true }), { namespace, signal }),
    ),
    text,
  );
  setVerdicts(file, verdicts);
  return verdicts
    .filter((v) => !v.ok)
    .map((v) => ({ reason: 'refused', detail: String(v.line), output: v.message }));
}

async function command(line: string, signal: AbortSignal): Promise<readonly Failure[]> {
  const { runInTerminal } = await import('../../../panels/terminal/pageShell.ts');
  const interrupt = new AbortController();
  // `session.now` is 0 until the first frame.
  const untilUs = (await session.order({ ask: 'now' })) * 1000 + COMMAND_MAX_US;
  let untilMs = pageClock.now() + COMMAND_MAX_MS;
  const stopWatching = pageClock.every(50, () => {
    if (useDownloadQuestion.getState()) untilMs = pageClock.now() + COMMAND_MAX_MS;
    if (!signal.aborted && session.now < untilUs && pageClock.now() < untilMs) return;
    interrupt.abort();
    session.pause();
  });
  const { exitCode, stderr } = await runInTerminal(line, interrupt.signal).finally(stopWatching);
  if (interrupt.signal.aborted) return [{ reason: 'endless' }];
  return exitCode === 0 ? [] : [{ reason: 'exit', detail: String(exitCode), output: stderr }];
}

async function runStep(
  { name, value }: LinkStep,
  signal: AbortSignal,
): Promise<readonly Failure[]> {
  if (name === 'template' || name === 'apply') return apply(await open(value), signal);
  if (name === 'do') return command(value, signal);
  if (name === 'open') await open(value);
  else if (name === 'mode')
    await whileSending(`mode=${value}`, [], () =>
      session.order(proxyModeOrder(DATAPLANES.find((m) => m === value)!)),
    );
  else await session.order({ ask: 'advance', us: Math.round(durationMs(value) * 1000) });
  return [];
}

/** Counts changes as the link's until the user enters something or presses a button. Returns its end. */
function beginLink(): () => void {
  const end = beginScript();
  const listening = new AbortController();
  const options = { capture: true, signal: listening.signal };
  const onInput = ({ type, target }: Event): void => {
    const isIn = (selector: string): boolean =>
      target instanceof Element && !!target.closest(selector);
    if (type === 'keydown' && !isIn('input, textarea, [role=textbox]')) return;
    // The link's own note and its question about a download have buttons too.
    if (type === 'click' && (!isIn('button, [role=menuitem]') || isIn('.link-note, .dialog')))
      return;
    end();
  };
  for (const type of ['keydown', 'paste', 'drop', 'change', 'click'])
    window.addEventListener(type, onInput, options);
  return () => {
    listening.abort();
    end();
  };
}

/**
 * Runs steps in order and returns those that failed. The clock is paused and moves only as far as
 * each step needs, so a link gives the same state on every machine.
 */
export async function runSteps(steps: readonly LinkStep[]): Promise<readonly LinkProblem[]> {
  const problems: LinkProblem[] = [];
  const examples = useEditor.getState().files;
  const stopped = new AbortController();
  const stop = (): void => {
    stopped.abort();
    session.pause();
  };
  const endLink = beginLink();
  for (const [i, step] of steps.entries()) {
    showLinkStep({ step, n: i + 1, of: steps.length, stop });
    const failures = await runStep(step, stopped.signal).catch((error: unknown): Failure[] => [
      { reason: 'failed', output: error instanceof Error ? error.message : String(error) },
    ]);
    if (stopped.signal.aborted) break;
    problems.push(...failures.map((failure) => ({ ...step, ...failure })));
  }
  // The link's files replace the editor's examples, unless the link used them.
  dropUnusedFiles(examples);
  endLink();
  showLinkStep(undefined);
  return problems;
}
