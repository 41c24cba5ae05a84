import { describe, expect, it } from 'vitest';
import { TerminalLab } from '../../../tooling/testing/TerminalLab.ts';
import type { Problem } from '../../../protocol/problems.ts';
import { QUESTIONS } from '../../../worker/questions.ts';
import { USUAL_FAULTS } from './catalogue.ts';
import type { UsualFault } from './UsualFault.ts';
import { forNode } from './UsualFault.ts';

/** The longest back-off of a container, and its start. */
const RECOVERY_SECONDS = 330;

const UNWELL = /NotReady|Unknown| 0\/\d|\[exit/;

/** Expects one problem of a component: the fault's, with the file and the line that it has edited. */
function expectDiagnosis(fault: UsualFault, node: string, problems: readonly Problem[]): void {
  const [first, ...more] = problems.filter((p) => p.component);
  if (fault.component === 'certificates') return expect(first?.sentence).toContain('certificate');
  expect(more).toEqual([]);
  const isAddon = !fault.breaks.some((line) => line.includes('{node}'));
  expect(first?.component).toMatch(new RegExp(`^${isAddon ? '.+' : node}/${fault.component}$`));
  if (isAddon && fault.cause !== 'rights') expect(first?.source?.text).toBeDefined();
  const [, wrong, file] = /ssh .*sed -i 's#[^#]*#([^#]*)#' ([^ "]+)/.exec(fault.breaks[0]!) ?? [];
  if (file)
    expect(first?.source).toMatchObject({ file, text: expect.stringContaining(wrong!.trim()) });
}

describe('the usual faults', () => {
  it('have different ids', () => {
    expect(new Set(USUAL_FAULTS.map((f) => f.id)).size).toBe(USUAL_FAULTS.length);
  });

  it.each(USUAL_FAULTS)(
    '[SU3] $id is broken, seen, diagnosed and mended in the terminal',
    async (fault) => {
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

      const { backend } = fault;
      if (backend) lab.driver.run.cluster.command({ do: 'podNetwork', backend });
      for (const line of fault.breaks) expect(await run(line), line).not.toContain('[exit');
      expect(await symptom(true)).toContain(shows);
      const { cause } = fault;
      if (cause)
        expect(await lab.until(causes, (c) => c.includes(cause), seconds)).toContain(cause);
      const problems = () => QUESTIONS.plainProblems(lab.driver.run);
      const isFound = (all: readonly Problem[]) => all.some((p) => p.component);
      if (!fault.isSilent)
        expectDiagnosis(fault, node, await lab.until(problems, isFound, seconds));

      for (const line of fault.mends) expect(await run(line), line).not.toContain('[exit');
      expect(await symptom(false)).not.toContain(shows);
      const health = () => run('kubectl get nodes,pods -n kube-system');
      const isWell = (output: string) => !UNWELL.test(output) && causes().length === 0;
      expect(await lab.until(health, isWell, RECOVERY_SECONDS)).not.toMatch(UNWELL);
      expect(lab.failures()).toEqual([]);
      expect(problems().filter((p) => p.component)).toEqual([]);
    },
  );
});
