import type { ContainerRow } from '../../engine/api/DockerCall.ts';
import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js';
import { KIND_PREFIX, nodesOfKind } from './kindNodes.ts';
import type { Workstation } from './Workstation.ts';

/** A node's `extraPortMappings`, as words `HOST:CONTAINER`. On its disk, they are saved with the cluster. */
export const PORTS_FILE = '/etc/kind-ports';

/** Describes the nodes of the open profile as docker's containers, if kind has created it. */
export async function nodeContainers({
  clusters,
  config,
}: Workstation): Promise<readonly ContainerRow[]> {
  if (!clusters || !config.context.startsWith(KIND_PREFIX)) return [];
  const open = (await clusters.list()).find((p) => p.open)!;
  const rows: ContainerRow[] = [];
  for (const { container, machine } of nodesOfKind(open.name.slice(KIND_PREFIX.length), open)) {
    const view = await clusters.order({ ask: 'machine', node: machine });
    if (!view?.reachable) continue;
    const mappings = new Map(view.files).get(PORTS_FILE)?.text ?? '';
    const image = `kindest/node:${view.installedVersion}`;
    rows.push({
      id: bytesToHex(sha256(utf8ToBytes(container))),
      name: container,
      image,
      imageId: bytesToHex(sha256(utf8ToBytes(image))),
      config: {
        entrypoint: ['/sbin/init'],
        cmd: [],
        env: {},
        labels: {},
        exposed: [],
        user: '',
        workingDir: '/',
      },
      ip: view.ip,
      ports: Array.from(mappings.matchAll(/(\d+):(\d+)/g), ([, host, inner]) => ({
        host: Number(host),
        container: Number(inner),
      })),
      state: 'running',
      exitCode: 0,
      createdAt: view.installedAt,
      startedAt: view.installedAt,
      finishedAt: 0,
    });
  }
  return rows;
}

/** Returns the node with kind's name, or with an ID as `docker ps` prints it. */
export async function nodeContainer(w: Workstation, ref: string) {
  const all = await nodeContainers(w);
  return all.find(({ id, name }) => name === ref || (ref.length > 2 && id.startsWith(ref)));
}
