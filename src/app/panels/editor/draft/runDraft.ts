import { templateOf } from '../../../../engine/api/helpers/podTemplate.ts';
import { SECOND } from '../../../../engine/sim/time.ts';
import { equalJson } from '../../../../engine/go/json/jsonValue.ts';
import type { AppliedObject } from '../../../../clients/kubectl/apply/applyText.ts';
import { applyText } from '../../../../clients/kubectl/apply/applyText.ts';
import { valueAt } from '../../../../clients/kubectl/apply/editManifest.ts';
import { forkTransport, runFork } from '../../../../clients/kubectl/client/forkTransport.ts';
import type { Transport } from '../../../../clients/kubectl/client/Transport.ts';
import { presentKinds, rememberKinds } from '../../../../clients/kubectl/resources/customKinds.ts';
import type { ForkResult } from '../../../../protocol/draft.ts';
import type { SendOrder } from '../../../../protocol/orders.ts';
import type { ReachChanges } from '../../../../protocol/reach.ts';
import type { NoDraft } from '../../../base/stores/draftStore.ts';
import { outcomeOf } from '../apply/outcomeOf.ts';

/** How long the copy runs after the Apply. */
export const AHEAD_SECONDS = 60;

const NEW_PODS_MAX = 100;

/** Two seconds of the worker's time. The page's own clock would also count its typing. */
const SLICES_MAX = 250;

/** What to try. */
interface DraftRequest {
  readonly text: string;
  readonly namespace: string;
  /** The Namespaces that must be complete. */
  readonly open: readonly string[];
  readonly nodes: number;
  /** The user has pressed Draft, so it may take long. */
  readonly isAsked: boolean;
}

/** An Apply on a copy of the cluster, and the minute after it. */
export interface DraftRun {
  readonly text: string;
  readonly applied: readonly AppliedObject[];
  readonly result: ForkResult;
  readonly reach: readonly ReachChanges[];
  /** It took long although it has few Pods. */
  readonly isSlow: boolean;
  /** Reads a manifest with the kinds that the copy had. */
  readonly withKinds: ReturnType<typeof presentKinds>;
}

function podCount(object: AppliedObject['after'], nodes: number): number {
  if (!object || !templateOf(object)) return 0;
  if (object.kind === 'DaemonSet') return nodes;
  const spec = valueAt(object, ['spec', 'jobTemplate', 'spec']) ?? valueAt(object, ['spec']);
  return Number(valueAt(spec, ['replicas']) ?? valueAt(spec, ['parallelism']) ?? 1);
}

function newPods({ before, after }: AppliedObject, nodes: number): number {
  const stay = before && after && equalJson(templateOf(before), templateOf(after));
  return Math.max(0, podCount(after, nodes) - (stay ? podCount(before, nodes) : 0));
}

/** Resolves to undefined if no API server responds. */
async function applyToCopy(
  { text, namespace }: DraftRequest,
  copy: Transport,
  signal: AbortSignal,
) {
  const applying = new AbortController();
  const request: Transport['request'] = async (sent) => {
    const response = await copy.request(sent).finally(() => signal.aborted && applying.abort());
    // Only a write can fail because of the manifest.
    if (response.code === 0 || (sent.method === 'GET' && response.code >= 500)) applying.abort();
    applying.signal.throwIfAborted();
    return response;
  };
  // With the kinds of the copy, the real Apply would send other requests.
  const forgetNewKinds = rememberKinds();
  signal.addEventListener('abort', forgetNewKinds);
  try {
    const applied = await applyText(
      text,
      { ...copy, request },
      { namespace, signal: applying.signal },
    );
    return { applied, withKinds: presentKinds() };
  } catch (error) {
    if (signal.aborted || !applying.signal.aborted) throw error;
    return undefined;
  } finally {
    signal.removeEventListener('abort', forgetNewKinds);
    if (!signal.aborted) forgetNewKinds();
  }
}

/** Applies a text to a copy of the cluster and lets that run on. It rejects if the signal stops it or the copy fails. */
export async function runDraft(
  request: DraftRequest,
  send: SendOrder,
  signal: AbortSignal,
): Promise<DraftRun | NoDraft> {
  // The next draft ends this copy, and the worker reports a question about it as a fault.
  const order: SendOrder = async (question) => {
    signal.throwIfAborted();
    return send(question);
  };
  const { fork, now } = await order({ ask: 'fork', purpose: 'draft', open: request.open });
  try {
    signal.throwIfAborted();
    const handle = { fork, now, order };
    const copy = forkTransport(handle, signal);
    const sent = await applyToCopy(request, copy, signal);
    if (!sent) return { why: 'noServer' };
    const { applied } = sent;
    const pods = applied.reduce((sum, one) => sum + newPods(one, request.nodes), 0);
    if (pods > NEW_PODS_MAX && !request.isAsked) return { why: 'costly' };
    let slices = 0;
    if (applied.some((one) => outcomeOf(one) !== 'unchanged'))
      await runFork(handle, { until: copy.now() + AHEAD_SECONDS * SECOND }, signal, () => slices++);
    const [result, reach] = await Promise.all([
      order({ ask: 'forkResult', fork }),
      order({ ask: 'forkReach', fork }),
    ]);
    signal.throwIfAborted();
    if (!result) return { why: 'failed' };
    const isSlow = slices > SLICES_MAX && pods <= NEW_PODS_MAX;
    return { ...sent, text: request.text, result, reach, isSlow };
  } finally {
    // If the cluster has been left, its copies are gone too.
    send({ ask: 'endFork', fork }).catch(() => undefined);
  }
}
