import type { Socket } from '../../../engine/runtime/images/Image.ts';
import type { Server } from '../../../engine/runtime/programs/Program.ts';
import type { NewContainer } from '../../../engine/runtime/Cri.ts';
import type { ContainerMount } from '../../../engine/runtime/files/ContainerMount.ts';
import { AREA } from '../../../engine/runtime/files/Disk.ts';
import { directoryNode, fileNode } from '../../../engine/shell/fileNodes.ts';
import type { RuntimePod } from '../../../engine/runtime/RuntimePod.ts';
import type { FileNode } from '../../../engine/shell/FileSystem.ts';
import { baseName, dirName, isWithin } from '../../../engine/shell/paths.ts';
import { PMap } from '../../../engine/sim/PMap.ts';
import type { SavedState } from '../../../engine/sim/state.ts';
import type { SavedProcess } from './SavedProcess.ts';

type Texts = Readonly<Record<string, string>>;

/** `shared` had `VOLUME/SUBPATH` by directory. */
type OldSpec = NewContainer & { readonly shared?: Texts };

/** The servers of state version 1 by the last word of their image: model and ports. */
const SERVERS = new Map<string, readonly [string, ...number[]]>([
  ['nginx', ['nginx', 80]],
  ['nginx-slim', ['nginx', 80]],
  ['httpd', ['httpd', 80]],
  ['redis', ['redis-server', 6379]],
  ['memcached', ['memcached', 11_211]],
  ['postgres', ['postgres', 5432]],
  ['mysql', ['mysqld', 3306]],
  ['fluentd', ['server', 24_224]],
  ['agnhost', ['agnhost', 8080]],
  ['coredns', ['coredns', 53, 8080, 8181, 9153]],
  ['kube-proxy', ['kube-proxy', 10_249, 10_256]],
  ['controller', ['nginx-ingress-controller', 80, 443, 8443, 10_254]],
  ['whoami', ['whoami', 80]],
  ['node-exporter', ['server', 9100]],
]);

/** Opens a saved map. */
export function loaded<V>(saved: unknown): PMap<string, V> {
  const map = new PMap<string, V>();
  map.load(saved as never);
  return map;
}

/** A running server keeps the ports that it had, including the declared ones. */
function serversOf(spec: OldSpec, startedAt: number): readonly Server[] {
  const [model, ...own] = SERVERS.get(baseName(spec.image).split(/[:@]/)[0]!) ?? [];
  const program = baseName(spec.command[0] ?? spec.args[0] ?? '');
  const isScripted = `fake/http.${spec.name}` in spec.annotations;
  if (!isScripted && (!model || /^(sh|bash|sleep|tail)$/.test(program))) return [];
  const sockets = [...new Set([...own, ...spec.ports])].map((port): Socket => ({ port }));
  const config = model === 'agnhost' ? (spec.args[0] ?? spec.command[1]) : undefined;
  return [{ pid: 1, model: model ?? 'server', sockets, startedAt, config }];
}

function mountsOf({ shared = {}, podUid }: OldSpec): readonly ContainerMount[] {
  return Object.entries(shared).map(([path, inner]) => {
    const source = `${AREA.pod}${podUid}/${inner}`.replace(/\/$/, '');
    return { path, volume: inner.split('/')[0]!, source, readOnly: false };
  });
}

/** Moves the files of containers to the runtime's disk, and enters their servers in its table. */
export function addDiskAndServers(
  program: string,
  part: string,
  state: SavedState,
  { partOf }: Pick<SavedProcess, 'partOf'>,
): SavedState {
  if (program !== 'containerd' || part !== 'containerd') return state;
  const specs = loaded<OldSpec>(state['specs']);
  const files = loaded<Texts>(partOf('processes')['files']);
  const disk = new PMap<string, FileNode>();
  const servers = new PMap<string, readonly Server[]>();
  const pods = loaded<RuntimePod>(state['pods']).values();
  for (const { id, startedAt, state: phase } of pods.flatMap((pod) => pod.containers)) {
    const spec = specs.get(id)!;
    const mounts = mountsOf(spec);
    const keyOf = (path: string): string => {
      const mount = mounts.findLast((m) => isWithin(path, m.path));
      return mount ? mount.source + path.slice(mount.path.length) : AREA.layer + id + path;
    };
    for (const [path, text] of Object.entries(files.get(id) ?? {})) {
      if (spec.files[path] === text || !path.startsWith('/')) continue;
      if (!path.endsWith('/')) disk.set(keyOf(path), fileNode(text));
      for (let parent = dirName(`${path}x`); parent !== '/'; parent = dirName(parent)) {
        disk.set(keyOf(parent), directoryNode(0o777));
      }
    }
    specs.set(id, { ...spec, mounts });
    if (phase === 'running') servers.set(id, serversOf(spec, startedAt));
  }
  return { ...state, specs: specs.snap(), disk: disk.snap(), servers: servers.snap() };
}
