import { ENABLE_GATEWAY } from '../../../../engine/api/gateway/unmodelled.ts';
import { pageClock } from '../../../base/kit/pageClock.ts';
import { isImmutable } from '../../../../help/errors/isImmutable.ts';
import type {
  AppliedObject,
  ApplyTextOptions,
} from '../../../../clients/kubectl/apply/applyText.ts';
import { applyText } from '../../../../clients/kubectl/apply/applyText.ts';
import { noteScript } from '../../../base/session/scriptJournal.ts';
import { sessionTransport, transport } from '../../../base/session/transport.ts';
import { useCluster } from '../../../base/stores/clusterStore.ts';
import type { Verdict } from '../../../base/stores/editorStore.ts';
import { usePlayback } from '../../../base/stores/playback.ts';
import type { ApplyProgress } from './applying.ts';
import { awaitWebhook, stopApplying, useApplying } from './applying.ts';
import { captionRefusal } from './captionRefusal.ts';
import { namespaceFor } from '../change/findObject.ts';
import { outcomeOf } from './outcomeOf.ts';
import { isLargeApply } from '../../../base/session/largeApply.ts';
import { withStoryOf } from './storyOfApply.ts';
import { subjectOf } from './subjectOf.ts';
import { untilLeft } from './untilLeft.ts';
import { followsFromRejection } from '../../../../clients/kubectl/apply/followsFromRejection.ts';

function verdictsOf(r: AppliedObject, text: string): readonly Verdict[] {
  const warnings = r.warnings.map((w) => ({
    ok: true,
    line: r.line,
    message: `Warning: ${w}`,
  }));
  const { key, rejected = [] } = r;
  const verb = outcomeOf(r);
  if (verb !== 'failed')
    return [...warnings, { ok: true, line: r.line, message: r.message, verb, object: key }];
  const [first, ...more] = r.problems;
  const place = first ?? { line: r.line, column: 1, message: r.message };
  // kubectl lists several causes below its message; here each is shown at its own line.
  const [sentence, ...causes] = r.message.split('\n* ');
  const message = causes.length > 1 && more.length > 0 ? `${sentence}${place.message}` : r.message;
  const named = key === '' ? {} : { rejected: key };
  const whole: Verdict = {
    ok: false,
    line: place.line,
    column: place.column,
    message,
    verb,
    causes: (problem) => rejected.some((object) => followsFromRejection(problem, object)),
    ...named,
  };
  const others = more.map(({ line, column, message }) => ({
    ok: false,
    line,
    column,
    message,
    ...named,
  }));
  // With any other mistake the new object would be refused too, and the old one lost.
  const fixed = r.code === 422 && [place, ...more].every((p) => isImmutable(p.message));
  return [...warnings, fixed ? { ...whole, recreate: { object: key, text } } : whole, ...others];
}

/** kubectl's message for a text without a document. It has no verb, because there is no object to count. */
const NOTHING: Verdict = { ok: false, line: 1, message: 'error: no objects passed to apply' };

/** Applies a text in the page's namespace. `documents` counts those of the whole action. */
export async function sendManifest(
  text: string,
  documents: number,
  options: Pick<ApplyTextOptions, 'only' | 'onResult' | 'signal'>,
): Promise<readonly AppliedObject[]> {
  const hurried = untilLeft(sessionTransport({ run: false, hurry: true }), options.signal);
  const paced = untilLeft(transport, options.signal);
  const noted = options.only === undefined ? noteScript('manifest', text) : undefined;
  // No request is open between two tries, so the next one would reach another cluster unnoticed.
  const unsubscribe = useCluster.subscribe(({ epoch }, was) => {
    if (epoch !== was.epoch && useApplying.getState().webhook) stopApplying();
  });
  let ok = false;
  try {
    const results = await applyText(text, isLargeApply(documents) ? hurried : paced, {
      ...options,
      namespace: namespaceFor(text, options.only),
      addonTransport: hurried,
      onWait: awaitWebhook,
      onResult(result) {
        awaitWebhook('');
        options.onResult?.(result);
      },
    });
    ok = results.every(({ verb }) => verb !== 'failed');
    return results;
  } finally {
    unsubscribe();
    awaitWebhook('');
    noted?.end(ok);
  }
}

/** Interval between result updates in ms, so that a long list is not redrawn for each. */
const SHOWN_APART_MS = 100;

/** The result of applying a whole manifest. */
interface Applied {
  readonly verdicts: readonly Verdict[];
  /** Key of the manifest's main object; '' when none was accepted. */
  readonly subject: string;
}

/**
 * Runs `kubectl apply` on the text and reports each result with its line as it arrives. The signal
 * stops it; objects already applied remain. With `only`, the object with this key is applied alone.
 */
export async function applyManifest(
  text: string,
  onProgress: (p: ApplyProgress) => void,
  signal: AbortSignal,
  only?: string,
): Promise<Applied> {
  const verdicts: Verdict[] = [];
  let done = 0;
  let shownAt = -SHOWN_APART_MS;
  const report = (r: AppliedObject, documents: number): void => {
    verdicts.push(...verdictsOf(r, text).map((verdict) => ({ ...verdict, text })));
    done++;
    if (pageClock.now() - shownAt < SHOWN_APART_MS) return;
    shownAt = pageClock.now();
    onProgress({ verdicts: [...verdicts], done, documents });
  };
  const root = usePlayback.getState().story?.root;
  const send = (documents: number) =>
    sendManifest(text, documents, { only, signal, onResult: (r) => report(r, documents) });
  const applied = appliedOf(await (only === undefined ? withStoryOf(text, send) : send(1)), text);
  if (!signal.aborted) captionRefusal(applied.verdicts, root);
  return applied;
}

/** Converts the results of an apply to what the editor shows. */
export function appliedOf(results: readonly AppliedObject[], text: string): Applied {
  const taken = results.filter((r) => r.verb !== 'failed').map((r) => r.key);
  const verdicts = results.length === 0 ? [NOTHING] : results.flatMap((r) => verdictsOf(r, text));
  const unknown = verdicts.find((v) => !v.ok && v.message.endsWith(ENABLE_GATEWAY));
  return {
    verdicts: verdicts.map((v) => ({ ...v, text, ...(v === unknown && { needsGateway: true }) })),
    subject: subjectOf(taken),
  };
}
