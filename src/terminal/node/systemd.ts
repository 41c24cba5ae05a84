import { formatTime } from '../../engine/shell/text/formatTime.ts';
import { NotModelled } from '../../engine/shell/ToolError.ts';
import { parseMoment } from '../../engine/shell/tools/date.ts';
import { parseOptions } from '../../engine/shell/tools/options.ts';
import { SECOND } from '../../engine/sim/time.ts';
import type { NodeRun, NodeTool } from './NodeTool.ts';
import { sendFault } from './NodeTool.ts';

const UNITS = new Map([
  ['containerd', 'containerd container runtime'],
  ['kubelet', 'kubelet: The Kubernetes Node Agent'],
]);

/** Exit codes of systemctl. */
const INACTIVE = 3;
const NO_UNIT = 4;
const NOT_INSTALLED = 5;

const unitName = (word: string): string => word.replace(/\.service$/, '');

async function journalLines(run: NodeRun, units: readonly string[], since = 0): Promise<string[]> {
  const node = run.machine.name;
  return (await run.order({ ask: 'journal', node }))
    .filter(({ unit, at }) => at >= since && (units.length === 0 || units.includes(unit)))
    .map(({ at, by, text }) => `${formatTime('%b %d %T', at)} ${node} ${by}: ${text}\n`);
}

async function onUnit(run: NodeRun, verb: string, unit: string, lines: number): Promise<number> {
  const { machine, out, err } = run;
  const isActive = machine.running.includes(unit);
  if (!UNITS.has(unit)) {
    const isStatus = verb === 'status';
    err(
      isStatus
        ? `Unit ${unit}.service could not be found.\n`
        : `Failed to ${verb} ${unit}.service: Unit ${unit}.service not found.\n`,
    );
    if (/^(?:etcd|kube-)/.test(unit)) err(`hint: ${unit} runs in a Pod; see crictl ps\n`);
    return isStatus ? NO_UNIT : NOT_INSTALLED;
  }
  if (verb === 'start' || verb === 'stop' || verb === 'restart') {
    if (verb !== (isActive ? 'start' : 'stop'))
      await sendFault(run, {
        kind: isActive ? verb : 'start',
        target: `${machine.name}/${unit}`,
        how: 'term',
      });
  } else if (verb === 'is-enabled') out('enabled\n');
  else if (verb === 'is-active') out(isActive ? 'active\n' : 'inactive\n');
  else if (verb === 'status') {
    out(`${isActive ? '●' : '○'} ${unit}.service - ${UNITS.get(unit)}
     Loaded: loaded (/usr/lib/systemd/system/${unit}.service; enabled; preset: enabled)
     Active: ${isActive ? 'active (running)' : 'inactive (dead)'}

${(await journalLines(run, [unit])).slice(-lines || Infinity).join('')}`);
  } else if (verb !== 'enable') throw new NotModelled(`systemctl ${verb}`);
  return !isActive && (verb === 'status' || verb === 'is-active') ? INACTIVE : 0;
}

const reboot: NodeTool = (run) =>
  sendFault(run, { kind: 'restart', target: run.machine.name, how: 'power' });

/** Both units are always enabled and their files never change: `enable` and `daemon-reload` do nothing. */
const systemctl: NodeTool = async (run) => {
  const o = parseOptions(run.args, 'now no-pager l|full a|all t|type= n|lines=');
  const [verb = 'list-units', ...units] = o.operands;
  if (verb === 'reboot') return reboot(run);
  if (verb === 'list-units' || verb === 'list-unit-files') {
    for (const [unit, title] of UNITS) {
      const state = run.machine.running.includes(unit) ? 'active   running' : 'inactive dead   ';
      const rest = verb === 'list-units' ? `loaded ${state} ${title}` : 'enabled enabled';
      run.out(`${`${unit}.service`.padEnd(19)}${rest}\n`);
    }
    return 0;
  }
  if (units.length === 0 && verb !== 'daemon-reload')
    throw new NotModelled(`systemctl ${verb} without a unit`);
  let code = 0;
  for (const unit of units)
    code =
      (await onUnit(
        run,
        verb === 'enable' && o.has('now') ? 'start' : verb,
        unitName(unit),
        o.number('n', 10),
      )) || code;
  return code;
};

const journalctl: NodeTool = async (run) => {
  const o = parseOptions(run.args, 'u|unit= n|lines= S|since= f|follow r|reverse e x l no-pager');
  const since = o.has('S') ? parseMoment(o.value('S')!, run.transport.now()) : 0;
  const read = (): Promise<string[]> => journalLines(run, o.values('u').map(unitName), since);
  run.err(
    "journalctl: not modelled: the units' own log lines; these are stops, starts and Events\n",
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

/** The programs that manage the kubelet, containerd and the machine. */
export const SYSTEMD_TOOLS: Readonly<Record<string, NodeTool>> = {
  systemctl,
  journalctl,
  reboot,
  service: (run) => systemctl({ ...run, args: run.args.toReversed() }),
};
