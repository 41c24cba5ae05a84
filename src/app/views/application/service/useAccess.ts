import { useEffect, useRef, useState } from 'react';
import type { ServiceAccess } from '../../../../protocol/serviceAccess.ts';
import { clamp } from '../../../base/kit/geometry.ts';
import { type Asking, repeatAsking } from '../../../base/session/repeatAsking.ts';
import { session } from '../../../base/session/session.ts';
import { showSubview, useApplication } from '../../../base/stores/applicationStore.ts';
import { useForwards } from '../../../base/stores/forwardStore.ts';
import { keepUnchanged } from '../keepUnchanged.ts';
import { type Choices, choicesIn, keptChoices, keptSubject } from './choices.ts';

/** Slow requests are repeated less often, so that they leave the worker time for the clock. */
const restMs = (tookMs: number): number => clamp(4 * tookMs, 250, 1500);

/** Follows who can reach a Service. The last result stays while the next is computed; `choose` changes the question. */
export function useAccess(subject: string) {
  const [state, setState] = useState<{ access: ServiceAccess | undefined }>();
  const choices = useRef(choicesIn(subject));
  const asking = useRef<Asking>(undefined);
  useEffect(() => {
    choices.current = choicesIn(subject);
    const ask = () => {
      const running = useForwards.getState();
      const forwards = running.map(({ pod, localPort, podPort }) => ({ pod, localPort, podPort }));
      return session.order({ ask: 'serviceAccess', forwards, ...choices.current });
    };
    const take = (access: ServiceAccess | undefined): void => {
      setState((old) => keepUnchanged(old, { access }));
      if (!access) return;
      choices.current = keptChoices(choices.current, access);
      const kept = keptSubject(subject, choices.current, access);
      const { shows, subject: shown } = useApplication.getState();
      if (kept !== subject && shows === 'service' && shown === subject) showSubview(shows, kept);
    };
    const repeated = repeatAsking(ask, take, { restMs, followsClock: true });
    asking.current = repeated;
    const stops = [
      repeated.stop,
      useForwards.subscribe(repeated.refresh),
      useApplication.subscribe(repeated.refreshSoon),
    ];
    return () => stops.forEach((stop) => stop());
  }, [subject]);
  const choose = (changed: Partial<Choices>): void => {
    choices.current = {
      ...choices.current,
      ...changed,
      attempt: (choices.current.attempt ?? 0) + 1,
    };
    asking.current?.refresh();
  };
  return { access: state?.access, isLoading: !state, choose };
}
