import { summarize } from '../../base/stores/summarize.ts';
import { applyActive } from '../../panels/editor/applying.ts';
import { director } from '../../base/stores/Director.ts';
import { openFile } from '../../base/stores/editorStore.ts';
import { templateText } from '../../base/stores/templateText.ts';
import { readTime, useTime } from '../../base/stores/timeStore.ts';
import { applicationStatus } from './applicationStatus.ts';
import { useApplication } from './applicationStore.ts';

/** After this much cluster time the story has the caption again in any case, µs. */
const START_MAX_US = 90e6;

/** Returns whether the shop is still starting in this view. */
function isStarting(): boolean {
  const { facts } = useApplication.getState();
  if (!facts) return false;
  const { state } = applicationStatus(facts);
  const entrances = facts.namespaces.flatMap((n) => n.entrances);
  const gauges = facts.namespaces.flatMap((n) => n.workloads.flatMap((w) => w.gauge ?? []));
  // The autoscaler reports errors until metrics-server has measured the Pods.
  const isMeasured = gauges.every((g) => g.current !== '');
  return state === 'changing' || !isMeasured || entrances.some((e) => e.controller === '');
}

/** Opens and applies the gallery's shop. One caption replaces the story, which would take over a minute. */
export async function runShop(): Promise<void> {
  openFile('shop', await templateText('shop'));
  director.play();
  const remove = summarize('application', {
    name: 'application:tabs',
    caption: 'application:empty.starting',
    params: {},
    ms: 0,
    result: 'waiting',
  });
  if (!(await applyActive())) return remove();
  const begun = readTime().now;
  const stop = useTime.subscribe(({ now }) => {
    if (now >= begun && now < begun + START_MAX_US && isStarting()) return;
    stop();
    remove();
  });
}
