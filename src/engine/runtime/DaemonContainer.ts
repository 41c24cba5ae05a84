import { semanticEqual } from '../api/meta/semanticEqual.ts';
import { Files } from '../shell/Files.ts';
import { isWithin } from '../shell/paths.ts';
import type { Actor } from '../sim/Actor.ts';
import type { AddonContainer, ContainedProgram } from '../startup/OwnContainer.ts';
import { ProgramExit } from '../startup/ProgramExit.ts';
import type { FailureCause } from '../startup/ProgramFailure.ts';
import { argvOf } from './argvOf.ts';
import type { NewContainer } from './Cri.ts';
import { AREA, keyOfRoot } from './files/Disk.ts';
import { HOSTS } from './files/sharedFiles.ts';
import type { Socket } from './images/Image.ts';
import { imageOf } from './images/imageOf.ts';
import type { RuntimeView } from './RuntimeView.ts';

const ROOT = { cwd: '/', user: { uid: 0, gid: 0, groups: [] }, umask: 0 };

/** The container of an add-on's process. */
export class DaemonContainer implements AddonContainer {
  readonly #actor: Actor;
  readonly #runtime: RuntimeView;
  readonly #id: () => string | undefined;

  /** `id` returns the container that runs the process now. Without one, nothing is read or written. */
  constructor(actor: Actor, runtime: RuntimeView, id: () => string | undefined) {
    this.#actor = actor;
    this.#runtime = runtime;
    this.#id = id;
  }

  get ip(): string {
    return this.#pod.sandboxes[0]?.ip ?? '';
  }

  /** When the newest sandbox of its Pod was created, in µs; 0 without a container. */
  get podStartedAt(): number {
    return this.#pod.sandboxes[0]?.createdAt ?? 0;
  }

  get podUid(): string {
    return this.#spec?.podUid ?? '';
  }

  get image(): string {
    return this.#spec?.image ?? '';
  }

  get argv(): readonly string[] {
    return this.#spec ? argvOf(this.#spec) : [];
  }

  get env(): Readonly<Record<string, string>> {
    return this.#spec?.env ?? {};
  }

  get token(): AddonContainer['token'] {
    return this.#spec?.mounts
      ?.map(({ files }) => files?.['token']?.content)
      .find((content) => typeof content === 'object');
  }

  read(path: string): string | undefined {
    if (!this.#spec) return undefined;
    const { files } = this.#runtime;
    // The kubelet copies the node's file into such a Pod. It may name the cluster's endpoint.
    if (path === HOSTS && this.ip === '') return files.host.text(path);
    const text = files.text(this.#id()!, path);
    if (text !== '') return text;
    const file = new Files(files.of(this.#id()!), ROOT, this.#actor.now).find(path);
    return file?.kind === 'file' ? file.text : undefined;
  }

  hostPath(path: string): string | undefined {
    const mount = this.#spec?.mounts?.findLast((m) => isWithin(path, m.path));
    if (!mount?.source.startsWith(AREA.host)) return undefined;
    return keyOfRoot(mount).slice(AREA.host.length) + path.slice(mount.path.length);
  }

  log(line: string): void {
    if (!this.#spec) return;
    this.#actor.sim.changes(this.#actor);
    this.#runtime.write(this.#id()!, { stdout: `${line}\n` });
  }

  /** Replaces the ports on which its server listens. */
  listen(sockets: readonly Socket[]): void {
    const { programs } = this.#runtime;
    const [server] = programs.serversOf(this.#id() ?? '');
    if (!server || semanticEqual(server.sockets, sockets)) return;
    this.#actor.sim.changes(this.#actor);
    programs.replace(this.#id()!, server, { ...server, sockets });
  }

  notModelled(feature: string): void {
    this.log(`not modelled: ${feature}`);
    if (this.#spec) this.#runtime.write(this.#id()!, { notModelled: feature });
  }

  cripple(cause: FailureCause): void {
    this.#fail(cause, {});
  }

  recover(): void {
    this.#runtime.failures.clear(this.#pod.key);
  }

  exit(cause: FailureCause, code: number): void {
    this.#fail(cause, { exitCode: code });
    this.#end(code);
  }

  /** Lets a program read its configuration. Returns false when that ends it. */
  configure(program: ContainedProgram): boolean {
    try {
      this.recover();
      program.configure(this);
      return true;
    } catch (error) {
      if (!(error instanceof ProgramExit)) throw error;
      if (error.failure) this.#fail(error.failure, { exitCode: error.code });
      else this.log(error.message);
      this.#end(error.code);
      return false;
    }
  }

  get #spec(): NewContainer | undefined {
    return this.#runtime.state.specs.get(this.#id() ?? '');
  }

  get #pod() {
    return this.#runtime.pod(this.podUid);
  }

  #fail(cause: FailureCause, end: { readonly exitCode?: number }): void {
    if (!this.#spec) return;
    this.log(cause.log);
    const program = imageOf(this.image).main;
    this.#runtime.failures.record({ ...cause, ...end, program, pod: this.#pod.key });
  }

  #end(code: number): void {
    if (this.#spec) this.#actor.after(0, 'containerd.exit', { id: this.#id()!, code });
  }
}
