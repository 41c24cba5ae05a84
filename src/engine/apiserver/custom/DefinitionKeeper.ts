import { isEstablished, storageVersion } from '../../api/apiextensions/definitionState.ts';
import type {
  Definition,
  DefinitionNames,
} from '../../api/apiextensions/customresourcedefinition/fields.ts';
import type { KubeObject } from '../../api/meta/ObjectMeta.ts';
import { semanticEqual } from '../../api/meta/semanticEqual.ts';
import type { Actor, Part } from '../../sim/Actor.ts';
import { rfc3339 } from '../../sim/rfc3339.ts';
import type { StepsOf } from '../../sim/Steps.ts';
import { SECOND } from '../../sim/time.ts';
import type { Loopback } from '../Loopback.ts';
import type { WatchCache } from '../WatchCache.ts';
import { DEFINITIONS } from './definitions.ts';
import { CLEANUP } from './endingDefinition.ts';

const PATH = `/apis/apiextensions.k8s.io/v1/${DEFINITIONS}`;

/** Names that a definition claims, in the order in which conflicts are reported. */
const CLAIMS = ['plural', 'singular', 'kind', 'listKind'] as const;

/** Dependencies of a keeper. */
interface Surroundings {
  readonly cache: WatchCache;
  readonly loopback: Loopback;
}

declare module '../../sim/Steps.ts' {
  interface Steps extends StepsOf<'definitions', DefinitionKeeper> {}
}

/**
 * Establishes CustomResourceDefinitions: accepts their names unless another definition of the group
 * has them, after which their resources are served. Deletes a definition's objects before the
 * definition is removed. Every API server does this, and the first write wins.
 * Models: apiextensions-apiserver pkg/controller/status, establish, finalizer; in one write
 */
export class DefinitionKeeper implements Part {
  readonly state = {};
  readonly handlers = { look: (name: string) => this.#look(name) };
  readonly #actor: Actor;
  readonly #in: Surroundings;

  constructor(actor: Actor, surroundings: Surroundings) {
    this.#actor = actor;
    this.#in = surroundings;
  }

  /** Schedules a check of a new or changed definition. */
  changed(name: string): void {
    this.#actor.after(0, 'definitions.look', name);
  }

  #look(name: string): void {
    const d = this.#in.cache.get(DEFINITIONS, '', name) as Definition | undefined;
    if (!d) return;
    if (d.metadata?.deletionTimestamp !== undefined) this.#clear(name, d);
    else if (!semanticEqual(d.spec?.names, d.status?.acceptedNames)) this.#accept(name, d);
  }

  /** Returns a name that another definition of the group has. */
  #taken(d: Definition): string | undefined {
    const own = d.spec?.names ?? {};
    const others = this.#in.cache.list(DEFINITIONS, '') as readonly Definition[];
    const had = others
      .filter((o) => o.spec?.group === d.spec?.group && o.metadata?.name !== d.metadata?.name)
      .map((o): DefinitionNames => o.status?.acceptedNames ?? {});
    return CLAIMS.find((k) => had.some((n) => n[k] !== undefined && n[k] === own[k]));
  }

  #accept(name: string, d: Definition): void {
    const taken = this.#taken(d);
    const lastTransitionTime = rfc3339(this.#actor.now);
    const status = taken === undefined ? 'True' : 'False';
    const value = taken === undefined ? '' : (d.spec?.names?.[taken as 'plural'] ?? '');
    const accepted = {
      type: 'NamesAccepted',
      status,
      lastTransitionTime,
      reason: taken ? `${taken[0]!.toUpperCase()}${taken.slice(1)}Conflict` : 'NoConflicts',
      message: taken ? `${JSON.stringify(value)} is already in use` : 'no conflicts found',
    };
    const served = isEstablished(d) || taken === undefined;
    const established = {
      type: 'Established',
      status: served ? 'True' : 'False',
      lastTransitionTime,
      reason: served ? 'InitialNamesAccepted' : 'NotAccepted',
      message: served ? 'the initial names have been accepted' : 'not all names are accepted',
    };
    const conditions = [accepted, established];
    const was = d.status?.conditions ?? [];
    const isCurrent = conditions.every((c) =>
      was.some((w) => w.type === c.type && w.status === c.status && w.reason === c.reason),
    );
    if (taken !== undefined && isCurrent) return;
    const acceptedNames = taken === undefined ? d.spec?.names : d.status?.acceptedNames;
    const body = { ...d, status: { ...d.status, conditions, acceptedNames } };
    this.#in.loopback.ask({ method: 'PUT', path: `${PATH}/${name}/status`, body });
  }

  /** Deletes the objects of a definition, then removes its finalizer. */
  #clear(name: string, d: Definition): void {
    const { finalizers = [], ...metadata } = d.metadata ?? {};
    if (!finalizers.includes(CLEANUP)) return;
    const { group, names } = d.spec ?? {};
    const objects: readonly KubeObject[] = this.#in.cache.list(`${group}/${names?.plural}`, '');
    if (objects.length === 0) {
      const left = finalizers.filter((f) => f !== CLEANUP);
      const body = { ...d, metadata: { ...metadata, finalizers: left } };
      this.#in.loopback.ask({ method: 'PUT', path: `${PATH}/${name}`, body });
      return;
    }
    const base = `/apis/${group}/${storageVersion(d)}`;
    const spaces = new Set(objects.map((o) => o.metadata?.namespace ?? ''));
    for (const ns of spaces) {
      const below = ns === '' ? base : `${base}/namespaces/${ns}`;
      this.#in.loopback.ask({ method: 'DELETE', path: `${below}/${names?.plural}` });
    }
    this.#actor.after(SECOND, 'definitions.look', name);
  }
}
