import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import type { Pod } from '../../../engine/api/core/pod/fields.ts';
import { createCluster } from '../../../clients/library/library.ts';
import { FOLDER, NEEDS_MANIFESTS, OUTCOMES } from './folder.ts';

function outcomeOf({ spec, status }: Pod): string {
  const { phase, containerStatuses: all = [], initContainerStatuses: init = [] } = status ?? {};
  if (!spec?.nodeName) return 'Unscheduled';
  if (phase === 'Succeeded' || phase === 'Failed') return phase;
  if (init.some((c) => c.state?.running)) return 'Init';
  const last = all.find((c) => c.restartCount)?.lastState?.terminated;
  if (last) return `Restarting(${last.reason})`;
  const waiting = all.find((c) => c.state?.waiting)?.state?.waiting?.reason;
  if (waiting) return waiting.replace('ErrImagePull', 'ImagePullBackOff');
  return all.every((c) => c.ready) ? 'Ready' : 'NotReady';
}

async function run(text: string): Promise<string> {
  const cluster = await createCluster({ controlPlanes: 1 });
  const { results } = await cluster.apply(text);
  if (results.some((result) => result.verb === 'failed')) return 'refused';
  if (text.includes('containers:')) await cluster.advance('90s');
  const path = '/api/v1/pods?fieldSelector=metadata.namespace!=kube-system';
  const { items } = (await cluster.request<{ items: Pod[] }>({ path })).body;
  return items.length === 0
    ? 'no Pods'
    : `${items.length} ${[...new Set(items.map(outcomeOf))].join()}`;
}

describe('published manifests', () => {
  it('of the table are distinct', () => {
    expect(new Set(OUTCOMES.map(([file]) => file)).size).toBe(124);
  });

  it.each(OUTCOMES)('%s: %s', NEEDS_MANIFESTS, async (file, outcome) => {
    expect(await run(readFileSync(join(FOLDER, file), 'utf8'))).toBe(outcome);
  });
});
