import type { Flags } from '../../startup/Flags.ts';
import { containerFlags } from '../../startup/Flags.ts';
import type { OwnContainer } from '../../startup/OwnContainer.ts';
import { ProgramExit } from '../../startup/ProgramExit.ts';
import type { CauseKind, FailureCause } from '../../startup/ProgramFailure.ts';
import type { Host } from '../members/EtcdCluster.ts';
import { ETCD_FLAGS } from './etcdFlags.ts';
import type { EtcdLine } from './etcdLog.ts';
import { etcdLine } from './etcdLog.ts';

/** One start of etcd in its container. */
export class Launch {
  readonly container: OwnContainer;
  readonly flags: Flags;
  readonly host: Host;
  readonly now: number;

  /** Throws `ProgramExit` when the command line cannot be parsed. */
  constructor(container: OwnContainer, host: Host, now: number) {
    this.container = container;
    this.flags = containerFlags(ETCD_FLAGS, container);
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
