import { kindOfObject } from '../../engine/api/kinds.ts';
import type { Cluster } from '../../engine/Cluster.ts';
import type { PMapRoot } from '../../engine/sim/PMap.ts';
import { PMap } from '../../engine/sim/PMap.ts';
import { MINUTE, MS } from '../../engine/sim/time.ts';
import type { TraceInfo } from '../../engine/sim/Trace.ts';
import type { Stored } from '../read/ObjectSource.ts';
import type {
  RepeatedWrite,
  RepeatedWrites,
  UndoneScaling,
  WriteLoop,
} from '../read/RepeatedWrites.ts';
import { objectKey } from '../read/StoredObjects.ts';
import { writtenFields } from '../read/writtenFields.ts';
import { callerOf } from './callerOf.ts';

/** A Pod or the terminal, if it has watched anything. */
interface Watcher {
  readonly answeredAt: number;
  /** The revisions of its last watch events. */
  readonly heard: readonly number[];
  /** Its last writes since it has rested, one for each path. */
  readonly writes: readonly {
    readonly path: string;
    readonly result: Stored;
    readonly loop?: WriteLoop | undefined;
  }[];
}

/** The number that an autoscaler has set, until it is replaced. */
interface Scaling {
  readonly replicas?: number | undefined;
  readonly undone?: UndoneScaling | undefined;
}

/** The log at one moment, as plain data. */
export interface SavedWrites {
  readonly watchers: PMapRoot<string, Watcher>;
  readonly scalings: PMapRoot<string, Scaling>;
}

/** Fewer writes may be a controller that catches up, or a user who tries things. */
const LOOP_MIN = 20;
const UNDONE_MIN = 3;
/** A script that polls sleeps for a second at least. */
const REST_US = 900 * MS;
const UNDONE_APART_US = 2 * MINUTE;
/** The most entries of each list. */
const KEPT_MAX = 200;

const replicasOf = (o: Stored): number => (o.spec as { replicas?: number })?.replicas ?? 0;

/** Returns a field that a write has changed. The status of a built-in kind is its controller's work. */
function changedField(old: Stored, now: Stored, path: string): string | undefined {
  const [field] = writtenFields(old, now, 1);
  const isCustom = !kindOfObject(now.apiVersion ?? '', now.kind ?? '');
  if (field || !(isCustom || path.endsWith('/status'))) return field?.path;
  const statusOf = (o: Stored) => ({ spec: (o as { status?: object }).status }) as Stored;
  return writtenFields(statusOf(old), statusOf(now), 1)[0]?.path.replace('spec', 'status');
}

/** Records the writes that Pods and the terminal keep making. `CallLog` saves it with its own data. */
export class WriteLog implements RepeatedWrites {
  readonly #cluster: Cluster;
  readonly #watchers = new PMap<string, Watcher>();
  /** By the path of the workload. */
  readonly #scalings = new PMap<string, Scaling>();

  constructor(cluster: Cluster) {
    this.#cluster = cluster;
  }

  isWatching(podUid: string): boolean {
    return this.#watchers.get(podUid) !== undefined;
  }

  loops(): readonly WriteLoop[] {
    return this.#watchers
      .values()
      .flatMap(({ writes }) => writes.flatMap(({ loop }) => loop ?? []))
      .filter(({ count }) => count >= LOOP_MIN);
  }

  undoneScalings(): readonly UndoneScaling[] {
    return this.#scalings
      .values()
      .flatMap(({ undone }) => (undone && undone.count >= UNDONE_MIN ? undone : []));
  }

  save(): SavedWrites {
    return { watchers: this.#watchers.snap(), scalings: this.#scalings.snap() };
  }

  load(saved?: SavedWrites): void {
    this.#watchers.clear();
    this.#scalings.clear();
    if (!saved) return;
    this.#watchers.load(saved.watchers);
    this.#scalings.load(saved.scalings);
  }

  /** Takes a response or a watch event on its way to a process. */
  note(to: number, message: TraceInfo): void {
    const { kind, verb, object: path, num = 0, body, pod } = message;
    const client = pod?.uid ?? (to === this.#cluster.kubectl.id ? '' : undefined);
    if (kind === 'watch') return client === undefined ? undefined : this.#heard(client, num);
    const result =
      (verb === 'PUT' || verb === 'PATCH') && num === 200 ? (body as Stored) : undefined;
    if (client !== undefined) {
      if (result?.metadata) this.#undoes(message, result);
      this.#answered(client, message, result?.metadata ? result : undefined);
    } else if (result?.kind === 'Scale') {
      const workload = path.replace(/\/scale$/, '');
      const { undone } = this.#scalings.get(workload) ?? {};
      if (!undone && this.#scalings.size >= KEPT_MAX) this.#scalings.clear();
      this.#scalings.set(workload, { replicas: replicasOf(result), undone });
    }
  }

  #heard(client: string, revision: number): void {
    const old = this.#watchers.get(client);
    if (!old && this.#watchers.size >= KEPT_MAX) this.#watchers.clear();
    const heard = [...(old?.heard ?? []), revision].slice(-KEPT_MAX);
    this.#watchers.set(client, { answeredAt: 0, writes: [], ...old, heard });
  }

  #answered(client: string, message: TraceInfo, result: Stored | undefined): void {
    const watcher = this.#watchers.get(client);
    if (!watcher) return;
    const { now } = this.#cluster.sim;
    const { object: path } = message;
    let writes = now - watcher.answeredAt < REST_US ? watcher.writes : [];
    if (result) {
      const old = writes.find((write) => write.path === path);
      const isWoken = old && watcher.heard.includes(Number(old.result.metadata?.resourceVersion));
      const field = isWoken && changedField(old.result, result, path);
      const loop = field
        ? { ...this.#repeated(message, result, old.loop, LOOP_MIN), field }
        : undefined;
      writes = [...writes.filter((write) => write !== old), { path, result, loop }];
    }
    this.#watchers.set(client, { ...watcher, answeredAt: now, writes: writes.slice(-KEPT_MAX) });
  }

  #undoes(message: TraceInfo, result: Stored): void {
    const workload = message.object.replace(/\/scale$/, '');
    const { replicas: scaled, undone: old } = this.#scalings.get(workload) ?? {};
    const written = replicasOf(result);
    if (scaled === undefined || scaled === written) return;
    const isRecent = old && this.#cluster.sim.now - old.last < UNDONE_APART_US;
    const repeated = this.#repeated(message, result, isRecent ? old : undefined, UNDONE_MIN);
    this.#scalings.set(workload, { undone: { ...repeated, scaled, written } });
  }

  #repeated(
    { pod }: TraceInfo,
    result: Stored,
    old: RepeatedWrite | undefined,
    enough: number,
  ): RepeatedWrite {
    const { now } = this.#cluster.sim;
    const count = (old?.count ?? 0) + 1;
    return {
      object: objectKey(result),
      caller: pod && callerOf(this.#cluster, pod.node, pod.uid),
      count,
      since: old && count > enough ? old.since : now,
      last: now,
      pause: Math.max(old?.pause ?? 0, now - (old?.last ?? now)),
    };
  }
}
