import { useEffect, useMemo, useState } from 'react';
import type { Ruling } from '../../../../protocol/effects.ts';
import { repeatAsking } from '../../../base/session/repeatAsking.ts';
import { session } from '../../../base/session/session.ts';
import { useCluster } from '../../../base/stores/clusterStore.ts';
import { keyOfRow } from '../../../base/stores/keyOfRow.ts';
import type { RuleFacts } from '../../../base/stores/RuleFacts.ts';
import { useView } from '../../../base/stores/viewStore.ts';
import { usePods } from '../usePods.ts';
import { explainedRefusal } from './explainedRefusal.ts';

const REST_MS = 500;

/** Returns the rules by which the nodes refuse a Pod now. Without a Pod, it asks nothing. */
function usePresentRefusals(key: string): readonly Ruling[] {
  // As text, an equal answer renders nothing.
  const [answer, setAnswer] = useState('[]');
  useEffect(() => {
    if (key === '') return undefined;
    const { stop } = repeatAsking(
      () => session.order({ ask: 'presentRefusals', key }),
      (rulings) => setAnswer(JSON.stringify(rulings)),
      { restMs: REST_MS, followsCluster: true },
    );
    return () => {
      stop();
      setAnswer('[]');
    };
  }, [key]);
  return useMemo(
    () => (JSON.parse(answer) as Ruling[]).filter(({ subject }) => subject.key === key),
    [answer, key],
  );
}

/** Returns the refusals that the live map draws, and the key of the waiting Pod that they are about, or ''. */
export function useRefusals(facts: RuleFacts, isCovered: boolean) {
  const uid = useView((s) => s.selected);
  const pod = useCluster((s) => s.pods.get(uid));
  const selected = pod ? keyOfRow('Pod', pod) : '';
  const refusal = explainedRefusal(facts, selected);
  const queue = usePods('').map((one) => keyOfRow('Pod', one));
  const waiting = [selected, refusal?.subject.key ?? ''].find((key) => queue.includes(key)) ?? '';
  const present = usePresentRefusals(isCovered ? '' : waiting);
  const atTile =
    isCovered || waiting || refusal?.subject.attempt === 'schedule' ? undefined : refusal;
  const rulings = useMemo(() => (atTile ? [atTile] : present), [atTile, present]);
  return { waiting, rulings };
}
