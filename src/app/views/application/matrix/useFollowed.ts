import { useEffect, useMemo, useState } from 'react';
import type { Answers, Ask } from '../../../../protocol/questions.ts';
import { useAsked } from '../../../base/session/useAsked.ts';
import { onSeconds } from '../../../base/stores/onSeconds.ts';
import { useApplication } from '../../../base/stores/applicationStore.ts';
import { keepUnchanged } from '../keepUnchanged.ts';

/**
 * Repeats a question while the cluster changes, since the kernels' tables change without a row of the
 * page. Parts of the answer that did not change keep their identity.
 */
export function useFollowed<A extends Ask>(question: A): Answers[A['ask']] | undefined {
  const namespaces = useApplication((s) => s.facts?.namespaces);
  const [tick, setTick] = useState(0);
  useEffect(() => {
    return onSeconds(
      () => setTick((n) => n + 1),
      () => true,
    );
  }, []);
  const version = useMemo(() => [namespaces, tick], [namespaces, tick]);
  const { value } = useAsked(question, version);
  const [shown, show] = useState({ value, kept: value });
  if (shown.value !== value) show({ value, kept: keepUnchanged(shown.kept, value) });
  return shown.kept;
}
