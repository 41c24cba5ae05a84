import { describe, expect, it } from 'vitest';
import { SECOND } from '../../engine/sim/time.ts';
import { scenarioConfig } from '../../course/scenarios/scenarios.ts';
import { Run } from './Run.ts';
import { typedRequest } from '../answers/journey/typedRequest.ts';

const CONFIG_MAPS = '/api/v1/namespaces/default/configmaps';

function playTo(run: Run, at: number): void {
  while (run.step(at));
  run.idleUntil(at);
  run.advanceHead();
}

function create(run: Run, name: string): void {
  run.command({ do: 'request', method: 'POST', path: CONFIG_MAPS, body: { metadata: { name } } });
}

describe('a run', () => {
  it.each([
    [29, true],
    [31, false],
  ])('that was shared %i s after a request draws it: %s', (seconds, isDrawn) => {
    const config = scenarioConfig('small', 1);
    const sent = new Run(config);
    sent.command({ do: 'traffic', from: { at: 'outside' }, command: ['curl', '10.0.0.21'] });
    playTo(sent, sent.stamp().at + seconds * SECOND);
    const opened = new Run(config);
    opened.repeat(sent.commands, sent.stamp());
    playTo(opened, sent.stamp().at);
    const { root } = typedRequest(opened.cluster, { since: 0, after: 0 }, opened.restoredAt);
    expect(root > 0).toBe(isDrawn);
  });

  it('[WO5] reaches each moment of a branch by the history of that branch', () => {
    const run = new Run(scenarioConfig('small', 1));
    const { sim } = run.cluster;
    const start = sim.now;
    const hashAt = (seconds: number, branch?: number) => {
      if (branch !== undefined) run.seek(start + seconds * SECOND, branch);
      playTo(run, start + seconds * SECOND);
      return sim.hash();
    };
    hashAt(2);
    create(run, 'old');
    hashAt(4);
    run.keep();
    const old = hashAt(6);

    hashAt(1, 0);
    create(run, 'new');
    const branched = hashAt(6);
    hashAt(8);

    expect(branched).not.toBe(old);
    expect([hashAt(6, 1), hashAt(6, 0)]).toEqual([branched, old]);
  });
});
