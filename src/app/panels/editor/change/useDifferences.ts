import { useEffect } from 'react';
import { create } from 'zustand';
import { equalJson } from '../../../../engine/go/json/jsonValue.ts';
import { pageClock } from '../../../base/kit/pageClock.ts';
import { Timer } from '../../../base/kit/Timer.ts';
import { repeatAsking } from '../../../base/session/repeatAsking.ts';
import { session } from '../../../base/session/session.ts';
import { useContextOf } from '../../../base/stores/contextStore.ts';
import { activeFile, lastEdit, useEditor } from '../../../base/stores/editorStore.ts';
import { useApplying } from '../apply/applying.ts';
import { useCaret } from '../text/caret.ts';
import type { Difference } from './differences.ts';
import { differencesOf } from './differences.ts';

/** The time between two comparisons, ms. It grows with a long file or a busy worker. */
const restMs = (tookMs: number): number => Math.min(Math.max(700, 10 * tookMs), 5000);

/** A comparison reads the whole file, so it waits for this pause between two keys. */
const PAUSE_MS = 600;

const shownFile = () => activeFile(useEditor.getState());

const useFound = create<readonly Difference[]>(() => []);

function show(found: readonly Difference[] | undefined): void {
  if (found && !equalJson(useFound.getState(), found)) useFound.setState(found, true);
}

function follow(): () => void {
  const typing = new Timer(pageClock);
  const asking = repeatAsking(
    async () => {
      if (typing.running) return undefined;
      const file = shownFile();
      const found = await differencesOf(file, (keys) =>
        session.order({ ask: 'currentObjects', keys }),
      );
      return file.text === shownFile().text ? found : undefined;
    },
    show,
    { restMs, followsCluster: true },
  );
  const pauseWhileTyping = (): void => {
    if (useCaret.getState().settled !== undefined) typing.set(asking.refreshSoon, PAUSE_MS);
  };
  const stops = [
    asking.stop,
    () => typing.clear(),
    useCaret.subscribe(pauseWhileTyping),
    lastEdit.subscribe(pauseWhileTyping),
    useEditor.subscribe(({ active }, was) => {
      if (active === was.active) return asking.refreshSoon();
      show([]);
      asking.refresh();
    }),
    // Undo and Redo change the file just after the cluster, and the two differ in between.
    useApplying.subscribe(({ sent }, was) => {
      if (sent === was.sent) return;
      show([]);
      asking.refresh();
    }),
    useContextOf.subscribe(asking.refreshSoon),
  ];
  return () => {
    for (const stop of stops) stop();
    show([]);
  };
}

let readers = 0;
let stopFollowing: () => void;

/** Returns where the active file differs from the cluster, as both change. All readers share one comparison. */
export function useDifferences(): readonly Difference[] {
  useEffect(() => {
    if (readers++ === 0) stopFollowing = follow();
    return () => {
      if (--readers === 0) stopFollowing();
    };
  }, []);
  return useFound();
}
