import type { CDPSession } from '@playwright/test';

/** Calls a DevTools method in a worker, for which Playwright has no session. */
async function inWorker(cdp: CDPSession, sessionId: string, method: string): Promise<unknown> {
  const answer = new Promise((resolve) => {
    const receive = (e: { readonly message: string }): void => {
      const { id, result } = JSON.parse(e.message) as { id?: number; result?: unknown };
      if (id === undefined) return;
      cdp.off('Target.receivedMessageFromTarget', receive);
      resolve(result);
    };
    cdp.on('Target.receivedMessageFromTarget', receive);
  });
  const message = JSON.stringify({ id: 1, method });
  await cdp.send('Target.sendMessageToTarget', { sessionId, message });
  return answer;
}

/** Returns the heaps of page and worker after a collection, bytes. */
export async function heaps(cdp: CDPSession): Promise<Readonly<Record<string, number>>> {
  const { targetInfos } = await cdp.send('Target.getTargets');
  const { targetId } = targetInfos.find((t) => t.url.includes('/worker-'))!;
  const { sessionId } = await cdp.send('Target.attachToTarget', { targetId, flatten: false });
  await inWorker(cdp, sessionId, 'HeapProfiler.collectGarbage');
  const worker = (await inWorker(cdp, sessionId, 'Runtime.getHeapUsage')) as { usedSize: number };
  await cdp.send('Target.detachFromTarget', { sessionId });
  await cdp.send('HeapProfiler.collectGarbage');
  return { page: (await cdp.send('Runtime.getHeapUsage')).usedSize, worker: worker.usedSize };
}
