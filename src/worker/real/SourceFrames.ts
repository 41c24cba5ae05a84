import type { KubeEvent } from '../../engine/api/core/event/fields.ts';
import type { Pod } from '../../engine/api/core/pod/fields.ts';
import type { Frame } from '../../protocol/messages.ts';
import type { Change } from '../read/ObjectSource.ts';
import { OwnerChanges } from '../read/OwnerChanges.ts';
import { fullNameOf, StoredObjects } from '../read/StoredObjects.ts';
import { workloadName } from '../read/workloadOf.ts';
import { eventRow } from '../rows/eventRow.ts';
import { objectRow } from '../rows/objectRow.ts';
import { podRow } from '../rows/podRow.ts';
import { podWait } from '../rows/podWait.ts';
import { machineRows } from './machineRows.ts';
import type { WatchedSource } from './WatchedSource.ts';

/** Resources that give the rows of machines and components, or none. */
const WITHOUT_ROWS = new Set(['leases', 'nodes', 'apiservices']);

/** The containers of a Pod on a lost node stay ready. Without the Node, only the Pod's condition shows that. */
function rowOf(objects: StoredObjects, pod: Pod): Frame['pods'][number] {
  const row = podRow(pod, podWait(pod, undefined), workloadName(objects, pod));
  const isUnready = pod.status?.conditions?.some((c) => c.type === 'Ready' && c.status !== 'True');
  return row.class === 'good' && isUnready ? { ...row, class: 'waiting' } : row;
}

/** Remembers the rows that a page has, and returns how new ones differ from them. */
class SentRows<Row> {
  readonly #idOf: (row: Row) => string;
  #texts = new Map<string, string>();

  constructor(idOf: (row: Row) => string) {
    this.#idOf = idOf;
  }

  replace(rows: readonly Row[]): { changed: readonly Row[]; gone: readonly string[] } {
    const old = this.#texts;
    const texts = (this.#texts = new Map(rows.map((r) => [this.#idOf(r), JSON.stringify(r)])));
    return {
      changed: rows.filter((r) => old.get(this.#idOf(r)) !== texts.get(this.#idOf(r))),
      gone: [...old.keys()].filter((id) => !texts.has(id)),
    };
  }
}

/** Makes the frames of one page from the changes of a source. The first one is a base. */
export class SourceFrames {
  readonly source: WatchedSource;
  readonly #epoch: number;
  readonly #catchUp: () => void;
  readonly #nodes = new SentRows<Frame['nodes'][number]>((row) => row.name);
  readonly #components = new SentRows<Frame['components'][number]>((row) => row.id);
  /** The number of Pods on each node. */
  readonly #hosts = new Map<string, number>();
  readonly #owners = new OwnerChanges();
  #changes: Change[] = [];
  #version = 0;
  #gaps: string | undefined;

  constructor(source: WatchedSource, epoch: number) {
    this.source = source;
    this.#epoch = epoch;
    this.#catchUp = source.follow((change) => this.#changes.push(change));
  }

  /** Returns whether the next frame has more than the time. */
  hasChanges(): boolean {
    this.#catchUp();
    return (
      this.#version === 0 || this.#changes.length > 0 || this.#gaps !== this.source.gaps?.version
    );
  }

  next(): Frame {
    this.#catchUp();
    this.#gaps = this.source.gaps?.version;
    const stored = new StoredObjects(this.source);
    const rows = this.#rowsOf(stored, this.#changes.splice(0));
    const affected = this.#owners.affectedPods(this.source, rows);
    const machines = machineRows(this.source, this.#hosts.keys());
    const nodes = this.#nodes.replace(machines.nodes);
    const components = this.#components.replace(machines.components);
    const version = this.#version++;
    return {
      ...rows,
      type: 'frame',
      epoch: this.#epoch,
      version,
      base: version === 0,
      now: this.source.now,
      running: true,
      pace: 1,
      pods: [...rows.pods, ...affected.map((pod) => rowOf(stored, pod as Pod))],
      nodes: nodes.changed,
      components: components.changed,
      gone: { ...rows.gone, nodes: nodes.gone, components: components.gone },
      trace: [],
    };
  }

  close(): void {
    this.source.unfollow(this.#catchUp);
  }

  #rowsOf(stored: StoredObjects, changes: readonly Change[]) {
    const rows = { pods: new Map(), objects: new Map(), events: new Map() };
    const gone = { pods: [] as string[], objects: [] as string[], events: [] as string[] };
    for (const { resource, old, object } of changes) {
      if (WITHOUT_ROWS.has(resource)) continue;
      if (resource === 'namespaces' && object && this.#isUnseen(fullNameOf(object))) continue;
      const sort = resource === 'pods' || resource === 'events' ? resource : 'objects';
      const [was, id] = [old, object].map(
        (o) => o && (sort === 'events' ? fullNameOf(o) : o.metadata?.uid),
      );
      if (was !== undefined && was !== id) {
        rows[sort].delete(was);
        gone[sort].push(was);
      }
      if (sort === 'pods') this.#count(old?.spec?.nodeName, object?.spec?.nodeName);
      if (!object) continue;
      if (sort === 'pods') rows.pods.set(id, rowOf(stored, object as Pod));
      else if (sort === 'events') rows.events.set(id, eventRow(id!, object as KubeEvent));
      else rows.objects.set(id, objectRow(object));
    }
    const [pods, objects, events] = Object.values(rows).map((map) => [...map.values()]);
    return { ...({ pods, objects, events } as Pick<Frame, keyof typeof rows>), gone };
  }

  /** Returns whether a Namespace is not the chosen one, or is known only from its Pods. */
  #isUnseen(namespace: string): boolean {
    const { gaps } = this.source;
    return gaps?.hides('Namespace', '') === true || (gaps?.namespace || namespace) !== namespace;
  }

  #count(from: string | undefined, to: string | undefined): void {
    if (to) this.#hosts.set(to, (this.#hosts.get(to) ?? 0) + 1);
    if (!from) return;
    const left = this.#hosts.get(from)! - 1;
    if (left > 0) this.#hosts.set(from, left);
    else this.#hosts.delete(from);
  }
}
