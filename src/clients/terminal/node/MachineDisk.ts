import type { MachineFile } from '../../../engine/api/ClusterCommand.ts';
import { Files } from '../../../engine/shell/Files.ts';
import { isWithin } from '../../../engine/shell/paths.ts';
import type { MachineView } from '../../../protocol/machine.ts';
import { NodeFiles } from './NodeFiles.ts';
import type { NodeRun } from './NodeTool.ts';

const ROOT = { cwd: '/', user: { uid: 0, gid: 0, groups: [] }, umask: 0o022 };

/** A machine's disk for a program that installs files. Each write is a command of the cluster. */
export class MachineDisk {
  /** The machine at the last write or `refresh`. */
  machine: MachineView;
  readonly #run: NodeRun;
  #files: Files | undefined;

  constructor(run: NodeRun) {
    this.#run = run;
    this.machine = run.machine;
  }

  /** Returns the content of a file; undefined for a directory or a missing file. */
  text(path: string): string | undefined {
    this.#files ??= new Files(new NodeFiles(this.#run.order, this.machine), ROOT, 0);
    const file = this.#files.find(path);
    return file?.kind === 'file' ? file.text : undefined;
  }

  has(path: string): boolean {
    return this.text(path) !== undefined;
  }

  /** Returns the paths of everything below a directory, contents before their parents. */
  below(directory: string): readonly string[] {
    const paths = this.machine.files.map(([path]) => path);
    return paths.filter((path) => path !== directory && isWithin(path, directory)).reverse();
  }

  /** Writes files in their order; null removes one. */
  async write(files: Readonly<Record<string, MachineFile | null>>): Promise<void> {
    const machine = this.machine.name;
    await Promise.all(
      Object.entries(files).map(([path, file]) =>
        this.#run.order({ ask: 'command', command: { do: 'writeFile', machine, path, file } }),
      ),
    );
    await this.refresh();
  }

  remove(paths: readonly string[]): Promise<void> {
    return this.write(Object.fromEntries(paths.map((path) => [path, null])));
  }

  async refresh(): Promise<void> {
    const node = this.machine.name;
    this.machine = (await this.#run.order({ ask: 'machine', node })) ?? this.machine;
    this.#files = undefined;
  }
}
