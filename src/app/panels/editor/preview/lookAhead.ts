import type { AppliedObject } from '../../../../kubectl/apply/applyText.ts';
import { applyText } from '../../../../kubectl/apply/applyText.ts';
import { forkTransport, runFork } from '../../../../kubectl/client/forkTransport.ts';
import type { Answers } from '../../../../protocol/questions.ts';
import { pageClock } from '../../../base/kit/pageClock.ts';
import { session } from '../../../base/session/session.ts';
import { namespaceOf, useContextOf } from '../../../base/stores/contextStore.ts';
import type { DocumentDiff } from './diffOf.ts';
import { diffOf } from './diffOf.ts';
import type { KubariumError } from '../../../../protocol/Kubarium.ts';

/** Length of a preview in virtual time. */
export const AHEAD_S = 60;

/** Minimum interval between progress updates, ms. */
const SHOWN_APART_MS = 100;

/** A preview's results so far. */
export interface LookAhead {
  readonly phase: 'applying' | 'running' | 'done' | 'stopped' | 'failed';
  /** One for each document, in their order. */
  readonly diffs: readonly DocumentDiff[];
  /** Seconds of the cluster's time that have passed since the beginning. */
  readonly seconds: number;
  readonly outlook: Answers['forkOutlook'] | undefined;
  readonly reach: Answers['forkReach'];
  /** Why it failed; '' when it did not. */
  readonly fault: string;
}

export const NOTHING_YET: LookAhead = {
  phase: 'applying',
  diffs: [],
  seconds: 0,
  outlook: undefined,
  reach: [],
  fault: '',
};

/** Applies a text to a fork and lets that run on; `report` gets what changes in the preview. */
async function tryOut(
  text: string,
  fork: { readonly fork: number; readonly now: number },
  report: (news: Partial<LookAhead>, now?: true) => void,
  signal: AbortSignal,
): Promise<void> {
  const { fork: id, now: began } = fork;
  const diffs: DocumentDiff[] = [];
  const handle = { ...fork, order: session.order.bind(session) };
  const transport = forkTransport(handle, signal);
  const onResult = (r: AppliedObject): void => {
    diffs.push(diffOf(r));
    report({ diffs: [...diffs] });
  };
  const options = { namespace: namespaceOf(useContextOf.getState()), onResult, signal };
  await applyText(text, transport, options).catch((error: unknown) => {
    if (!signal.aborted) throw error;
  });
  diffs.sort((a, b) => a.line - b.line);
  const taken = diffs.filter((d) => d.kind !== 'failed').map((d) => d.name);
  let now = transport.now();
  report({ diffs, phase: 'running' }, true);
  if (taken.length > 0 && !signal.aborted) {
    const seconds = (t: number): number => Math.floor((t - began) / 1e6);
    const goal = { until: began + AHEAD_S * 1e6 };
    ({ now } = await runFork(handle, goal, signal, (t) => report({ seconds: seconds(t) })));
  }
  const outlook = await session.order({ ask: 'forkOutlook', fork: id, keys: taken });
  const reach = await session.order({ ask: 'forkReach', fork: id });
  const seconds = Math.floor((now - began) / 1e6);
  report({ phase: signal.aborted ? 'stopped' : 'done', seconds, outlook, reach }, true);
}

/**
 * Applies a text to a copy of the cluster, and lets the copy run for a minute. The cluster and its
 * clock are not affected. The signal stops it, and the results so far are shown.
 */
export async function lookAhead(
  text: string,
  onProgress: (p: LookAhead) => void,
  signal: AbortSignal,
): Promise<void> {
  let known = NOTHING_YET;
  let shownAt = -Infinity;
  const report = (news: Partial<LookAhead>, now?: true): void => {
    known = { ...known, ...news };
    if (!now && pageClock.now() - shownAt < SHOWN_APART_MS) return;
    shownAt = pageClock.now();
    onProgress(known);
  };
  const fork = await session.order({ ask: 'fork' }).catch(({ code, message }: KubariumError) => {
    report({ phase: 'failed', fault: code === 'TooLarge' ? code : message }, true);
  });
  if (!fork) return;
  try {
    await tryOut(text, fork, report, signal);
  } catch (error) {
    const fault = error instanceof Error ? error.message : String(error);
    report({ phase: 'failed', fault }, true);
  } finally {
    void session.order({ ask: 'endFork', fork: fork.fork });
  }
}
