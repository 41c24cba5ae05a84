import type { ControllerRevision } from '../../api/apps/controllerrevision/fields.ts';
import type { StatefulSet } from '../../api/apps/statefulset/fields.ts';
import type { PersistentVolumeClaim } from '../../api/core/persistentvolumeclaim/fields.ts';
import type { Pod } from '../../api/core/pod/fields.ts';
import type { ApiClient } from '../../client/ApiClient.ts';
import type { Informer } from '../../client/Informer.ts';
import { keyOfObject } from '../../client/Informer.ts';
import type { Actor } from '../../sim/Actor.ts';
import { MS, SECOND } from '../../sim/time.ts';
import type { Step } from '../common/Controller.ts';
import { Controller } from '../common/Controller.ts';
import { adoptPatch, claimOf, releasePatch } from '../common/controllerRef.ts';
import { Expectations } from '../common/Expectations.ts';
import type { Informers } from '../common/Informers.ts';
import { selects } from '../../api/helpers/labelSelector.ts';
import { followPods } from '../common/ownedPods.ts';
import { isPodReady } from '../common/podCondition.ts';
import { pathOfPod, podsPath } from '../common/pods.ts';
import { isNamespaceTerminating, refusalMessage } from '../common/refusal.ts';
import { claimsOf, ordinalOf } from './identity.ts';
import type { Plan } from './plan.ts';
import { statusDiffers, pendingPods, planOf } from './plan.ts';
import { isOf, newRevision, revisionOf, sorted, surplusRevisions } from './revisions.ts';
import { isStale, withPolicyOwner } from './retention.ts';

/**
 * Building and admitting a Pod takes longer than writing a status, so in the recordings other
 * controllers finish reacting to a Pod's removal before they see its replacement.
 */
const REPLACEMENT_US = 2 * MS;

/** A sync under way. */
interface Work {
  readonly set: StatefulSet;
  readonly all: readonly ControllerRevision[];
}

interface Retaining extends Work {
  readonly update: ControllerRevision;
}

/** A sync that first creates the missing claim of a pending Pod. */
interface Restoring extends Work {
  readonly plan: Plan;
  readonly pod: Pod;
  readonly claim: string;
}

interface Doing extends Work {
  readonly plan: Plan;
  readonly pod: Pod;
  /** How many of the plan's new Pods have been requested. */
  readonly requested?: number;
}

/**
 * Manages Pods with stable names and their own claims, one Pod at a time.
 * Models: pkg/controller/statefulset
 */
export class StatefulSetController extends Controller<object, StatefulSetController> {
  override readonly handlers = {
    ...this.runner,
    podRemoved: (key: string) => this.enqueue(key),
    claimed: (s: Step<StatefulSet>) => this.#claimed(s),
    revision: (s: Step<Work>) => this.#revisionMade(s),
    retained: ({ key, data }: Step<Retaining>) => {
      if (this.isLast(key) && !this.hasFailed(key)) this.#go(key, data, data.update);
    },
    claimRestored: (s: Step<Restoring>) => this.#claimRestored(s),
    claimMade: (s: Step<Doing>) => this.#claimMade(s),
    created: (s: Step<Doing>) => this.#recordPodEvent(s, 'Create', true),
    createFailed: (s: Step<Doing>) => this.#recordPodEvent(s, 'Create', false),
    deleted: (s: Step<Doing>) => this.#recordPodEvent(s, 'Delete', true),
    deleteFailed: (s: Step<Doing>) => this.#recordPodEvent(s, 'Delete', false),
  };
  readonly #sets: Informer<StatefulSet>;
  readonly #revisions: Informer<ControllerRevision>;
  readonly #pods: Informer<Pod>;
  readonly #claims: Informer<PersistentVolumeClaim>;
  readonly #expectations: Expectations;

  constructor(actor: Actor, api: ApiClient, informers: Informers) {
    super(actor, api, {
      name: 'statefulset-controller',
      account: 'statefulset-controller',
      workers: 5,
      state: {},
    });
    this.#expectations = new Expectations(actor, 'statefulset-controllerExpectations');
    this.#sets = informers.of('apps/v1', 'statefulsets');
    this.#revisions = informers.of('apps/v1', 'controllerrevisions');
    this.#pods = informers.of('v1', 'pods');
    this.#claims = informers.of('v1', 'persistentvolumeclaims');
    this.#follow();
  }

  #follow(): void {
    const wake = (set: StatefulSet): void => this.enqueue(keyOfObject(set));
    this.#sets.onEvent({ add: wake, update: (_, set) => wake(set), delete: wake });
    followPods<StatefulSet>(this.#pods, {
      kind: 'StatefulSet',
      owners: this.#sets,
      selects: (set, pod) => selects(set.spec?.selector, pod.metadata?.labels),
      working: () => this.active,
      wake,
      // `enqueueAfter` would replace the later sync for `minReadySeconds`.
      wakeAfterRemoval: (set) => this.after(REPLACEMENT_US, 'podRemoved', keyOfObject(set)),
      created: (set) => this.#expectations.creationObserved(keyOfObject(set)),
      deleted: (set, pod) =>
        this.#expectations.deletionObserved(keyOfObject(set), pod.metadata?.name ?? ''),
      changed: (set, old, pod) => {
        const minReady = set.spec?.minReadySeconds ?? 0;
        if (minReady === 0 || isPodReady(old) || !isPodReady(pod)) return;
        this.enqueueAfter(keyOfObject(set), (minReady + 1) * SECOND);
      },
    });
  }

  protected begin(): void {
    for (const set of this.#sets.list()) this.enqueue(keyOfObject(set));
  }

  protected override abandoned(key: string): void {
    this.#expectations.forget(key);
  }

  protected sync(key: string): void {
    const set = this.#sets.get(key);
    if (!set) this.#expectations.forget(key);
    else if (this.#expectations.satisfied(key)) this.#claim(key, set);
  }

  #claim(key: string, set: StatefulSet): void {
    const t = { then: 'claimed', data: set, tolerate: [404] } as const;
    const owned = this.#pods.byIndex('controller', set.metadata?.uid ?? '');
    const orphans = this.#pods.byIndex('orphan', set.metadata?.namespace ?? '');
    let asked = false;
    for (const r of this.#revisions.byIndex('orphan', set.metadata?.namespace ?? '')) {
      if (claimOf(set, r, selects(set.spec?.selector, r.metadata?.labels)) !== 'adopt') continue;
      const path = `/apis/apps/v1/namespaces/${set.metadata?.namespace}/controllerrevisions`;
      this.strategicPatch(key, `${path}/${r.metadata?.name}`, adoptPatch(set, r), t);
      // The sync is repeated until the cache has the adopted revision.
      this.fail(key);
      asked = true;
    }
    for (const pod of [...owned, ...orphans]) {
      const ours = selects(set.spec?.selector, pod.metadata?.labels) && ordinalOf(set, pod) >= 0;
      const claim = claimOf(set, pod, ours);
      if (claim !== 'adopt' && claim !== 'release') continue;
      const body = claim === 'adopt' ? adoptPatch(set, pod) : releasePatch(set, pod);
      this.strategicPatch(key, pathOfPod(pod), body, t);
      asked = true;
    }
    if (!asked) this.#history(key, set);
  }

  #claimed({ key, data }: Step<StatefulSet>): void {
    if (this.isLast(key) && !this.hasFailed(key)) this.#history(key, data);
  }

  /** Models: getStatefulSetRevisions */
  #history(key: string, set: StatefulSet): void {
    const owned = this.#revisions.byIndex('controller', set.metadata?.uid ?? '');
    const all = sorted(owned.filter((r) => selects(set.spec?.selector, r.metadata?.labels)));
    const newest = all.at(-1);
    if (newest && isOf(set, newest)) {
      this.#retain(key, { set, all, update: newest });
      return;
    }
    const next = (newest?.revision ?? 0) + 1;
    const path = `${namespacePath(set)}/controllerrevisions`;
    const same = [...all].reverse().find((r) => isOf(set, r));
    const t = { then: 'revision', data: { set, all } } as const;
    if (same) {
      const body = { ...same, revision: next } as ControllerRevision;
      this.update(key, `${path}/${same.metadata?.name}`, body, t);
      return;
    }
    const fresh = newRevision(set, next);
    const namesake = this.#revisions.get(keyOfObject(fresh));
    if (!namesake) this.create(key, path, fresh, t);
    else if (isOf(set, namesake)) this.#retain(key, { set, all, update: namesake });
    else {
      const status = { ...set.status, collisionCount: (set.status?.collisionCount ?? 0) + 1 };
      this.update(key, statusPath(set), { ...set, status } as StatefulSet);
    }
  }

  #revisionMade({ key, response, data }: Step<Work>): void {
    this.#retain(key, { ...data, update: response.body as ControllerRevision });
  }

  #existingClaims(set: StatefulSet, pod: Pod): readonly PersistentVolumeClaim[] {
    return claimsOf(set, ordinalOf(set, pod)).flatMap(
      (c) => this.#claims.get(keyOfObject(c)) ?? [],
    );
  }

  /** Sets the owners of claims by the retention policy, before any Pod is deleted. */
  #retain(key: string, data: Retaining): void {
    const { set } = data;
    const { uid = '', namespace, deletionTimestamp } = set.metadata ?? {};
    const pods = deletionTimestamp ? [] : this.#pods.byIndex('controller', uid);
    const changed = pods.flatMap((pod) =>
      this.#existingClaims(set, pod).flatMap((claim) => withPolicyOwner(claim, set, pod) ?? []),
    );
    for (const claim of changed) {
      const path = `/api/v1/namespaces/${namespace}/persistentvolumeclaims/${claim.metadata?.name}`;
      this.update(key, path, claim, { then: 'retained', data });
    }
    if (changed.length === 0) this.#go(key, data, data.update);
  }

  #go(key: string, work: Work, update: ControllerRevision): void {
    const { set, all } = work;
    const { uid } = set.metadata ?? {};
    const pods = this.#pods.byIndex('controller', uid ?? '').filter((p) => ordinalOf(set, p) >= 0);
    const current = all.find((r) => r.metadata?.name === set.status?.currentRevision) ?? update;
    const view = {
      set,
      pods,
      current,
      update,
      now: this.actor.now,
      onReason: this.actor.sim.trace.onReason,
    };
    const plan = planOf(view);
    let asked = false;
    for (const pod of pendingPods(view)) {
      // No event of a claim wakes the set, so the sync is repeated until the claim is gone.
      if (this.#endingClaim(set, pod)) this.fail(key);
      for (const claim of this.#missingClaims(set, pod)) {
        const data = { set, all, plan, pod, claim: claim.metadata?.name ?? '' };
        this.create(key, claimsPath(set), claim, {
          then: 'claimRestored',
          failed: 'claimRestored',
          data,
        });
        asked = true;
      }
    }
    if (!asked) this.#carryOut(key, work, plan);
  }

  #missingClaims(set: StatefulSet, pod: Pod): readonly PersistentVolumeClaim[] {
    return claimsOf(set, ordinalOf(set, pod)).filter((c) => !this.#claims.get(keyOfObject(c)));
  }

  #endingClaim(set: StatefulSet, pod: Pod): PersistentVolumeClaim | undefined {
    return this.#existingClaims(set, pod).find((c) => c.metadata?.deletionTimestamp);
  }

  /** Models: createMissingPersistentVolumeClaims, recordClaimEvent */
  #claimRestored({ key, response, data }: Step<Restoring>): void {
    const { set, all, plan, pod, claim } = data;
    const fine = response.code < 300;
    if (fine) this.#recordClaimEvent(set, pod, claim);
    else if (response.code !== 409) {
      const text = `Create Claim ${claim} for Pod ${pod.metadata?.name} in StatefulSet ${set.metadata?.name} failed error: ${refusalMessage(response)}`;
      this.event(set, 'Warning', 'FailedCreate', text);
    }
    if (!this.isLast(key)) return;
    if (fine && !this.hasFailed(key)) this.#carryOut(key, { set, all }, plan);
    else this.#finish(key, data, plan);
  }

  #recordClaimEvent(set: StatefulSet, pod: Pod, claim: string | undefined): void {
    const text = `Create Claim ${claim} Pod ${pod.metadata?.name} in StatefulSet ${set.metadata?.name} success`;
    this.event(set, 'Normal', 'SuccessfulCreate', text);
  }

  /** Whether a new Pod must wait until one of its claims is gone. */
  #awaitsClaim(set: StatefulSet, pod: Pod): boolean {
    if (this.#existingClaims(set, pod).some((claim) => isStale(claim, pod))) return true;
    const ending = this.#endingClaim(set, pod);
    if (!ending) return false;
    const text = `Create Pod ${pod.metadata?.name} in StatefulSet ${set.metadata?.name} failed error: pvc ${ending.metadata?.name} is being deleted`;
    this.event(set, 'Warning', 'FailedCreate', text);
    return true;
  }

  #carryOut(key: string, work: Work, wanted: Plan): void {
    const { name } = work.set.metadata ?? {};
    const create = wanted.create.filter((pod) => !this.#awaitsClaim(work.set, pod));
    if (create.length < wanted.create.length) this.fail(key);
    const plan = { ...wanted, create };
    const names = plan.remove.map((p) => p.metadata?.name ?? '');
    if (name !== undefined) this.#expectations.expect(key, plan.create.length, names);
    const requested = this.#createBatch(key, work, plan, 0);
    for (const pod of plan.remove) {
      const data: Doing = { ...work, plan, pod, requested };
      this.remove(key, pathOfPod({ ...pod }), undefined, {
        then: 'deleted',
        failed: 'deleteFailed',
        data,
      });
    }
    if (plan.create.length + plan.remove.length === 0) this.#finish(key, work, plan);
  }

  /** Requests twice as many Pods as the batch before, and returns the total. Models: slowStartBatch */
  #createBatch(key: string, work: Work, plan: Plan, from: number): number {
    const requested = Math.min(2 * from + 1, plan.create.length);
    for (const pod of plan.create.slice(from, requested)) {
      this.#makeClaims(key, { ...work, plan, pod, requested });
    }
    return requested;
  }

  /** Creates the Pod's missing claims, then the Pod. */
  #makeClaims(key: string, d: Doing): void {
    const [missing] = this.#missingClaims(d.set, d.pod);
    if (missing) this.#makeClaim(key, d, missing);
    else this.#makePod(key, d);
  }

  #makeClaim(key: string, d: Doing, claim: PersistentVolumeClaim): void {
    this.create(key, claimsPath(d.set), claim, {
      then: 'claimMade',
      failed: 'createFailed',
      data: d,
      tolerate: [409],
    });
  }

  #claimMade({ key, response, data }: Step<Doing>): void {
    const all = claimsOf(data.set, ordinalOf(data.set, data.pod));
    const { namespace } = data.set.metadata ?? {};
    const made = (response.body as PersistentVolumeClaim).metadata?.name;
    if (response.code !== 409) this.#recordClaimEvent(data.set, data.pod, made);
    const at = all.findIndex((c) => c.metadata?.name === made);
    const next =
      response.code === 409
        ? undefined
        : all.slice(at + 1).find((c) => !this.#claims.get(`${namespace}/${c.metadata?.name}`));
    if (next) this.#makeClaim(key, data, next);
    else this.#makePod(key, data);
  }

  #makePod(key: string, data: Doing): void {
    this.create(key, podsPath(data.set.metadata?.namespace), data.pod, {
      then: 'created',
      failed: 'createFailed',
      data,
    });
  }

  /** Models: recordPodEvent */
  #recordPodEvent(
    { key, response, data }: Step<Doing>,
    verb: 'Create' | 'Delete',
    fine: boolean,
  ): void {
    const pod = data.pod.metadata?.name ?? '';
    const about = `${verb} Pod ${pod} in StatefulSet ${data.set.metadata?.name}`;
    if (!fine || response.code === 404) this.#unexpect(key, verb, pod);
    const isNameTaken = verb === 'Create' && response.code === 409;
    if (fine) this.event(data.set, 'Normal', `Successful${verb}`, `${about} successful`);
    else if (!isNamespaceTerminating(response) && !isNameTaken) {
      const text = `${about} failed error: ${refusalMessage(response)}`;
      this.event(data.set, 'Warning', `Failed${verb}`, text);
    }
    if (this.isLast(key)) this.#batchEnds(key, data, fine && !this.hasFailed(key));
  }

  #batchEnds(key: string, data: Doing, fine: boolean): void {
    const { plan, requested = plan.create.length } = data;
    if (fine && requested < plan.create.length) {
      this.#createBatch(key, data, plan, requested);
      return;
    }
    for (let i = requested; i < plan.create.length; i++) this.#expectations.creationObserved(key);
    this.#finish(key, data, plan);
  }

  #unexpect(key: string, verb: 'Create' | 'Delete', pod: string): void {
    if (verb === 'Create') this.#expectations.creationObserved(key);
    else this.#expectations.deletionObserved(key, pod);
  }

  /** Writes the status and deletes unused revisions. */
  #finish(key: string, { set, all }: Work, { status }: Plan): void {
    if (statusDiffers(set.status, status)) {
      this.update(key, statusPath(set), { ...set, status } as StatefulSet);
    }
    const pods = this.#pods.byIndex('controller', set.metadata?.uid ?? '');
    const live = new Set([...pods.map(revisionOf), status.currentRevision, status.updateRevision]);
    for (const r of surplusRevisions(set, all, live)) {
      this.remove(key, `${namespacePath(set)}/controllerrevisions/${r.metadata?.name}`);
    }
  }
}

function namespacePath(set: StatefulSet): string {
  return `/apis/apps/v1/namespaces/${set.metadata?.namespace}`;
}

function claimsPath(set: StatefulSet): string {
  return `/api/v1/namespaces/${set.metadata?.namespace}/persistentvolumeclaims`;
}

function statusPath(set: StatefulSet): string {
  return `${namespacePath(set)}/statefulsets/${set.metadata?.name}/status`;
}
