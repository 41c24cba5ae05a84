import { SECOND } from '../../../sim/time.ts';
import type { Tool, Wait } from '../../Tool.ts';
import { nameOrId } from '../accounts.ts';
import { printLines } from '../input.ts';
import { parseOptions } from '../options.ts';
import { CLEAR_SCREEN } from '../printing.ts';
import { alignRows } from '../units.ts';
import { after, isOver } from './running.ts';

/** `top`, as a list of processes that is printed repeatedly. `q` or Ctrl-C ends it. */
export const top: Tool<{ readonly count: number; readonly wait: Wait }> = (c) => {
  const o = parseOptions(c.args, 'b n= d=');
  const isInteractive = !o.has('b') && c.isTerminal(0);
  if (c.takeSignal() || (isInteractive && (c.read() ?? 'q').includes('q'))) return 0;
  if (!c.state || isOver(c, c.state.wait)) {
    for (const signal of ['INT', 'TERM']) c.onSignal(signal, 'handle');
    const rows = c.processes().map((p) => {
      const user = nameOrId(c, 'passwd', p.user.uid);
      return [
        `${p.pid}`,
        `${p.parent}`,
        user,
        p.busy ? 'R' : 'S',
        p.argv.join(' ').split('\n')[0]!,
      ];
    });
    c.out(
      `${isInteractive ? CLEAR_SCREEN : ''}not modelled: CPU and memory of single processes; see kubectl top\n`,
    );
    printLines(c, alignRows([['  PID', ' PPID', 'USER    ', 'STAT', 'COMMAND'], ...rows], 'rr'));
    c.state = {
      count: (c.state?.count ?? 0) + 1,
      wait: after(c, Math.max(0.1, o.number('d', 5)) * SECOND),
    };
  }
  if (c.state.count >= o.number('n', Infinity)) return 0;
  return { ...c.state.wait, ...(isInteractive && { input: 'some' }) };
};
