import { dottedSysctl } from '../../api/core/pod/safeSysctls.ts';
import type { Tool } from '../../shell/Tool.ts';
import { FileError, NotModelled, ToolError } from '../../shell/ToolError.ts';
import { parseOptions } from '../../shell/tools/options.ts';
import type { NewContainer } from '../Cri.ts';
import type { Container } from './Container.ts';

/** Linux's defaults for parameters that manifests often set; containerd changes the two for unprivileged users. */
const DEFAULTS: Readonly<Record<string, string>> = {
  'kernel.shm_rmid_forced': '0',
  'net.core.somaxconn': '4096',
  'net.ipv4.ip_local_port_range': '32768\t60999',
  'net.ipv4.ip_unprivileged_port_start': '0',
  'net.ipv4.ping_group_range': '0\t2147483647',
  'net.ipv4.tcp_fin_timeout': '60',
  'net.ipv4.tcp_keepalive_intvl': '75',
  'net.ipv4.tcp_keepalive_probes': '9',
  'net.ipv4.tcp_keepalive_time': '7200',
  'net.ipv4.tcp_syncookies': '1',
  'net.ipv4.tcp_tw_reuse': '2',
  'net.ipv4.ip_forward': '1',
  'fs.file-max': '9223372036854775807',
  'fs.inotify.max_user_instances': '128',
  'vm.max_map_count': '65530',
  'vm.overcommit_memory': '1',
  'vm.swappiness': '60',
};

const NO_EFFECT = 'the effect of kernel parameters; only this container reads the new value';

const pathOf = (name: string): string => `/proc/sys/${dottedSysctl(name).replaceAll('.', '/')}`;

/** Returns the files of `/proc/sys` by path: the defaults, and the Pod's `sysctls` over them. */
export function sysctlFiles({ sysctls = [] }: NewContainer): Readonly<Record<string, string>> {
  const own = sysctls.map(
    ({ name = '', value = '' }) => [name, value.replace(/ +/g, '\t')] as const,
  );
  return Object.fromEntries(
    [...Object.entries(DEFAULTS), ...own].map(([name, value]) => [pathOf(name), `${value}\n`]),
  );
}

/** Returns `sysctl`. Only a privileged container can write. */
export function sysctl(container: Container): Tool {
  return (c) => {
    const o = parseOptions(c.args, 'w|write n|values q|quiet e|ignore');
    if (o.operands.length === 0) throw new ToolError('no variables specified');
    for (const operand of o.operands) {
      const [name = '', value] = operand.split(/=(.*)/s);
      const path = pathOf(name);
      const file = c.files.find(path);
      if (file?.kind !== 'file') throw new NotModelled(`the parameter ${name}`);
      if (value !== undefined) {
        try {
          c.files.write(path, `${value}\n`);
        } catch (error) {
          if (!(error instanceof FileError)) throw error;
          const key = c.busybox ? `error setting key '${name}'` : `setting key "${name}"`;
          throw new ToolError(`${key}: ${error.reason}`);
        }
        c.err(`sysctl: not modelled: ${NO_EFFECT}\n`);
        container.report(c.pid, NO_EFFECT);
        if (o.has('q')) continue;
      }
      c.out(`${o.has('n') ? '' : `${dottedSysctl(name)} = `}${c.files.read(path)}`);
    }
    return 0;
  };
}
