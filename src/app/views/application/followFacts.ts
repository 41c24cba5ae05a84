import type { Answers } from '../../../protocol/questions.ts';
import { session } from '../../base/session/session.ts';
import { readCluster, useCluster } from '../../base/stores/clusterStore.ts';
import { useProblems } from '../../base/stores/problemStore.ts';
import { useTime } from '../../base/stores/timeStore.ts';
import { setFacts, useApplication } from './applicationStore.ts';
import { keepUnchanged } from './keepUnchanged.ts';

/** Sockets and calls change without a row of the page, so a moving clock asks this often, ms. */
const APART_MS = 250;

/** An opened Namespace of a large cluster takes long to read, and the engine must keep most of the time. */
const largeApartMs = (tookMs: number): number => Math.min(5000, Math.max(1000, 5 * tookMs));

function write({ facts, calls }: Answers['application']): void {
  const old = useApplication.getState().facts;
  const fresh = facts ?? (old && calls && { ...old, calls });
  if (fresh) setFacts(keepUnchanged(old, fresh));
}

/** Returns the Namespaces whose content the page needs even where the worker would fold them. */
function openNamespaces(): readonly string[] {
  const { unfolded, needed, pod } = useApplication.getState();
  const keys = [...needed, pod, ...useProblems.getState().map((p) => p.at)];
  const opened = Object.keys(unfolded).filter((name) => unfolded[name]);
  return [...new Set([...opened, ...keys.flatMap((key) => key.split('/')[1] ?? [])])].sort();
}

/** Keeps `useApplication.facts` current, with one question in flight. Returns how to stop. */
export function followFacts(): () => void {
  let known = 0;
  let tookMs = 0;
  let open = '';
  let pending = false;
  let outdated = false;
  let stopped = false;
  let timer: ReturnType<typeof setTimeout> | undefined;
  const refresh = async (): Promise<void> => {
    outdated = pending;
    if (pending || stopped) return;
    pending = true;
    const { epoch } = readCluster();
    const question = { ask: 'application', open: openNamespaces(), known } as const;
    open = question.open.join();
    const askedAt = performance.now();
    const answer = await session.order(question).catch(() => undefined);
    if (answer && !stopped && epoch === readCluster().epoch) {
      known = answer.version;
      write(answer);
    }
    tookMs = performance.now() - askedAt;
    pending = false;
    if (outdated) void refresh();
  };
  const refreshSoon = (): void => {
    timer ??= setTimeout(
      () => {
        timer = undefined;
        void refresh();
      },
      readCluster().large ? largeApartMs(tookMs) : APART_MS,
    );
  };
  const refreshIfOpened = (): void => {
    if (openNamespaces().join() !== open) void refresh();
  };
  const subscriptions = [
    useCluster.subscribe((now, was) => {
      if (now.epoch !== was.epoch) known = 0;
      const hasRows = now.pods !== was.pods || now.objects !== was.objects;
      if (known === 0 || (hasRows && !now.large)) void refresh();
    }),
    useTime.subscribe((now, was) => now.now !== was.now && refreshSoon()),
    useApplication.subscribe(refreshIfOpened),
    useProblems.subscribe(refreshIfOpened),
  ];
  void refresh();
  return () => {
    stopped = true;
    clearTimeout(timer);
    for (const unsubscribe of subscriptions) unsubscribe();
    // Facts that are no longer followed would be drawn once when the view opens again.
    setFacts(undefined);
  };
}
