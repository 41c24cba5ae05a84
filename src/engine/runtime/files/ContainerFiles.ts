import type { ClusterKeys } from '../../api/core/serviceaccount/token.ts';
import type { FileNode, FileSystem, Mount } from '../../shell/FileSystem.ts';
import { childPath, isWithin } from '../../shell/paths.ts';
import { FileError, NotModelled } from '../../shell/ToolError.ts';
import { imageFiles } from '../images/imageFiles.ts';
import { memoize } from '../../sim/memoize.ts';
import type { NewContainer } from '../Cri.ts';
import type { ContainerMount } from './ContainerMount.ts';
import type { Disk } from './Disk.ts';
import { AREA, keyOfRoot } from './Disk.ts';
import { FileTree } from './FileTree.ts';
import { directoryNode, fileNode } from '../../shell/fileNodes.ts';
import { imageVolumeTree } from './imageVolumeTree.ts';
import { CGROUP_ROOT } from '../usage/cgroupFiles.ts';
import { coveringVolume, mountsOf, SHM } from './mountsOf.ts';
import { projectedTree } from './projectedTree.ts';
import { sharedKey } from './sharedFiles.ts';

const HOST_CGROUPS = AREA.host + CGROUP_ROOT;

/** Returns the device of a mount whose source is a server with a path. */
function nfsExportOf(source: string): Pick<Mount, 'device' | 'type'> | undefined {
  const name = source.startsWith(AREA.remote) ? source.slice(AREA.remote.length) : '';
  return /^[\w.-]+\//.test(name) ? { device: name.replace('/', ':/'), type: 'nfs4' } : undefined;
}

/** The disks behind a container's files. */
export interface Storage {
  readonly keys: ClusterKeys;
  diskOf(key: string): Disk;
  installed(key: string): FileNode | undefined;
  installedNames(key: string): readonly string[];
  nodeAt(key: string): FileNode | undefined;
  rootAt(key: string): FileNode | undefined;
  /** Sets an entry; undefined deletes it. */
  write(key: string, node: FileNode | null | undefined): void;
}

/** What does not change about a path. */
interface Place {
  readonly mount: ContainerMount | undefined;
  readonly key: string;
  /** The file that the runtime or the image has there. */
  readonly original: FileNode | undefined;
}

/**
 * The file system of a container. From top to bottom: its volumes, its writable layer, the files
 * that the runtime adds, and its image.
 */
export class ContainerFiles implements FileSystem {
  readonly #spec: NewContainer;
  readonly #storage: Storage;
  readonly #layer: string;
  readonly #image: FileTree;
  readonly #added: FileTree;
  /** The innermost first. */
  readonly #mounts: readonly ContainerMount[];
  readonly #mountPoints: readonly string[];
  readonly #projected = new Map<ContainerMount, FileTree>();
  /** Derived: a server reads the same files for each request. */
  readonly #placeOf = memoize((path): Place => {
    const mount = this.#mountOf(path);
    return { mount, key: this.#keyOf(path), original: mount ? undefined : this.#original(path) };
  });

  constructor(id: string, spec: NewContainer, storage: Storage) {
    this.#spec = spec;
    this.#storage = storage;
    this.#layer = AREA.layer + id;
    this.#image = imageFiles(spec.image);
    const hasLink = this.#image.get('/var/run')?.kind === 'link';
    const resolve = (path: string): string =>
      hasLink && isWithin(path, '/var/run') ? path.slice('/var'.length) : path;
    this.#mounts = mountsOf(spec)
      .map((mount) => ({ ...mount, path: resolve(mount.path) }))
      .sort((a, b) => b.path.length - a.path.length);
    const { declaredVolumes = [] } = spec;
    this.#mountPoints = [...this.#mounts.map(({ path }) => path), ...declaredVolumes];
    const texts = { '/etc/hostname': `${spec.env['HOSTNAME']}\n`, ...spec.files };
    this.#added = new FileTree({
      [spec.workingDir ?? '/']: directoryNode(),
      ...Object.fromEntries(declaredVolumes.map((path) => [path, directoryNode(0o777)])),
      ...Object.fromEntries(Object.entries(texts).map(([p, text]) => [resolve(p), fileNode(text)])),
      [spec.terminationMessagePath]: fileNode('', 0o666),
    });
  }

  get(path: string): FileNode | undefined {
    const place = this.#placeOf(path);
    const node = place.mount ? this.#inVolume(place.mount, path) : this.#inRoot(place);
    if (node) return node;
    if (path === SHM) return directoryNode(0o1777);
    return this.#mountPoints.some((point) => isWithin(point, path)) ? directoryNode() : undefined;
  }

  list(path: string): readonly string[] {
    const mount = this.#mountOf(path);
    const key = this.#keyOf(path);
    const names = new Set([
      ...(mount?.files || mount?.image
        ? this.#treeOf(mount).list(path.slice(mount.path.length) || '/')
        : [...this.#storage.diskOf(key).list(key), ...this.#storage.installedNames(key)]),
      ...(mount ? [] : [...this.#image.list(path), ...this.#added.list(path)]),
      ...this.#mountPoints
        .filter((point) => point !== path && isWithin(point, path))
        .map((point) => point.slice(childPath(path, '').length).split('/', 1)[0]!),
    ]);
    return [...names].filter((name) => this.get(childPath(path, name)));
  }

  /** Writes what fits into a tmpfs or a disk, and throws when that is not all. */
  put(path: string, node: FileNode, isRenamed = false): void {
    const key = this.#keyOf(path);
    if (isWithin(key, HOST_CGROUPS)) throw new NotModelled('changes to cgroups');
    const room = isRenamed ? Infinity : this.#roomFor(path);
    if (node.text.length + (node.zeros ?? 0) <= room) {
      this.#storage.write(key, node);
      return;
    }
    const zeros = Math.min(node.zeros ?? 0, room);
    this.#storage.write(key, { ...node, text: node.text.slice(0, room - zeros), zeros });
    throw new FileError(path, 'No space left on device');
  }

  #roomFor(path: string): number {
    const mount = this.#mountOf(path);
    if (!mount?.sizeBytes) return Infinity;
    const { text = '', zeros = 0 } = this.get(path) ?? {};
    const used = this.#storage.diskOf(mount.source).bytesBelow(mount.source);
    return Math.max(0, mount.sizeBytes - used) + text.length + zeros;
  }

  remove(path: string): void {
    const key = this.#keyOf(path);
    if (isWithin(key, HOST_CGROUPS)) throw new NotModelled('changes to cgroups');
    const hides = this.#mountOf(path) ? this.#storage.installed(key) : this.#original(path);
    this.#storage.write(key, hides ? null : undefined);
  }

  mounts(): readonly Mount[] {
    const { readOnlyRoot = false, terminationMessagePath, declaredVolumes = [] } = this.#spec;
    const disk = { device: '/dev/vda1', type: 'ext4' };
    const cgroups = { device: 'cgroup', type: 'cgroup2' };
    const overlay = { device: 'overlay', type: 'overlay' };
    const disks = this.#mounts.filter((m) => m.sizeBytes && !m.inMemory).map((m) => m.source);
    return [
      { path: '/', ...overlay, readOnly: readOnlyRoot },
      { path: CGROUP_ROOT, ...cgroups, readOnly: true },
      ...['/etc/hosts', terminationMessagePath, ...declaredVolumes].map((path) => ({
        path,
        ...disk,
        readOnly: false,
      })),
      ...this.#mounts
        .toReversed()
        .map(({ path, readOnly, inMemory, sizeBytes, source, image }) => ({
          path,
          readOnly,
          ...(sizeBytes && { sizeBytes }),
          ...(inMemory ? { device: 'tmpfs', type: 'tmpfs' } : disk),
          ...(disks.includes(source) && { device: `/dev/nvme${disks.indexOf(source) + 1}n1` }),
          ...(!sizeBytes && nfsExportOf(source)),
          ...(isWithin(source, HOST_CGROUPS) && cgroups),
          ...(image && overlay),
        })),
    ];
  }

  #mountOf(path: string): ContainerMount | undefined {
    const innermost = this.#mounts.find((mount) => isWithin(path, mount.path));
    return innermost && !coveringVolume(this.#spec, innermost, path) ? innermost : undefined;
  }

  #keyOf(path: string): string {
    const mount = this.#mountOf(path);
    if (!mount) return sharedKey(this.#spec, path) ?? this.#layer + (path === '/' ? '' : path);
    return keyOfRoot(mount) + path.slice(mount.path.length);
  }

  #treeOf(mount: ContainerMount): FileTree {
    let tree = this.#projected.get(mount);
    if (tree) return tree;
    tree = mount.image
      ? imageVolumeTree(mount.image, mount.subPath)
      : projectedTree(mount, this.#storage.keys);
    this.#projected.set(mount, tree);
    return tree;
  }

  #inVolume(mount: ContainerMount, path: string): FileNode | undefined {
    if (mount.files || mount.image)
      return this.#treeOf(mount).get(path.slice(mount.path.length) || '/');
    const key = this.#keyOf(path);
    return path === mount.path ? this.#storage.rootAt(key) : this.#storage.nodeAt(key);
  }

  #inRoot({ key, original }: Place): FileNode | undefined {
    const written = this.#storage.diskOf(key).entries.get(key);
    return written === undefined ? original : (written ?? undefined);
  }

  #original(path: string): FileNode | undefined {
    const added = this.#added.get(path);
    return added?.kind === 'file' ? added : (this.#image.get(path) ?? added);
  }
}
