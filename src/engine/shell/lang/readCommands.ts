import { checkLength } from '../limits.ts';
import { baseName, isWithin } from '../paths.ts';
import { expandEscapes } from '../text/escapes.ts';
import { accountName } from '../tools/accounts.ts';
import { readLine } from '../tools/input.ts';
import { reportEndedJobs } from './builtins/jobs.ts';
import { parseScript } from './parseScript.ts';
import type { Shell } from './Shell.ts';
import type { FrameOf } from './ShellState.ts';

const PROMPTS = { bash: '\\u@\\h:\\w\\$ ', ash: '\\w \\$ ', dash: '\\$ ' };

function promptText(sh: Shell): string {
  const { c, variables } = sh;
  const home = variables.get('HOME') || '/';
  const isHome = home !== '/' && isWithin(c.cwd, home);
  const directory = isHome ? `~${c.cwd.slice(home.length)}` : c.cwd;
  const values: Readonly<Record<string, string>> = {
    u: accountName(c, 'passwd', c.user.uid) ?? 'I have no name!',
    h: c.hostname,
    w: directory,
    W: baseName(directory),
    $: c.user.uid === 0 ? '#' : '$',
  };
  const format = variables.get('PS1') ?? PROMPTS[sh.state.dialect];
  return expandEscapes(format.replace(/\\([uhwW$[\]])/g, (_, key: string) => values[key] ?? ''));
}

/** Reads a line from standard input, and starts the command when it is complete. */
export function readCommands(sh: Shell, frame: FrameOf<'input'>): void {
  const { c } = sh;
  if (sh.isInteractive && !frame.prompted) {
    if (frame.text === '') reportEndedJobs(sh);
    c.err(frame.text === '' ? promptText(sh) : (sh.variables.get('PS2') ?? '> '));
  }
  const line = readLine(c);
  if (line === undefined) {
    sh.push({ ...frame, prompted: true });
    sh.wait = { input: 'line' };
    return;
  }
  const text = frame.text + line;
  if (text === '') return;
  checkLength(text.length);
  // The lines of a here-document are collected without parsing each time.
  if (line.endsWith('\n') && !line.includes(frame.delimiter ?? '')) {
    sh.push({ ...frame, text, prompted: false });
    return;
  }
  c.spend(text.length >> 7);
  const { body, incomplete, delimiter } = parseScript(text);
  const continues = incomplete && line.endsWith('\n');
  sh.push({ kind: 'input', text: '', prompted: false, ...(continues && { text, delimiter }) });
  if (!continues && !(body.kind === 'list' && body.items.length === 0)) sh.start(body);
}
