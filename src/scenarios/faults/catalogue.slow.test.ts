import { describe, expect, it } from 'vitest';
import { TerminalLab } from '../../testing/TerminalLab.ts';
import { USUAL_FAULTS } from './catalogue.ts';
import { forNode } from './UsualFault.ts';

/** The longest back-off of a container, and its start. */
const RECOVERY_SECONDS = 330;

const UNWELL = /NotReady|Unknown| 0\/\d|\[exit/;

describe('the usual faults', () => {
  it('have different ids', () => {
    expect(new Set(USUAL_FAULTS.map((f) => f.id)).size).toBe(USUAL_FAULTS.length);
  });

  it.each(USUAL_FAULTS)('[SU3] $id is broken, seen and mended in the terminal', async (fault) => {
    const lab = new TerminalLab();
    const node = fault.on === 'worker' ? 'worker-1' : 'cp-1';
    const run = (line: string) => lab.run(forNode(line, node));
    const { command, seconds = 60 } = fault.symptom;
    const shows = forNode(fault.symptom.shows, node);
    const symptom = (isThere: boolean) =>
      lab.until(
        () => run(command),
        (output) => output.includes(shows) === isThere,
        seconds,
      );
    const causes = () => lab.failures().map((f) => f.kind);

    for (const line of fault.breaks) expect(await run(line), line).not.toContain('[exit');
    expect(await symptom(true)).toContain(shows);
    const { cause } = fault;
    if (cause) expect(await lab.until(causes, (c) => c.includes(cause), seconds)).toContain(cause);

    for (const line of fault.mends) expect(await run(line), line).not.toContain('[exit');
    expect(await symptom(false)).not.toContain(shows);
    const health = () => run('kubectl get nodes,pods -n kube-system');
    const isWell = (output: string) => !UNWELL.test(output) && causes().length === 0;
    expect(await lab.until(health, isWell, RECOVERY_SECONDS)).not.toMatch(UNWELL);
    expect(lab.failures()).toEqual([]);
  });
});
