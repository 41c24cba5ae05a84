import { argvOf } from './argvOf.ts';
import type { ContainerdActor } from './ContainerdActor.ts';

/** The container that currently runs a process of the cluster. Implements `addons/OwnContainer.ts`. */
export class DaemonContainer {
  readonly #actor: ContainerdActor;
  readonly #program: string;

  constructor(actor: ContainerdActor, program: string) {
    this.#actor = actor;
    this.#program = program;
  }

  get ip(): string {
    const id = this.#id();
    return id === undefined ? '' : this.#actor.containerd.programs.hostOf(id).ip;
  }

  /** When the newest sandbox of its Pod was created, in µs; 0 without a container. */
  get podStartedAt(): number {
    const { containerd } = this.#actor;
    const uid = containerd.container(this.#id() ?? '')?.podUid ?? '';
    return containerd.state.pods.get(uid)?.sandboxes[0]?.createdAt ?? 0;
  }

  flag(name: string): string | undefined {
    const spec = this.#actor.containerd.state.specs.get(this.#id() ?? '');
    const word = spec && argvOf(spec).findLast((w) => `${w}=`.startsWith(`--${name}=`));
    return word && (word.split('=')[1] ?? 'true');
  }

  file(path: string): string {
    const id = this.#id();
    return id === undefined ? '' : this.#actor.containerd.files.text(id, path);
  }

  log(line: string): void {
    const id = this.#id();
    if (id === undefined) return;
    this.#actor.sim.changes(this.#actor);
    this.#actor.containerd.write(id, { stdout: `${line}\n` });
  }

  #id(): string | undefined {
    const { daemons } = this.#actor.containerd.processes.state;
    const process = `${this.#actor.machine}/${this.#program}`;
    return daemons.keys().find((id) => daemons.get(id) === process);
  }
}
