import type { Effects } from '../../../protocol/effects.ts';
import type { Answers } from '../../../protocol/questions.ts';
import { repeatAsking } from '../../base/session/repeatAsking.ts';
import { session } from '../../base/session/session.ts';
import { withoutSetUp } from '../../base/session/withoutSetUp.ts';
import { readCluster, useCluster } from '../../base/stores/clusterStore.ts';
import { reportFailure, wasLeft } from '../../base/stores/failureStore.ts';
import { useProblems } from '../../base/stores/problemStore.ts';
import { setFacts, useApplication } from '../../base/stores/applicationStore.ts';
import { can } from '../../base/stores/permissions.ts';
import { subjectOf } from './diagram/changes/lastAction.ts';
import { namespaceInKey } from './diagram/layout/keys.ts';
import { keepUnchanged } from './keepUnchanged.ts';
import { readTime, useTime } from '../../base/stores/timeStore.ts';

/** Sockets and calls change without a row of the page, so a changing cluster is asked this often, ms. */
const APART_MS = 250;

/** With more workloads than this a picture is costly, and a running clock gets fewer of them. */
const WORKLOADS_FEW = 50;

/** Returns the number of workloads as a multiple of `WORKLOADS_FEW`, at least 1. */
function crowding(): number {
  const namespaces = useApplication.getState().facts?.namespaces ?? [];
  return Math.max(1, namespaces.reduce((n, ns) => n + ns.workloads.length, 0) / WORKLOADS_FEW);
}

/** An opened Namespace of a large cluster takes long to read, and the engine must keep most of the time. */
function restMs(tookMs: number): number {
  if (readCluster().large) return Math.min(5000, Math.max(1000, 5 * tookMs));
  return Math.min(1000, APART_MS * crowding());
}

/** Takes an answer. The effects were read after it, so the old facts are from before an action that is new. */
function write(
  { facts, calls }: Answers['application'],
  effects: Effects | undefined,
  hasJumped: boolean,
): void {
  const { facts: old, action: known } = useApplication.getState();
  const fresh = facts ?? (old && calls && { ...old, calls });
  const earlier = known?.effects.at === effects?.at ? known?.before : old;
  const before = hasJumped ? undefined : earlier;
  const kept = effects && keepUnchanged(known?.effects, effects);
  const isKnown = kept === known?.effects && before === known?.before;
  const action = isKnown ? known : kept && { effects: kept, before };
  if (fresh ?? action !== known) setFacts(fresh ? keepUnchanged(old, fresh) : old, action);
}

/** Returns the Namespaces whose content the page needs even where the worker would fold them. */
function openNamespaces(): readonly string[] {
  const { unfolded, needed, subject, focus, awaitedPod, action } = useApplication.getState();
  const changed = action && !readCluster().large ? subjectOf(action.effects) : [];
  const troubled = useProblems.getState().map((p) => p.at);
  const keys = [...needed, subject, focus, awaitedPod, ...changed, ...troubled];
  const opened = Object.keys(unfolded).filter((name) => unfolded[name]);
  return [...new Set([...opened, ...keys.flatMap((key) => namespaceInKey(key) || [])])].sort();
}

/** The diagram can do without its marks, so their failure must not take its facts along. */
function askEffects(): Promise<Effects | undefined> {
  return session.order({ ask: 'effects', onlyWrites: true }).catch((error: unknown) => {
    if (wasLeft(error)) throw error;
    reportFailure(error);
    return undefined;
  });
}

/** Keeps `useApplication.facts` current. Returns how to stop. */
export function followFacts(): () => void {
  /** The version of the facts that the page has. It holds within its epoch. */
  let known = { epoch: -1, version: 0 };
  let open: readonly string[] = [];
  const { refresh, refreshSoon, stop } = repeatAsking(
    () => {
      open = openNamespaces();
      const version = known.epoch === readCluster().epoch ? known.version : 0;
      return Promise.all([
        session.order({ ask: 'application', open, known: version }),
        can('change') ? askEffects() : undefined,
      ]);
    },
    ([answer, effects]) => {
      const hasJumped = known.epoch !== readCluster().epoch;
      known = { epoch: readCluster().epoch, version: answer.version };
      write(answer, withoutSetUp(effects), hasJumped);
    },
    { restMs, followsCluster: true, waitsForApply: true },
  );
  const refreshIfOpened = (): void => {
    if (openNamespaces().join() !== open.join()) refresh();
  };
  const subscriptions = [
    useCluster.subscribe((now, was) => {
      if (now.large || (now.pods === was.pods && now.objects === was.objects)) return;
      if (readTime().running && crowding() > 1) refreshSoon();
      else refresh();
    }),
    useTime.subscribe((now, was) => was.running && !now.running && crowding() > 1 && refresh()),
    useApplication.subscribe(refreshIfOpened),
    useProblems.subscribe(refreshIfOpened),
  ];
  return () => {
    stop();
    for (const unsubscribe of subscriptions) unsubscribe();
    // Facts that are no longer followed would be drawn once when the view opens again.
    setFacts(undefined);
  };
}
