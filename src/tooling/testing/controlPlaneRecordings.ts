import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { SECOND } from '../../engine/sim/time.ts';
import type { RecordedPart } from './recordedPart.ts';
import { isInPart } from './recordedPart.ts';
import { TerminalLab } from './TerminalLab.ts';

interface Answer {
  /** Null when the program kept running. */
  readonly exitCode: number | null;
  readonly lines: readonly string[];
}

const read = (name: string): string =>
  readFileSync(join(import.meta.dirname, '../../../e2e/recordings/controlplane', name), 'utf8');

const ANSWERS = JSON.parse(read('answers.json')) as Readonly<Record<string, Answer>>;

/** Removes what differs between two runs or builds of the real program. */
function plain(line: string): string {
  return line
    .replace(/^([IWEF])\d{4} \S+ +\d+ /, '$1 ')
    .replace(/#\d+/g, '#')
    .replace(/ reflector="[^"]*"/, '');
}

/** Starts a program anew after a command on its node, and returns how its first container fares. */
async function answerOf(program: string, command: string, seconds: number) {
  const lab = new TerminalLab(1, 0);
  const { sim, runtimes } = lab.driver.run.cluster;
  const { statics } = runtimes[0]!.containerd;
  const before = statics.runOf(program)!;
  const paths = `M=/etc/kubernetes/manifests/${program}.yaml K=/etc/kubernetes/${program.slice(5)}.conf`;
  await lab.run(`ssh cp-1 <<'END'\n${paths}\n${read('helpers.sh')}${command}\nEND`);
  sim.runUntil(sim.now);
  if (statics.runOf(program)!.spec === before.spec)
    await lab.run(`ssh cp-1 crictl stop ${before.containers[0]!.id}`);
  const first = () =>
    statics.runOf(program)!.containers.findLast((c) => c.id !== before.containers[0]!.id);
  for (let i = 0; i < seconds && !first()?.end; i++) sim.runUntil(sim.now + SECOND);
  const { id, end } = first()!;
  const lines = statics.logOf(id)!.map(({ text }) => plain(text));
  return {
    exitCode: end?.exitCode ?? null,
    lines: lines.filter((l) => /^(?:[WE] |Error|panic)/.test(l)),
  };
}

/** Returns recorded cases. Each is a program and the command that ran before it was restarted. */
export function controlPlaneCases(part: RecordedPart): readonly string[] {
  return Object.keys(ANSWERS).filter((key) => isInPart(key, part));
}

/** Checks that the simulated program exits and logs as the real one did. */
export async function expectAsRecorded(key: string): Promise<void> {
  const real = ANSWERS[key]!;
  const [, program = '', command = ''] = /^(\S+) (.*)/.exec(key)!;
  const own = await answerOf(program, command, real.exitCode === null ? 6 : 30);
  const lines = real.lines.map(plain);
  expect(own.exitCode, own.lines.join('\n')).toBe(real.exitCode);
  if (real.exitCode !== null) for (const line of own.lines) expect(lines).toContain(line);
  // The recording keeps only some of the lines of a crippled program.
  const isCrippled = lines.some((line) => /Failed to watch|lease lock/.test(line));
  const shared = own.lines.filter((line) => lines.includes(line));
  expect(shared.length > 0, own.lines.join('\n')).toBe(real.exitCode !== null || isCrippled);
}
