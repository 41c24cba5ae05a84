import { formatTime } from '../../../engine/shell/text/formatTime.ts';
import { NotModelled } from '../../../engine/shell/ToolError.ts';
import { parseMoment } from '../../../engine/shell/tools/date.ts';
import { parseOptions } from '../../../engine/shell/tools/options.ts';
import { SECOND } from '../../../engine/sim/time.ts';
import type { JournalLine } from '../../../engine/startup/Unit.ts';
import type { NodeRun, NodeTool } from './NodeTool.ts';

/** Returns a unit's name without its suffix. */
export function unitName(word: string): string {
  return word.replace(/\.service$/, '');
}

/** Returns the lines of some units, or of all, as `journalctl` prints them. */
export async function journalLines(
  run: NodeRun,
  units: readonly string[],
  { since = 0, isBare = false } = {},
): Promise<string[]> {
  const node = run.machine.name;
  const format = ({ at, by, text }: JournalLine): string =>
    isBare ? `${text}\n` : `${formatTime('%b %d %T', at)} ${node} ${by}: ${text}\n`;
  return (await run.order({ ask: 'journal', node }))
    .filter(({ unit, at }) => at >= since && (units.length === 0 || units.includes(unit)))
    .map(format);
}

/** `journalctl`: the log of containerd's and the kubelet's units. */
export const journalctl: NodeTool = async (run) => {
  const o = parseOptions(
    run.args,
    'u|unit= n|lines= S|since= o|output= f|follow r|reverse e|pager-end x|catalog l|full no-pager',
  );
  const format = o.value('o') ?? 'short';
  if (format !== 'short' && format !== 'cat') throw new NotModelled(`-o ${format}`);
  const since = o.has('S') ? parseMoment(o.value('S')!, run.transport.now()) : 0;
  const read = (): Promise<string[]> =>
    journalLines(run, o.values('u').map(unitName), { since, isBare: format === 'cat' });
  run.err(
    'note: not modelled: the rest of the journal. Only starts, stops, errors, and Events are shown\n',
  );
  let lines = await read();
  const last = lines.slice(Math.max(0, lines.length - o.number('n', o.has('f') ? 10 : Infinity)));
  run.out((o.has('r') ? last.reverse() : last).join('') || '-- No entries --\n');
  while (o.has('f') && !run.signal.aborted) {
    await run.transport.sleep(SECOND, run.signal);
    const shown = new Set(lines);
    lines = await read();
    run.out(lines.filter((line) => !shown.has(line)).join(''));
  }
};
