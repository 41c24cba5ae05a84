import type { Actor } from '../sim/Actor.ts';
import type { Audience } from '../sim/Broadcast.ts';
import type { PMap } from '../sim/PMap.ts';
import { sharing } from '../sim/sharing.ts';
import type { Watcher } from './Watcher.ts';

/** Fewer equal watchers get their own queue entries. */
const GROUP_MIN = 16;

interface Member extends Pick<Watcher, 'client' | 'call' | 'after'> {
  /** Is equal for watchers that get equal events at the same time; '' for one that is never grouped. */
  view: string;
}

/** Finds consecutive watchers, such as those of all kube-proxies, that one broadcast can serve. */
export class WatcherGroups {
  readonly #server: Actor;
  readonly #watchers: PMap<number, Watcher>;
  /** Derived, by the watcher's id; filled on use. */
  readonly #members = new Map<number, Member>();

  constructor(server: Actor, watchers: PMap<number, Watcher>) {
    this.#server = server;
    this.#watchers = watchers;
  }

  clear(): void {
    this.#members.clear();
  }

  remove(id: number): void {
    this.#members.delete(id);
  }

  /** Returns the group that begins at `ids[from]` for the change of a revision, if there is one. */
  at(ids: readonly number[], from: number, revision: number): Audience | undefined {
    if (ids.length - from < GROUP_MIN || !sharing.on || !this.#server.sim.network.perfect)
      return undefined;
    const { view } = this.#member(ids[from]!);
    if (view === '') return undefined;
    const actors: number[] = [];
    const calls: number[] = [];
    for (let i = from; i < ids.length; i++) {
      const member = this.#member(ids[i]!);
      if (member.view !== view || revision <= member.after) break;
      // The next comparison is then one of references.
      member.view = view;
      actors.push(member.client);
      calls.push(member.call);
    }
    return actors.length < GROUP_MIN ? undefined : { actors, calls };
  }

  #member(id: number): Member {
    const known = this.#members.get(id);
    if (known) return known;
    const { client, call, after, prefix, labels, fields, version, media } = this.#watchers.get(id)!;
    const isLocal = this.#server.sim.actor(client).machine === this.#server.machine;
    const view = isLocal || media.as ? '' : JSON.stringify([prefix, labels, fields, version]);
    const member = { client, call, after, view };
    this.#members.set(id, member);
    return member;
  }
}
