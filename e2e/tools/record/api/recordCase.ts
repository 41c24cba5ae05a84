import type { ApiCase, CaseServer } from '../../../../src/tooling/testing/golden/apiCase.ts';
import { playCase } from '../../../../src/tooling/testing/golden/apiCase.ts';
import { keptResponse, onlyKeys } from '../../../../src/tooling/testing/golden/apiResponse.ts';
import { Placeholders } from './Placeholders.ts';

/** Returns a case with the answers of a server. */
export async function recordCase(
  name: string,
  given: ApiCase,
  server: CaseServer,
): Promise<ApiCase> {
  const answers = await playCase(given, server);
  const placeholders = new Placeholders(given);
  for (const { body } of answers.setup) placeholders.scan(body);
  const steps = given.steps.map((step, i) => {
    const whole = placeholders.replace(keptResponse(name, answers.step[i]!));
    return { ...step, response: onlyKeys(whole, step.request.keys) };
  });
  return { name, ...given, steps };
}
