import { expect, it } from 'vitest';
import { SECOND } from '../../engine/sim/time.ts';
import { DiagnosisLab } from '../../tooling/testing/DiagnosisLab.ts';
import { PROGRAM_CODE } from './programCode.ts';

const lab = new DiagnosisLab();

it.each([
  ['helm', 'helm list', 0],
  ['docker', 'sh -c "podman ps"', 0],
  ['docker', 'docker run nginx', 124],
] as const)('does not count the download of %s for timeout 5 %s', async (name, line, code) => {
  const load = PROGRAM_CODE[name];
  const program = await load();
  let download: Promise<unknown> | undefined;
  Object.assign(PROGRAM_CODE, {
    [name]: () => (download ??= lab.driver.sleep(10 * SECOND).then(() => program)),
  });
  const output = await lab.type(`timeout 5 ${line} &> /dev/null; echo $?`);
  Object.assign(PROGRAM_CODE, { [name]: load });
  expect(output.trim()).toBe(String(code));
});
