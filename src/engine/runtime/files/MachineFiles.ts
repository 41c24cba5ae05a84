import type { ClusterKeys } from '../../api/core/serviceaccount/token.ts';
import { clusterKeys } from '../../api/core/serviceaccount/token.ts';
import type { FileNode, FileSystem } from '../../shell/FileSystem.ts';
import { absolutePath, dirName, isWithin } from '../../shell/paths.ts';
import type { Actor } from '../../sim/Actor.ts';
import type { PMap } from '../../sim/PMap.ts';
import { ContainerFiles } from './ContainerFiles.ts';
import type { NewContainer } from '../Cri.ts';
import type { ContainerMount, ProjectedFiles } from './ContainerMount.ts';
import { AREA, Disk } from './Disk.ts';
import { directoryNode, fileNode } from '../../shell/fileNodes.ts';
import type { FileTree } from './FileTree.ts';
import { HostFiles } from './HostFiles.ts';
import { mountsOf } from './mountsOf.ts';
import { HOSTS, SHARED_FILES, sharedKey } from './sharedFiles.ts';
import type { PathType } from './installedType.ts';
import { installedType } from './installedType.ts';
import { withNewFiles } from './projectedTree.ts';
import { memoize } from '../../sim/memoize.ts';

/** Where the files of a machine come from, beside its disk. */
export interface FileSources {
  /** Returns the files of all machines. The first one's disk also stores the remote volumes. */
  readonly machines: () => readonly MachineFiles[];
  /** Returns the files of the packages and of kubeadm. */
  readonly installation: () => FileTree;
}

interface MachineFilesOptions extends FileSources {
  readonly entries: PMap<string, FileNode | null>;
  readonly specs: PMap<string, NewContainer>;
  /** Returns the files of the operating system around a path. */
  readonly system: (path: string) => FileTree;
  /** Is called for each container that can see a change. */
  readonly onChange: (container: string) => void;
}

/** Limits the containers in the cache of `isPristine`, which a large cluster has on every node. */
const PRISTINE_MAX = 8;

const SET_GID_AND_GROUP_ACCESS = 0o2070;

/** The directories that hold the installation. */
const INSTALLED = /^\/(?:etc|usr|var|$)/;

const hostPathOf = (key: string): string | undefined =>
  key.startsWith(AREA.host) ? key.slice(AREA.host.length) || '/' : undefined;

/** The files of a machine's containers and volumes. */
export class MachineFiles {
  readonly disk: Disk;
  readonly host: HostFiles;
  readonly #actor: Actor;
  readonly #options: MachineFilesOptions;
  /** Derived: the results of `isPristine` by container and directory, until a file or a spec changes. */
  readonly #pristine = new Map<string, (directory: string) => boolean>();
  #pristineVersion = 0;
  /** Derived. */
  readonly #views = new WeakMap<NewContainer, FileSystem>();
  #first: MachineFiles | undefined;

  constructor(actor: Actor, options: MachineFilesOptions) {
    this.#actor = actor;
    this.#options = options;
    this.disk = new Disk(options.entries);
    this.host = new HostFiles(this.disk, options.installation, (key, node) =>
      this.write(key, node),
    );
  }

  /** The keys for mounted tokens. */
  get keys(): ClusterKeys {
    return clusterKeys(this.#actor.sim);
  }

  /** Returns the file system of a container. It follows later updates of projected volumes. */
  of(id: string): FileSystem {
    return {
      get: (path) => this.#view(id).get(path),
      list: (path) => this.#view(id).list(path),
      put: (path, node, isRenamed) => this.#view(id).put(path, node, isRenamed),
      remove: (path) => this.#view(id).remove(path),
      mounts: () => this.#view(id).mounts(),
    };
  }

  /** Returns the text of a written or projected file, or ''. Ignores the image's files and links. */
  text(id: string, path: string): string {
    const spec = this.#options.specs.get(id);
    const mount = spec?.mounts?.findLast((m) => isWithin(path, m.path));
    if (!mount) {
      const key = (spec && sharedKey(spec, path)) ?? AREA.layer + id + path;
      return this.disk.get(key)?.text ?? spec?.files[path] ?? '';
    }
    const inner = (mount.subPath ? `/${mount.subPath}` : '') + path.slice(mount.path.length);
    if (!mount.files) return this.diskOf(mount.source).get(mount.source + inner)?.text ?? '';
    const content = mount.files[inner.slice(1)]?.content;
    return typeof content === 'string' ? content : '';
  }

  /** Returns whether a container's directory is still as its image has it. */
  isPristine(id: string, directory: string): boolean {
    const version = this.disk.entries.version + this.#options.specs.version;
    if (version !== this.#pristineVersion || this.#pristine.size > PRISTINE_MAX)
      this.#pristine.clear();
    this.#pristineVersion = version;
    let check = this.#pristine.get(id);
    if (!check) this.#pristine.set(id, (check = memoize((path) => this.#checkPristine(id, path))));
    return check(directory);
  }

  #checkPristine(id: string, directory: string): boolean {
    const { mounts = [], files } = this.#options.specs.get(id)!;
    if (Object.keys(files).some((path) => isWithin(path, directory))) return false;
    const isMounted = mounts.some(
      (m) => isWithin(m.path, directory) || isWithin(directory, m.path),
    );
    return !isMounted && !this.disk.get(AREA.layer + id + directory);
  }

  /** Resets `/etc/hosts`, writes the files of a built image, creates the missing roots of volumes, and applies `fsGroup`. */
  prepare(id: string, spec: NewContainer): void {
    const { mounts = [], built } = spec;
    const hosts = sharedKey(spec, HOSTS)!;
    if (this.disk.entries.has(hosts)) this.write(hosts, undefined);
    for (const path in built?.files)
      this.disk.entries.set(AREA.layer + id + path, built.files[path]!);
    for (const mount of mounts) {
      if (mount.files || mount.image) continue;
      const lostFound = `${mount.source}/lost+found`;
      const hasLostFound =
        mount.hasLostFound && (!this.nodeAt(mount.source) || this.nodeAt(lostFound));
      this.#prepareRoot(mount.source, mount);
      if (hasLostFound) this.#prepareRoot(lostFound, { ...mount, mode: 0o700 });
      if (mount.subPath) this.#prepareRoot(`${mount.source}/${mount.subPath}`, mount);
    }
  }

  /** Replaces the files of a projected volume in a container. */
  project(id: string, volume: string, files: ProjectedFiles): void {
    const writtenAt = this.#actor.now;
    const update = (mount: ContainerMount): ContainerMount =>
      mount.volume === volume && !mount.subPath ? withNewFiles(mount, files, writtenAt) : mount;
    const { specs, onChange } = this.#options;
    if (specs.change(id, (spec) => ({ ...spec, mounts: (spec.mounts ?? []).map(update) }))) {
      onChange(id);
    }
  }

  /** Changes the size of a disk in the containers that have mounted it with one. */
  resize({ source, sizeBytes }: { readonly source: string; readonly sizeBytes: number }): void {
    const isOutdated = (mount: ContainerMount): boolean =>
      mount.source === source && (mount.sizeBytes ?? sizeBytes) !== sizeBytes;
    const { specs } = this.#options;
    for (const id of specs.keys()) {
      const spec = specs.get(id)!;
      if (!spec.mounts?.some(isOutdated)) continue;
      const mounts = spec.mounts.map((m) => (isOutdated(m) ? { ...m, sizeBytes } : m));
      specs.set(id, { ...spec, mounts });
    }
  }

  /** Deletes the files of a disk, or of a folder on a file server. */
  removeRemote(name: string): void {
    const owner = this.#ownerOf(AREA.remote);
    this.#actor.sim.changes(owner.#actor);
    owner.disk.removeAll(AREA.remote + name);
  }

  /** Returns the disk that stores a key. */
  diskOf(key: string): Disk {
    return this.#ownerOf(key).disk;
  }

  /** Returns the file behind a key that the machine has without a write. */
  installed(key: string): FileNode | undefined {
    const path = hostPathOf(key);
    if (path === undefined) return undefined;
    const { system, installation } = this.#options;
    const own = system(path).get(path);
    if ((own && !own.unreadable) || !INSTALLED.test(path)) return own;
    return installation().get(path) ?? own;
  }

  /** Returns the names of such files in a directory. */
  installedNames(key: string): readonly string[] {
    const path = hostPathOf(key);
    const { system, installation } = this.#options;
    return path === undefined ? [] : [...system(path).list(path), ...installation().list(path)];
  }

  /** Returns an entry, or else a file that the node has from its installation. */
  nodeAt(key: string): FileNode | undefined {
    const disk = this.diskOf(key);
    if (disk.entries.get(key) !== null) return disk.get(key) ?? this.installed(key);
    const path = hostPathOf(key);
    return path === undefined ? disk.get(key) : this.host.get(path);
  }

  /** Returns what a mount of a key shows: a link of the node leads to its target. */
  rootAt(key: string): FileNode | undefined {
    const node = this.nodeAt(key);
    if (node?.kind !== 'link' || !key.startsWith(AREA.host)) return node;
    const target = absolutePath(dirName(key.slice(AREA.host.length)), node.text);
    const found = this.nodeAt(AREA.host + target);
    return found?.kind === 'file' ? found : node;
  }

  /** Returns the type of a path of the node, by its key. */
  typeAt(key: string): PathType | undefined {
    const installed = installedType(key.slice(AREA.host.length));
    if (installed && installed !== 'unlisted') return installed;
    const kind = this.rootAt(key)?.kind;
    return kind === 'link' ? 'unlisted' : (kind ?? installed);
  }

  /** Returns whether a key is in a directory of the node whose content is not listed. */
  isUnlisted(key: string): boolean {
    return key.startsWith(AREA.host) && installedType(key.slice(AREA.host.length)) === 'unlisted';
  }

  /** Sets an entry; undefined deletes it. */
  write(key: string, node: FileNode | null | undefined): void {
    const owner = this.#ownerOf(key);
    this.#actor.sim.changes(owner.#actor);
    if (node === undefined) owner.disk.entries.delete(key);
    else owner.disk.entries.set(key, node);
    if (key.startsWith(AREA.layer)) {
      this.#options.onChange(key.slice(AREA.layer.length).split('/', 1)[0]!);
    } else if (key.startsWith(AREA.remote)) {
      for (const machine of this.#options.machines()) machine.#notify(key);
    } else this.#notify(key);
  }

  #notify(key: string): void {
    this.#options.specs.forEach((spec, id) => {
      const isMounted = mountsOf(spec).some((mount) => !mount.files && isWithin(key, mount.source));
      if (!isMounted && !SHARED_FILES.some((path) => key === sharedKey(spec, path))) return;
      this.#actor.sim.changes(this.#actor);
      this.#options.onChange(id);
    });
  }

  #ownerOf(key: string): MachineFiles {
    return key.startsWith(AREA.remote) ? (this.#first ??= this.#options.machines()[0]!) : this;
  }

  #prepareRoot(key: string, { isFile, mode, group }: ContainerMount): void {
    const old = this.nodeAt(key);
    if (old && (group === undefined || old.gid === group)) return;
    const modifiedAt = this.#actor.now;
    const node = old ?? { ...(isFile ? fileNode('') : directoryNode(mode)), modifiedAt };
    if (group === undefined) this.write(key, node);
    else this.write(key, { ...node, gid: group, mode: node.mode | SET_GID_AND_GROUP_ACCESS });
  }

  #view(id: string): FileSystem {
    const spec = this.#options.specs.get(id)!;
    let view = this.#views.get(spec);
    if (!view) this.#views.set(spec, (view = new ContainerFiles(id, spec, this)));
    return view;
  }
}
