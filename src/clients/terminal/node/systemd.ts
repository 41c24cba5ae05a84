import { ENABLED_FOLDER, LOCAL_UNIT_FOLDER } from '../../../engine/api/nodePaths.ts';
import { NotModelled, ToolError } from '../../../engine/shell/ToolError.ts';
import type { Options } from '../../../engine/shell/tools/options.ts';
import { parseOptions } from '../../../engine/shell/tools/options.ts';
import type { UnitStatus } from '../../../engine/startup/Unit.ts';
import { journalctl, journalLines, unitName } from './journalctl.ts';
import { onNodeDisk } from './NodeFiles.ts';
import type { NodeRun, NodeTool } from './NodeTool.ts';
import { sendFault } from './NodeTool.ts';
import { enablement, LOAD_ERRORS, statusText, SUB_STATES } from './unitStatus.ts';

/** A verb of systemctl for one unit. Returns its exit code. */
type Verb = (run: NodeRun, unit: UnitStatus, o: Options) => number | Promise<number>;

/** Exit codes of systemctl. */
const INACTIVE = 3;
const NO_UNIT = 4;
const NOT_INSTALLED = 5;

function warnOfChange({ err }: NodeRun, { name, needsReload }: UnitStatus): void {
  if (needsReload)
    err(
      `Warning: The unit file, source configuration file or drop-ins of ${name}.service changed on disk. Run 'systemctl daemon-reload' to reload units.\n`,
    );
}

async function reload({ order, machine }: NodeRun): Promise<void> {
  await order({ ask: 'command', command: { do: 'reloadUnits', machine: machine.name } });
}

async function currentState({ order, machine }: NodeRun, unit: UnitStatus): Promise<UnitStatus> {
  const now = await order({ ask: 'machine', node: machine.name });
  return now?.units.find(({ name }) => name === unit.name) ?? unit;
}

const control =
  (kind: 'start' | 'stop' | 'restart'): Verb =>
  async (run, unit) => {
    const service = `${unit.name}.service`;
    warnOfChange(run, unit);
    if (kind !== 'stop' && unit.load !== 'loaded') {
      run.err(`Failed to ${kind} ${service}: Unit ${service} ${LOAD_ERRORS[unit.load]}.\n`);
      return unit.load === 'not-found' ? NOT_INSTALLED : 1;
    }
    if (unit.active === (kind === 'start' ? 'active' : kind === 'stop' ? 'inactive' : '')) return 0;
    await sendFault(run, { kind, target: `${run.machine.name}/${unit.name}`, how: 'term' });
    if (kind === 'stop') return 0;
    const { unmodelled, result } = await currentState(run, unit);
    if (unmodelled.length > 0) run.err(`${unit.name}: not modelled: ${unmodelled.join(', ')}\n`);
    // systemd waits only for containerd to be ready.
    if (!result || (result === 'exit-code' && unit.name === 'kubelet')) return 0;
    const cause =
      result === 'resources'
        ? 'of unavailable resources or another system error'
        : 'the control process exited with error code';
    run.err(
      `Job for ${service} failed because ${cause}.\nSee "systemctl status ${service}" and "journalctl -xeu ${service}" for details.\n`,
    );
    return 1;
  };

/** Creates or removes the link that enables or masks a unit, and reloads. */
const linking =
  (folder: string, isOn: boolean, now: 'start' | 'stop' | undefined): Verb =>
  async (run, unit, o) => {
    const path = `${folder}/${unit.name}.service`;
    const target = folder === ENABLED_FOLDER ? unit.paths[0]! : '/dev/null';
    if (isOn && folder === ENABLED_FOLDER && unit.load === 'masked')
      throw new ToolError(`Failed to enable unit: Unit file ${target} is masked.`);
    await onNodeDisk(run, (files) => {
      const old = files.find(path, false);
      if (isOn === (old?.kind === 'link') || (old && old.kind !== 'link')) return;
      if (isOn) files.makeDirectories(folder);
      if (isOn) files.link(path, target);
      else files.remove(path);
      run.err(isOn ? `Created symlink ${path} → ${target}.\n` : `Removed "${path}".\n`);
    });
    await reload(run);
    return now && o.has('now') ? control(now)(run, await currentState(run, unit), o) : 0;
  };

/** A verb that prints a state, and fails unless it is the wanted one. */
const asking =
  (read: (unit: UnitStatus) => string, wanted: string, code: number): Verb =>
  ({ out }, unit, o) => {
    if (!o.has('q')) out(`${read(unit)}\n`);
    return read(unit) === wanted ? 0 : code;
  };

const VERBS: Readonly<Record<string, Verb>> = {
  start: control('start'),
  stop: control('stop'),
  restart: control('restart'),
  enable: linking(ENABLED_FOLDER, true, 'start'),
  disable: linking(ENABLED_FOLDER, false, 'stop'),
  mask: linking(LOCAL_UNIT_FOLDER, true, 'stop'),
  unmask: linking(LOCAL_UNIT_FOLDER, false, undefined),
  'is-active': asking((unit) => unit.active, 'active', INACTIVE),
  'is-failed': asking((unit) => unit.active, 'failed', 1),
  'is-enabled': asking(enablement, 'enabled', 1),
  async status(run, unit, o) {
    warnOfChange(run, unit);
    const lines = (await journalLines(run, [unit.name])).slice(-o.number('n', 10) || Infinity);
    run.out(
      statusText(unit, run.transport.now()) + (lines.length > 0 ? `\n${lines.join('')}` : ''),
    );
    return unit.active === 'active' ? 0 : INACTIVE;
  },
  cat({ machine, out, err }, { name, paths, needsReload }) {
    const files = new Map(machine.files);
    if (needsReload)
      err(
        `# Warning: ${name}.service changed on disk, the version systemd has loaded is outdated.\n# Run 'systemctl daemon-reload' to reload units.\n`,
      );
    out(paths.map((path) => `# ${path}\n${files.get(path)?.text ?? ''}`).join('\n'));
    return 0;
  },
};

/** Services that guides start or stop while they prepare a machine. */
const SETUP_UNITS =
  /^(?:nfs|rpc|(?:open-)?iscsi|multipath|firewalld|ufw|NetworkManager|chrony|ntp)/;

function noUnit({ err }: NodeRun, verb: string, unit: string): number {
  const isStatus = verb === 'status';
  err(
    isStatus
      ? `Unit ${unit}.service could not be found.\n`
      : `Failed to ${verb} ${unit}.service: Unit ${unit}.service not found.\n`,
  );
  if (/^(?:etcd|kube-)/.test(unit))
    err(
      `hint: ${unit} runs in a Pod, not as a systemd service. To see its container, run "crictl ps"\n`,
    );
  if (SETUP_UNITS.test(unit))
    err(
      `note: not modelled: the ${unit} service. You can skip this step, because volumes and networking work without it\n`,
    );
  return isStatus ? NO_UNIT : NOT_INSTALLED;
}

function listUnits({ machine, out }: NodeRun, verb: string, o: Options): void {
  for (const unit of machine.units) {
    const { name, load, active, description } = unit;
    const state = `${load} ${active.padEnd(8)} ${SUB_STATES[active].padEnd(7)} ${description}`;
    const rest = verb === 'list-units' ? state : `${enablement(unit)} enabled`;
    if (!o.has('failed') || active === 'failed') out(`${`${name}.service`.padEnd(19)}${rest}\n`);
  }
}

const reboot: NodeTool = (run) =>
  sendFault(run, { kind: 'restart', target: run.machine.name, how: 'power' });

const powerOff: NodeTool = async (run) => {
  if (!run.nodeFiles)
    throw new NotModelled('powering off this machine (use "minikube node stop NAME" for a node)');
  const { name } = run.machine;
  await sendFault(run, { kind: 'stop', target: name, how: 'power' });
  run.err(`hint: to power it on again, run "minikube node start ${name}"\n`);
};

const shutdown: NodeTool = (run) => {
  const o = parseOptions(run.args, 'h H|halt P|poweroff r|reboot');
  if (!/^(?:now|\+?0)$/.test(o.operands[0] ?? ''))
    throw new NotModelled('a scheduled shutdown (use "shutdown now")');
  return o.has('r') ? reboot(run) : powerOff(run);
};

const systemctl: NodeTool = async (run) => {
  const o = parseOptions(run.args, 'now no-pager failed q|quiet l|full a|all t|type= n|lines=');
  const [verb = 'list-units', ...names] = o.operands;
  if (verb === 'reboot') return reboot(run);
  if (verb === 'poweroff' || verb === 'halt') return powerOff(run);
  if (verb === 'daemon-reload' || verb === 'daemon-reexec') return reload(run);
  if (verb === 'list-units' || verb === 'list-unit-files') return listUnits(run, verb, o);
  if (!Object.hasOwn(VERBS, verb)) throw new NotModelled(`systemctl ${verb}`);
  if (names.length === 0) throw new NotModelled(`systemctl ${verb} without a unit`);
  let code = 0;
  for (const name of names.map(unitName)) {
    const unit = run.machine.units.find((u) => u.name === name);
    const exists = unit && (unit.load !== 'not-found' || unit.active === 'active');
    code = (exists ? await VERBS[verb]!(run, unit, o) : noUnit(run, verb, name)) || code;
  }
  return code;
};

/** The programs that manage the kubelet, containerd and the machine. */
export const SYSTEMD_TOOLS: Readonly<Record<string, NodeTool>> = {
  systemctl,
  journalctl,
  reboot,
  shutdown,
  poweroff(run) {
    parseOptions(run.args, 'f|force');
    return powerOff(run);
  },
  service: (run) => systemctl({ ...run, args: run.args.toReversed() }),
};
