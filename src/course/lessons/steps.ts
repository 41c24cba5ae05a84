import type { Downloads } from '../../clients/download/Downloads.ts';
import { applyText } from '../../clients/kubectl/apply/applyText.ts';
import { patient } from '../../clients/kubectl/client/patience.ts';
import type { Transport } from '../../clients/kubectl/client/Transport.ts';
import type { SendOrder } from '../../protocol/orders.ts';
import type { ShellFiles } from '../../clients/terminal/HomeFiles.ts';
import type { Step } from './Lesson.ts';
import { loadCommand } from './load.ts';
import type { Outcome } from './runCommand.ts';
import { runCommand } from './runCommand.ts';
import type { Variables } from './variables.ts';
import { fill } from './variables.ts';

/** What steps need in order to run. */
export interface StepContext {
  readonly order: SendOrder;
  readonly transport: Transport;
  /** Resolves to a file of the lesson or a template of the gallery. */
  readonly manifest: (name: string) => Promise<string>;
  readonly files?: ShellFiles;
  readonly downloads?: Downloads | undefined;
  readonly vars: Variables;
  readonly signal: AbortSignal;
}

/** The beginning of the output that is shown. */
const SHOWN = { lines: 500, characters: 20_000 };

function shortened(output: string): string {
  const shown = output.slice(0, SHOWN.characters).split('\n', SHOWN.lines).join('\n');
  return shown === output ? shown : `${shown}\n…`;
}

async function runStep(step: Step, context: StepContext): Promise<Outcome> {
  const { order, transport, vars, signal } = context;
  if (step.run) {
    const line = fill(step.run, vars);
    // A step that may fail can be there to show a webhook's error.
    const reach = step.mayFail ? context : { ...context, transport: patient(transport, signal) };
    const { ok, output } = await runCommand(line, reach, signal);
    return { ok, output: `$ ${line}\n${output}`.trim() };
  }
  if (step.apply) {
    const text = await context.manifest(step.apply);
    const results = await applyText(text, transport, { namespace: 'default', signal });
    return {
      ok: results.every((r) => r.verb !== 'failed'),
      output: results.map((r) => r.message).join('\n'),
    };
  }
  if (step.fault) {
    for (const target of fill(step.fault.target, vars).split(' ')) {
      await order({ ask: 'command', command: { do: 'fault', fault: { ...step.fault, target } } });
    }
  }
  const { mode, scheduler } = step;
  if (mode)
    await order({
      ask: 'command',
      command: { do: 'proxyMode', mode, ...(scheduler && { scheduler }) },
    });
  if (step.load) {
    const sender = { ...step, from: step.from && fill(step.from, vars) };
    const command = loadCommand(fill(step.load, vars), step.perSecond, sender);
    await order({ ask: 'command', command });
  }
  if (step.stopLoad) await order({ ask: 'command', command: { do: 'stopLoad' } });
  if (step.image) {
    const [image, description] = [fill(step.image, vars), fill(step.description!, vars)];
    await order({ ask: 'command', command: { do: 'describeImage', image, description } });
  }
  if (step.wait) await transport.sleep(step.wait * 1e6, signal);
  return { ok: true, output: '' };
}

/** Runs steps in order until one fails. Rejects only when the signal is aborted. */
export async function runSteps(steps: readonly Step[], context: StepContext): Promise<Outcome> {
  let output = '';
  for (const step of steps) {
    const result = await runStep(step, context).catch((e: Error) => ({
      ok: false,
      output: e.message,
    }));
    context.signal.throwIfAborted();
    if (!result.ok && !step.mayFail) return { ok: false, output: shortened(result.output) };
    output = `${output}\n${result.output}`.trim();
  }
  return { ok: true, output: shortened(output) };
}
