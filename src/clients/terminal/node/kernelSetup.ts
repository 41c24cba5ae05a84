import { dottedSysctl } from '../../../engine/api/core/pod/safeSysctls.ts';
import { switchAt } from '../../../engine/network/kernel/kernelSwitches.ts';
import { sysctlFiles, sysctlPath } from '../../../engine/shell/kernelParameters.ts';
import type { Tool, ToolContext } from '../../../engine/shell/Tool.ts';
import { NotModelled, ToolError } from '../../../engine/shell/ToolError.ts';
import { parseOptions } from '../../../engine/shell/tools/options.ts';

/** The parameters in which a node differs from a container. */
export const NODE_PARAMETERS = Object.entries({
  'net.bridge.bridge-nf-call-ip6tables': '1',
  'net.bridge.bridge-nf-call-iptables': '1',
  'net.ipv4.ip_unprivileged_port_start': '1024',
  'net.ipv4.ping_group_range': '1 0',
}).map(([name, value]) => ({ name, value }));

/** The modules that every node has loaded. */
const MODULES =
  `overlay br_netfilter bridge vxlan nf_conntrack nf_nat nf_tables ip_tables ip_set ip_vs
ip_vs_rr ip_vs_wrr ip_vs_lc ip_vs_wlc ip_vs_sh`.split(/\s/);

const SETTINGS = '/etc/sysctl.conf';
const SETTINGS_FOLDER = '/etc/sysctl.d';

type Format = (name: string, value: string) => string;

/** Sets and prints a parameter, or warns if it cannot get another value. */
function setParameter(c: ToolContext, assignment: string, format: Format): void {
  const [name = '', wanted] = assignment.split(/=(.*)/s).map((part) => part.trim());
  const path = sysctlPath(name);
  const isSwitch = switchAt(path) !== undefined;
  const isLive = isSwitch && c.files.find(path) !== undefined;
  if (isSwitch && wanted !== undefined) {
    if (!/^[01]$/.test(wanted)) throw new ToolError(`setting key "${name}": Invalid argument`);
    if (isLive) c.files.write(path, `${wanted}\n`);
    else c.err(`hint: to change ${name} on a node, run "ssh NODE" first\n`);
  }
  const value = (isLive ? c.files.read(path) : sysctlFiles(NODE_PARAMETERS)[path])?.trim();
  if (wanted === undefined && value === undefined) throw new NotModelled(`the parameter ${name}`);
  if (wanted === undefined || wanted.replace(/\s+/g, '\t') === value)
    c.out(format(dottedSysctl(name), value!));
  else if (!isSwitch) {
    const rest = value === undefined ? '' : `; it stays ${value}`;
    c.err(`sysctl: not modelled: changing ${name} on a node${rest}\n`);
  }
}

function systemSettings({ files }: ToolContext): readonly string[] {
  const names = files.find(SETTINGS_FOLDER) ? files.list(SETTINGS_FOLDER) : [];
  const own = names.filter((name) => name.endsWith('.conf')).sort();
  return [...own.map((name) => `${SETTINGS_FOLDER}/${name}`), SETTINGS].filter((p) =>
    files.find(p),
  );
}

const sysctl: Tool = (c) => {
  const o = parseOptions(c.args, 'w|write n|values q|quiet e|ignore a|all p|load system');
  const format: Format = (name, value) =>
    o.has('q') ? '' : `${o.has('n') ? '' : `${name} = `}${value}\n`;
  if (o.has('p') || o.has('system')) {
    const given = o.operands.length > 0 ? o.operands : [SETTINGS].filter((p) => c.files.find(p));
    for (const path of o.has('p') ? given : systemSettings(c)) {
      if (!o.has('p') && !o.has('q')) c.out(`* Applying ${path} ...\n`);
      for (const line of c.files.read(path).match(/^\s*\w.*=.*/gm) ?? [])
        setParameter(c, line, format);
    }
    return 0;
  }
  const all = Object.keys(sysctlFiles(NODE_PARAMETERS)).map((p) => p.slice('/proc/sys/'.length));
  const operands = o.has('a') ? all.sort() : o.operands;
  if (operands.length === 0) throw new ToolError('no variables specified');
  if (o.has('a'))
    c.err('note: not modelled: other kernel parameters. A real node would list many more\n');
  for (const operand of operands) setParameter(c, operand, format);
  return 0;
};

const modprobe: Tool = (c) => {
  const o = parseOptions(c.args, 'a|all q|quiet v|verbose');
  if (o.operands.length === 0) throw new ToolError('ERROR: missing parameters. See -h.');
  const other = o.operands
    .slice(0, o.has('a') ? undefined : 1)
    .find((name) => !MODULES.includes(name.replaceAll('-', '_')));
  if (other) throw new NotModelled(`the module ${other}; run "lsmod" to see the available modules`);
  return 0;
};

const swap: Tool = (c) => {
  if (parseOptions(c.args, 'a|all s|summary v|verbose show').operands.length > 0)
    throw new NotModelled('swap; it is always off on these nodes');
  return 0;
};

/** The programs with which the guides prepare a kernel for kubeadm. Every node is prepared already. */
export const KERNEL_SETUP_TOOLS: Readonly<Record<string, Tool>> = {
  sysctl,
  modprobe,
  lsmod(c) {
    c.err('note: not modelled: module sizes and dependencies. Only the module names are listed\n');
    c.out(['Module', ...MODULES, ''].join('\n'));
    return 0;
  },
  'swapon swapoff': swap,
};
