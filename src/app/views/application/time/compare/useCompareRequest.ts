import { useEffect, useEffectEvent, useRef, useState } from 'react';
import type { TimeAction } from '../../../../../protocol/overTime.ts';
import type { EditorFile } from '../../../../base/stores/editorStore.ts';
import { useApplying } from '../../../../panels/editor/apply/applying.ts';
import {
  comparisonWanted,
  wantComparison,
} from '../../../../panels/editor/change/comparisonWanted.ts';
import type { CompareAction } from './actions.ts';

/** A click on Compare. */
export interface CompareRequest {
  /** Each click starts a new comparison. */
  readonly number: number;
  readonly file: EditorFile;
  /** The subject of the picture, and what the user has recently done to it. */
  readonly shown: string;
  readonly done: readonly TimeAction[];
  /** The action that the user has picked. It stays when a further edit is compared. */
  readonly action?: CompareAction | undefined;
}

/**
 * Keeps the open comparison. It opens once the picture has reported the user's actions, one of which
 * it repeats. It closes when a file is applied or another subject is shown.
 */
export function useCompareRequest(shown: string) {
  const [request, setRequest] = useState<CompareRequest>();
  const reported = useRef<Pick<CompareRequest, 'shown' | 'done'>>({ shown: '', done: [] });
  if (request && request.shown !== shown) setRequest(undefined);
  const openIfWanted = (): void => {
    const file = comparisonWanted.getState();
    const known = shown === '' ? { shown, done: [] } : reported.current;
    if (!file || known.shown !== shown) return;
    wantComparison(undefined);
    setRequest({ ...known, number: (request?.number ?? 0) + 1, file, action: request?.action });
  };
  const onWanted = useEffectEvent(openIfWanted);
  useEffect(() => {
    onWanted();
    const stops = [
      comparisonWanted.subscribe(() => onWanted()),
      useApplying.subscribe(({ sent }, was) => {
        if (sent !== was.sent) setRequest(undefined);
      }),
    ];
    return () => {
      for (const stop of stops) stop();
      wantComparison(undefined);
    };
  }, []);
  return {
    request,
    report: (done: readonly TimeAction[]): void => {
      reported.current = { shown, done };
      openIfWanted();
    },
    choose: (action: CompareAction): void => setRequest(request && { ...request, action }),
    close: (): void => setRequest(undefined),
  };
}
