import { Flags } from '../../startup/Flags.ts';
import type { OwnContainer } from '../../startup/OwnContainer.ts';
import { ProgramExit } from '../../startup/ProgramExit.ts';
import type { CauseKind, FailureCause } from '../../startup/ProgramFailure.ts';
import { settingsOf } from '../../startup/SettingTable.ts';
import type { Host } from '../members/EtcdCluster.ts';
import { ETCD_FLAGS } from './etcdFlags.ts';
import type { EtcdLine } from './etcdLog.ts';
import { etcdLine } from './etcdLog.ts';

/** Reads the command line, and the variables such as `ETCD_NAME` that replace flags. */
function readFlags({ argv, env }: OwnContainer, now: number): Flags {
  const args = argv.slice(1);
  const given = new Flags(ETCD_FLAGS, args);
  const fromEnv = Object.entries(env).flatMap(([variable, value]) => {
    const name = variable
      .replace(/^ETCD_/, '')
      .toLowerCase()
      .replaceAll('_', '-');
    if (!variable.startsWith('ETCD_') || value === '' || !settingsOf(ETCD_FLAGS).has(name))
      return [];
    if (!given.has(name)) return `--${name}=${value}`;
    const log = etcdLine(now, 'shadowed', { 'environment-variable': variable });
    throw new ProgramExit({ kind: 'flag', log, setting: variable, value });
  });
  return new Flags(ETCD_FLAGS, [...fromEnv, ...args]);
}

/** One start of etcd in its container. */
export class Launch {
  readonly container: OwnContainer;
  readonly flags: Flags;
  readonly host: Host;
  readonly now: number;

  /** Throws `ProgramExit` when the command line cannot be parsed. */
  constructor(container: OwnContainer, host: Host, now: number) {
    this.container = container;
    this.flags = readFlags(container, now);
    const unmodelled = this.flags.unmodelled();
    if (unmodelled.length > 0) container.notModelled(unmodelled.join(', '));
    this.host = host;
    this.now = now;
  }

  /** Returns a cause that lies in a flag. */
  cause(flag: string, kind: CauseKind, line: EtcdLine, error: string): FailureCause {
    return this.flags.cause(flag, kind, etcdLine(this.now, line, error));
  }

  /** Returns the exception that ends the start. */
  exit(flag: string, kind: CauseKind, line: EtcdLine, error: string): ProgramExit {
    return new ProgramExit(this.cause(flag, kind, line, error), line === 'database' ? 2 : 1);
  }
}
