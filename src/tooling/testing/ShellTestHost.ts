import { MemoryFiles } from '../../engine/shell/system/MemoryFiles.ts';
import { System } from '../../engine/shell/system/System.ts';
import type { SystemState } from '../../engine/shell/system/SystemState.ts';
import type { NewSession, Stream, SystemHost } from '../../engine/shell/SystemHost.ts';
import { standardTool } from '../../engine/shell/tools/standardTools.ts';
import { EPOCH, MINUTE } from '../../engine/sim/time.ts';

/** A host for tests of the shell. It passes the whole state through JSON between any two runs. */
export class ShellTestHost implements SystemHost {
  readonly fs = new MemoryFiles(['/work'], EPOCH);
  readonly hostname = 'box';
  readonly virtualTime = true;
  readonly busybox: boolean;
  readonly tool = standardTool;
  readonly session: number;
  readonly reported: string[] = [];
  system: System = new System(this);
  stdout = '';
  stderr = '';
  exitCode: number | undefined;
  runs = 0;
  #now: number;
  #seed = 1;

  /** Starts a command beside a process 1 that sleeps. */
  constructor(argv: readonly string[], more: Partial<NewSession> = {}, now = EPOCH) {
    this.#now = now;
    this.busybox = argv[0] === 'ash';
    const env = { PATH: '/usr/bin:/bin', HOME: '/home/me' };
    const base = { env, cwd: '/work', user: { uid: 0, gid: 0, groups: [] } };
    this.system.start({ ...base, argv: ['sleep', 'infinity'] });
    this.session = this.system.start({ ...base, argv, ...more });
  }

  now(): number {
    return this.#now;
  }

  random(): number {
    this.#seed = (this.#seed * 48_271) % 0x7fff_ffff;
    return this.#seed / 0x7fff_ffff;
  }

  output(_session: number, stream: Stream, text: string): void {
    this[stream] += text;
  }

  exited(pid: number, code: number): void {
    if (pid === this.session) this.exitCode = code;
  }

  notModelled(feature: string): void {
    this.reported.push(feature);
  }

  /** Lets virtual time pass. */
  advance(us = MINUTE): this {
    const end = this.#now + us;
    for (; this.#now <= end; this.runs++) {
      const next = this.system.run();
      this.system = new System(this, JSON.parse(JSON.stringify(this.system.save())) as SystemState);
      this.#now = next ?? Infinity;
    }
    this.#now = end;
    return this;
  }
}
