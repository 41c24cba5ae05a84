import { ToolError } from '../../ToolError.ts';
import { parseOptions } from '../../tools/options.ts';
import { sendSignals } from '../../tools/process/kill.ts';
import type { Builtin, Shell } from '../Shell.ts';
import type { Job } from '../ShellState.ts';

const ENDINGS: Readonly<Record<number, string>> = { 0: 'Done', 137: 'Killed', 143: 'Terminated' };

const isRunning = (sh: Shell, pid: number): boolean => sh.c.table.processes.has(pid);

function jobOf(sh: Shell, word = '%%'): Job {
  const { jobs } = sh.state;
  const key = word.replace(/^%/, '');
  const job = /^[-+%]?$/.test(key)
    ? jobs.at(key === '-' ? -2 : -1)
    : jobs.find((j) => [j.number, j.pid].includes(Number(key)) || j.source.startsWith(key));
  if (!job) throw new ToolError(`${word === '%%' ? 'current' : word}: no such job`);
  return job;
}

function forget(sh: Shell, pid: number): void {
  sh.state.jobs = sh.state.jobs.filter((job) => job.pid !== pid);
}

function jobLine(sh: Shell, job: Job, withPid = false): string {
  const { jobs } = sh.state;
  const mark = job === jobs.at(-1) ? '+' : job === jobs.at(-2) ? '-' : ' ';
  const code = sh.c.process.ended.find(([pid]) => pid === job.pid)?.[1] ?? 0;
  const runs = isRunning(sh, job.pid);
  const status = (runs ? 'Running' : (ENDINGS[code] ?? `Exit ${code}`)).padEnd(24);
  return `[${job.number}]${mark} ${withPid ? job.pid : ''} ${status}${job.source}${runs ? ' &' : ''}\n`;
}

/** Prints the jobs that have ended since the last prompt, and forgets them. */
export function reportEndedJobs(sh: Shell): void {
  const ended = sh.state.jobs.filter((job) => !isRunning(sh, job.pid));
  sh.c.err(ended.map((job) => jobLine(sh, job)).join(''));
  for (const job of ended) forget(sh, job.pid);
}

const jobs: Builtin = (sh, { args }) => {
  const o = parseOptions(args, 'l p r');
  for (const job of o.operands.length > 0 ? o.operands.map((w) => jobOf(sh, w)) : sh.state.jobs) {
    if (!isRunning(sh, job.pid) && (o.has('r') || o.has('p'))) continue;
    sh.c.out(o.has('p') ? `${job.pid}\n` : jobLine(sh, job, o.has('l')));
    if (!isRunning(sh, job.pid)) forget(sh, job.pid);
  }
  return 0;
};

const wait: Builtin = (sh, { args }) => {
  const { c } = sh;
  const o = parseOptions(args, 'n');
  const isChild = (pid: number): boolean =>
    c.table.processes.get(pid)?.parent === c.pid || c.process.ended.some(([p]) => p === pid);
  const named = o.operands.map((w) => (w.startsWith('%') ? jobOf(sh, w).pid : Number(w)));
  const pids = (named.length > 0 ? named : sh.state.jobs.map((job) => job.pid)).filter(isChild);
  if (named.length > 0 && pids.length === 0) {
    throw new ToolError(`pid ${o.operands[0]} is not a child of this shell`, 127);
  }
  const ended = pids.filter((pid) => !isRunning(sh, pid));
  const needed = o.has('n') ? Math.min(1, pids.length) : pids.length;
  if (ended.length < needed) return { child: true };
  let status = 127;
  for (const pid of ended.slice(0, needed)) {
    status = c.reap(pid)!;
    forget(sh, pid);
  }
  return args.length === 0 ? 0 : status;
};

const fg: Builtin = (sh, { args }) => {
  if (!sh.isInteractive && !sh.has('monitor')) throw new ToolError('no job control');
  const { pid, source } = jobOf(sh, args[0]);
  for (const p of sh.c.table.processes.values()) {
    if (p.job === pid) Object.assign(p, { job: sh.c.process.job, stopped: false });
  }
  forget(sh, pid);
  sh.c.out(`${source}\n`);
  sh.push({ kind: 'children', pids: [pid] });
  return undefined;
};

const kill: Builtin = (sh, { args }) => {
  const words = args.flatMap((word) => {
    if (!word.startsWith('%')) return word;
    const { pid } = jobOf(sh, word);
    const members = [...sh.c.table.processes.values()].filter((p) => p.job === pid);
    return members.length > 0 ? members.map((p) => String(p.pid)) : String(pid);
  });
  return sendSignals(sh.c, words);
};

/** The builtins for background jobs. */
export const JOB_BUILTINS: Readonly<Record<string, Builtin>> = {
  jobs,
  wait,
  fg,
  kill,
  bg: (sh, call) => kill(sh, { ...call, args: ['-CONT', call.args[0] ?? '%%'] }),
  disown: (sh, { args }) => {
    forget(sh, jobOf(sh, parseOptions(args, '').operands[0]).pid);
    return 0;
  },
};
