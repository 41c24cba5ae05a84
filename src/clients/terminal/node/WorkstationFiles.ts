import { MANIFEST_FOLDER } from '../../../engine/api/ClusterCommand.ts';
import type { FileNode } from '../../../engine/shell/FileSystem.ts';
import { dirName } from '../../../engine/shell/paths.ts';
import { FileError } from '../../../engine/shell/ToolError.ts';
import type { ShellFiles } from '../HomeFiles.ts';
import { HomeFiles } from '../HomeFiles.ts';
import { firstNode } from './firstNode.ts';
import type { OwnKubeconfig } from '../OwnKubeconfig.ts';
import { kubeconfigPaths, ownKubeconfig } from '../OwnKubeconfig.ts';
import type { Workstation } from '../Workstation.ts';

const OF_CONTROL_PLANE = /\/(?:etcd|kube-(?:apiserver|scheduler|controller-manager))\.yaml$/;

/** The terminal's files. One that is written to the folder of static Pods goes to the first node too, as courses assume. */
export class WorkstationFiles extends HomeFiles {
  readonly #kubeconfig: OwnKubeconfig;
  readonly #kubeconfigPaths = kubeconfigPaths(this.home);
  readonly #reach: Pick<Workstation, 'order' | 'clusters'>;
  readonly #onError: (message: string) => void;

  constructor(
    host: ShellFiles | undefined,
    now: number,
    reach: Pick<Workstation, 'order' | 'clusters' | 'config'>,
    onError: (message: string) => void,
  ) {
    super(host, now);
    this.#kubeconfig = ownKubeconfig(reach.config);
    for (const path of this.#kubeconfigPaths) this.provide(path, '');
    this.#reach = reach;
    this.#onError = onError;
    this.provideDirectory(MANIFEST_FOLDER);
  }

  /** The kubeconfig is kept outside, for all shells. An empty file marks its place, and hides that of the host. */
  override get(path: string): FileNode | undefined {
    const file = this.#kubeconfigPaths.find((one) => path === one || path === dirName(one));
    if (!file) return super.get(path);
    const { node } = this.#kubeconfig;
    if (node) this.provide(file, '');
    return path === file ? node : super.get(path);
  }

  override remove(path: string, isReplaced = false): void {
    const isKubeconfig = this.#kubeconfigPaths.includes(path);
    if (isKubeconfig) this.#kubeconfig.node = undefined;
    super.remove(path, isKubeconfig || isReplaced);
  }

  /** Lists no copies, so that a pattern reaches the node unexpanded. */
  override list(path: string): readonly string[] {
    return path === MANIFEST_FOLDER ? [] : super.list(path);
  }

  override put(path: string, file: FileNode): void {
    if (this.#kubeconfigPaths.includes(path)) {
      this.#kubeconfig.node = file;
      this.noteUnstored(path, 'write');
      return this.provide(path, '');
    }
    if (dirName(path) === MANIFEST_FOLDER) {
      const [{ order }, machine] = [this.#reach, firstNode(this.#reach)];
      if (!order || OF_CONTROL_PLANE.test(path))
        throw new FileError(path, `is on a node. Log in first with "ssh ${machine}"`);
      const command = { do: 'writeFile', machine, path, file } as const;
      order({ ask: 'command', command }).catch((error: Error) =>
        this.#onError(`${path}: ${error.message}\n`),
      );
    }
    super.put(path, file);
  }
}
