import { quantityValue } from '../../api/quantity.ts';
import { signalCode } from '../../shell/system/signals.ts';
import type { Tool, ToolContext, Wait } from '../../shell/Tool.ts';
import { ToolError } from '../../shell/ToolError.ts';
import { printLines } from '../../shell/tools/input.ts';
import { parseOptions } from '../../shell/tools/options.ts';
import { after, isOver } from '../../shell/tools/process/running.ts';
import { parseDuration, parseSize } from '../../shell/tools/units.ts';

/** The Go program of the image vish/stress, which has its own flags. It allocates all at once. */
function goStress(c: ToolContext): Wait {
  const args = c.args.map((arg) => arg.replace(/^-(?=[a-z])/, '--'));
  const o = parseOptions(args, 'cpus= mem-total= mem-alloc-size= mem-alloc-sleep= logtostderr');
  const [cores, memory = '0'] = [o.number('cpus', 0), o.value('mem-total')];
  c.err(
    `Allocating "${memory}" memory\n${'Spawning a thread to consume CPU\n'.repeat(Math.min(cores, 64))}`,
  );
  c.onSignal('TERM', 'handle');
  return { cores, memoryBytes: quantityValue(memory) || 0 };
}

function begin(c: ToolContext): Wait {
  if (c.args.some((arg) => /^--?(cpus|mem-|logtostderr)/.test(arg))) return goStress(c);
  const o = parseOptions(
    c.args,
    'c|cpu= cpu-load= m|vm= vm-bytes= vm-hang= vm-keep t|timeout= v|verbose',
  );
  const [cpu, vm] = [o.number('c', 0), o.number('m', 0)];
  if (cpu + vm === 0)
    throw new ToolError('usage: stress [--cpu N] [--vm N] [--vm-bytes B] [--timeout T]');
  c.out(`${c.name}: info: [${c.pid}] dispatching hogs: ${cpu} cpu, 0 io, ${vm} vm, 0 hdd\n`);
  return {
    ...after(c, parseDuration(o.value('t') ?? '0', false) || Infinity),
    cores: (cpu * o.number('cpu-load', 100)) / 100 + (o.has('vm-hang') ? 0 : vm),
    memoryBytes:
      (c.name === 'stress' ? vm : Math.sign(vm)) * parseSize(o.value('vm-bytes') ?? '256M'),
  };
}

/** `stress` and `stress-ng`, as one process whose wait names the cores and memory that it uses. */
export const stress: Tool<Wait> = (c) => {
  c.state ??= begin(c);
  if (c.takeSignal()) return signalCode('TERM');
  if (!isOver(c, c.state)) return c.state;
  return printLines(c, [`${c.name}: info: [${c.pid}] successful run completed`]);
};
