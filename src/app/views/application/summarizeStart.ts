import type { TextKey } from '../../base/kit/translate.ts';
import type { Application } from '../../../protocol/application.ts';
import { useApplying } from '../../panels/editor/apply/applying.ts';
import { useEditor } from '../../base/stores/editorStore.ts';
import { onFewerRejections, rejectionCaption, rejectionsIn } from '../../base/stores/rejections.ts';
import { useProblems } from '../../base/stores/problemStore.ts';
import { summarize } from '../../base/stores/summarize.ts';
import { readTime, useTime } from '../../base/stores/timeStore.ts';
import { ownNamespaces, podVerdict } from './applicationStatus.ts';
import { useApplication } from '../../base/stores/applicationStore.ts';

/** After this much cluster time the story has the caption again in any case, µs. */
const START_MAX_US = 90e6;

/** The page has the last objects of an Apply after this long, µs. */
const FACTS_US = 2e6;

/** Returns whether an application still starts. With problems, only containers that are on their way count. */
function isStarting(facts: Application, problems: number): boolean {
  const workloads = facts.namespaces.flatMap((n) => n.workloads);
  if (problems > 0) {
    const isCreated = (status: string): boolean =>
      /^(?:ContainerCreating|PodInitializing)$/.test(status);
    return workloads.some((w) => w.pods.some((p) => isCreated(p.status)));
  }
  const entrances = facts.namespaces.flatMap((n) => n.entrances);
  // The autoscaler reports errors until metrics-server has measured the Pods.
  const isMeasured = workloads.every((w) => w.gauge?.current !== '');
  return (
    podVerdict({ namespaces: ownNamespaces(facts) }).state !== 'none' ||
    !isMeasured ||
    entrances.some((e) => e.controller === '')
  );
}

/**
 * Shows one caption in place of the story of an Apply, which would take minutes, until its
 * application has started. The view Application must be open.
 */
export function summarizeStart(caption: TextKey): void {
  const beat = { name: 'application:tabs', caption, params: {}, ms: 0, result: 'waiting' } as const;
  let remove = summarize('application', beat);
  const earlier = useEditor.getState().verdicts;
  let stopWaiting = useApplying.subscribe(({ pending }) => {
    if (pending) return;
    stopWaiting();
    const { files, verdicts } = useEditor.getState();
    const applied = files.filter(({ id }) => verdicts[id] !== earlier[id]);
    const rejections = rejectionsIn({ files: applied, verdicts });
    if (rejections.length === 0) return;
    remove();
    remove = summarize('application', {
      ...beat,
      ...rejectionCaption(rejections),
      result: 'failed',
    });
    // The next Apply may have the correction.
    const stops = [
      useApplying.subscribe((next) => next.pending && remove()),
      onFewerRejections(remove),
    ];
    stopWaiting = () => stops.forEach((unsubscribe) => unsubscribe());
  });
  let applied = readTime().now;
  const stop = useTime.subscribe(({ now }) => {
    const isApplying = useApplying.getState().pending;
    if (isApplying) applied = now;
    const { facts } = useApplication.getState();
    const isKnown = facts !== undefined && now >= applied + FACTS_US;
    const goesOn = !isKnown || isStarting(facts, useProblems.getState().length);
    if (now >= applied && now < applied + START_MAX_US && goesOn) return;
    stop();
    stopWaiting();
    remove();
  });
}
