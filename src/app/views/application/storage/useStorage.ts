import { useEffect, useState } from 'react';
import type { SendOrder } from '../../../../protocol/orders.ts';
import type { StorageAnswer, WhatIf } from '../../../../protocol/storage.ts';
import { repeatAsking } from '../../../base/session/repeatAsking.ts';
import { session } from '../../../base/session/session.ts';
import { showSubview, useApplication } from '../../../base/stores/applicationStore.ts';
import { useCluster } from '../../../base/stores/clusterStore.ts';
import { reportFailure } from '../../../base/stores/failureStore.ts';
import { readTime } from '../../../base/stores/timeStore.ts';
import { podNamed } from '../readApplication.ts';
import type { StorageFacts } from './facts/StorageFacts.ts';
import { aboutPath, readStorage } from './readStorage.ts';

/** Files change without a row of the page, so a changing cluster is asked this often, ms. */
const APART_MS = 250;

const order = ((given) => session.order(given)) as SendOrder;

async function send({ commands }: WhatIf): Promise<void> {
  for (const command of commands) {
    if (command.do === 'request') await session.call({ ...command, run: true, hurry: true });
    else await session.order({ ask: 'command', command });
  }
}

/** Follows a subject's storage. After `tryIt`, the files show what has become of them, until Undo. */
export function useStorage(subject: string, path: string | undefined) {
  const key = useApplication(({ facts }) => podNamed(facts, subject)) ?? subject;
  const epoch = useCluster((cluster) => cluster.epoch);
  const [tried, setTried] = useState<{ epoch: number; before: StorageAnswer | undefined }>();
  const [read, setRead] = useState<{ facts: StorageFacts | undefined }>();
  const before = tried?.epoch === epoch ? tried.before : undefined;
  useEffect(() => {
    let heir: string | undefined;
    let countsDown = false;
    const take = (facts: StorageFacts | undefined): void => {
      // A fix often replaces the Pod that was opened. The picture goes on with its workload.
      if (!facts && !before && heir && heir !== key) return showSubview('storage', heir);
      heir = facts?.pods.find((pod) => pod.key === key)?.workload;
      countsDown = !!facts?.disks.some((disk) => disk.attachments.some((one) => one.forcedAt));
      setRead({ facts });
    };
    const restMs = (tookMs: number): number => Math.max(APART_MS, Math.min(3000, 4 * tookMs));
    const ask = async () => aboutPath(order, await readStorage(order, key, before), path);
    const asking = repeatAsking(ask, take, { restMs, followsClock: () => countsDown });
    const unsubscribe = useCluster.subscribe(() => readTime().unchanged || asking.refreshSoon());
    return () => {
      asking.stop();
      unsubscribe();
    };
  }, [key, before, path]);
  const act = async (whatIf: WhatIf): Promise<void> => {
    setTried({ epoch, before: await readStorage(order, read?.facts?.subject ?? key) });
    session.separate();
    await session.together(() => send(whatIf));
  };
  return {
    key,
    isAsking: !read,
    facts: read?.facts,
    hasTried: before !== undefined,
    tryIt: (whatIf: WhatIf): void => void act(whatIf).catch(reportFailure),
  };
}
