import { goPattern } from '../../engine/go/regexp.ts';
import type { Answers } from '../../protocol/questions.ts';
import type { Finding } from './findings.ts';
import type { Check } from './Lesson.ts';
import type { Outcome } from './runCommand.ts';

type Commands = Answers['inventory']['commands'];

/** Responses by the position and the time of their command. With null, any `response` is met. */
export type KeptResponses = Readonly<Record<string, readonly string[] | null>>;

function responseFinding(responses: readonly string[]): Finding | undefined {
  const last = responses.findLast((text) => !text.startsWith('output ')) ?? '';
  // A success where a refusal is wanted has been sent too early, which the goal's own text says.
  if (last.startsWith('2') && !responses.some((text) => text.startsWith('output ')))
    return undefined;
  if (last === 'unresolved') return { code: 'noName' };
  if (/^(?:refused|unreachable|timeout|closed)/.test(last)) return { code: 'refused' };
  return /^[1-5]/.test(last)
    ? { code: 'status', values: { status: last.slice(0, 3) } }
    : { code: 'unanswered' };
}

/** Finds the last of a task's commands that matches `sent` and has got the `response`. */
export function readSent(
  { sent = '', response }: Check,
  commands: Commands,
): Outcome & { readonly finding?: Finding } {
  const tried = commands.filter(({ text }) => goPattern(sent).test(text));
  const found = tried.findLast(
    ({ responses }) =>
      response === undefined || (responses?.some((text) => goPattern(response).test(text)) ?? true),
  );
  const last = tried.at(-1);
  const finding = last !== found && responseFinding(last!.responses!);
  return {
    ok: found !== undefined,
    output: found?.text ?? '',
    ...(finding && { finding }),
  };
}

/**
 * Adds the responses that the worker has lost in a reload to the commands from the n-th on, and returns
 * those to keep. Release 1.3 kept none, so what was sent in it counts as it did then.
 */
export function withKeptResponses(
  all: Commands,
  from: number,
  checks: readonly Check[],
  before: KeptResponses | undefined,
): { readonly commands: Commands; readonly kept: KeptResponses } {
  const patterns = checks.flatMap((c) => (c.response === undefined ? [] : goPattern(c.sent!)));
  const kept = { ...before };
  const commands = all.map((command, n) => {
    const { at, text, responses } = command;
    if (n < from || !responses || !patterns.some((pattern) => pattern.test(text))) return command;
    const key = `${n} ${at}`;
    if (responses.length > 0) kept[key] = responses;
    else if (!before) kept[key] = null;
    return key in kept ? { ...command, responses: kept[key] ?? undefined } : command;
  });
  return { commands, kept };
}
