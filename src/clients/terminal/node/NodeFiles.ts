import type { FileNode, Mount } from '../../../engine/shell/FileSystem.ts';
import { dirName } from '../../../engine/shell/paths.ts';
import { MemoryFiles } from '../../../engine/shell/system/MemoryFiles.ts';
import { FileError } from '../../../engine/shell/ToolError.ts';
import type { MachineView } from '../../../protocol/machine.ts';
import type { SendOrder } from '../Clusters.ts';
import { HOME } from '../HomeFiles.ts';
import type { TerminalFiles } from '../Workstation.ts';
import { linkOf } from '../../../engine/bootstrap/files/FileSet.ts';
import { zoneFiles } from '../../../engine/shell/timeZone.ts';
import { Files } from '../../../engine/shell/Files.ts';
import type { NodeRun } from './NodeTool.ts';
import { CNI_CONFIG, CNI_CONFIG_NAME } from '../../../engine/api/cniConfig.ts';
import { CNI_FOLDER, EMPTY_FOLDERS } from '../../../engine/api/nodePaths.ts';
import { sysctlFiles } from '../../../engine/shell/kernelParameters.ts';
import { switchAt } from '../../../engine/network/kernel/kernelSwitches.ts';
import { NODE_PARAMETERS } from './kernelSetup.ts';

/** Files that configure a real node and that no simulated program reads. */
const UNREAD = /^\/(?:etc\/containerd|proc\/sys|sys\/class\/net)\//;

const PARAMETERS = sysctlFiles(NODE_PARAMETERS);

const MANIFEST = /\/manifests\/(?:etcd|kube-[a-z-]+)\.yaml$/;

function isOtherNetwork(path: string, { text }: FileNode): boolean {
  const isRead = dirName(path) === CNI_FOLDER && CNI_CONFIG_NAME.test(path);
  return isRead && text !== '' && text.trim() !== CNI_CONFIG.trim();
}

/** A copy of a machine's disk, which `sync` exchanges with the cluster. */
export class NodeFiles implements TerminalFiles {
  readonly directory = HOME;
  readonly home = HOME;
  /** A manifest of the control plane was edited since this was last reset. */
  hasEditedManifest = false;
  readonly #order: SendOrder;
  readonly #node: string;
  readonly #provided = new Map<string, string>();
  readonly #changes = new Map<string, FileNode | null>();
  #memory = new MemoryFiles();

  constructor(order: SendOrder, machine: MachineView) {
    this.#order = order;
    this.#node = machine.name;
    this.#load(machine);
  }

  /** Sends the changes and reads the disk again. Returns whether the machine is reachable. */
  async sync(): Promise<boolean> {
    await this.flush();
    const machine = await this.#order({ ask: 'machine', node: this.#node, withLogs: true });
    if (machine) this.#load(machine);
    return machine?.reachable === true;
  }

  /** Sends the changes to the cluster. */
  async flush(): Promise<void> {
    const changes = [...this.#changes];
    this.#changes.clear();
    await Promise.all(
      changes.map(([path, file]) =>
        this.#order({
          ask: 'command',
          command: { do: 'writeFile', machine: this.#node, path, file },
        }),
      ),
    );
  }

  get(path: string): FileNode | undefined {
    return this.#memory.get(path);
  }

  list(path: string): readonly string[] {
    return this.#memory.list(path);
  }

  put(path: string, file: FileNode): void {
    if (switchAt(path) && file.text !== '') {
      if (!/^[01]\s*$/.test(file.text)) throw new FileError(path, 'Invalid argument');
      return this.#change(path, file);
    }
    if (UNREAD.test(path) && this.get(path)?.text !== file.text) {
      // A redirection empties its file first.
      if (path.startsWith('/proc/') && file.text === '') return this.#set(path, file);
      if (file.text !== PARAMETERS[path]) this.#refuse(path);
    }
    if (path.startsWith('/proc/')) return this.#set(path, file);
    if (isOtherNetwork(path, file))
      throw new FileError(path, 'not modelled: another CNI configuration');
    this.hasEditedManifest ||= MANIFEST.test(path) && this.get(path) !== undefined;
    this.#change(path, file);
  }

  remove(path: string): void {
    if (UNREAD.test(path)) this.#refuse(path);
    this.#change(path, null);
  }

  mounts(): readonly Mount[] {
    return [{ path: '/', device: '/dev/vda1', type: 'ext4', readOnly: false }];
  }

  provide(path: string, text: string): void {
    this.#provided.set(path, text);
    if (!this.get(path)) this.#setText(path, text);
  }

  #refuse(path: string): never {
    throw new FileError(path, "not modelled: changes to a node's configuration");
  }

  /** A failure is reported by the next `sync`, which finds the machine gone. */
  #change(path: string, file: FileNode | null): void {
    if (this.#changes.size === 0) queueMicrotask(() => void this.flush().catch(() => undefined));
    this.#changes.set(path, file);
    this.#set(path, file);
  }

  #load({ files, installedAt }: MachineView): void {
    this.#memory = new MemoryFiles([], installedAt);
    for (const path of EMPTY_FOLDERS) this.#set(path, this.get('/')!);
    for (const [path, text] of [...this.#provided, ...zoneFiles(), ...Object.entries(PARAMETERS)])
      this.#setText(path, text);
    this.#set('/lib', linkOf('usr/lib', installedAt));
    for (const [path, file] of files) this.#set(path, file);
  }

  #setText(path: string, text: string): void {
    this.#set(path, { ...this.get('/')!, kind: 'file', mode: 0o600, text });
  }

  #set(path: string, file: FileNode | null): void {
    if (!file) return this.#memory.remove(path);
    if (!this.get(dirName(path))) this.#set(dirName(path), this.get('/')!);
    this.#memory.put(path, file);
  }
}

/** Runs an action on the files of a node, also from outside of `ssh`. */
export async function onNodeDisk<T>(
  {
    order,
    machine,
    transport,
    nodeFiles,
  }: Pick<NodeRun, 'order' | 'machine' | 'transport' | 'nodeFiles'>,
  action: (files: Files) => T | Promise<T>,
): Promise<T> {
  if (nodeFiles) return action(nodeFiles);
  const disk = new NodeFiles(order, machine);
  const result = await action(
    new Files(
      disk,
      { cwd: HOME, user: { uid: 0, gid: 0, groups: [] }, umask: 0o022 },
      transport.now(),
    ),
  );
  await disk.flush();
  return result;
}
