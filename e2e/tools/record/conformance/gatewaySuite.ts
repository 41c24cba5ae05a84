import { readFileSync } from 'node:fs';
import { programPath } from '../common/programs.ts';
import { runSuiteProgram, withServed } from './served.ts';
import type { SpecResult, Suite } from './Suite.ts';

const OUTSIDE_PORT = '18080';

/** Printed by `go/gateway`. Tests for features that the class does not name are skipped, and have no line. */
const RESULT = /RESULT (core|extended) (\w+) failed=(true|false)$/gm;

/** The profile GATEWAY-HTTP of Gateway API's conformance suite. */
export const GATEWAY: Suite = {
  programs: ['gateway.test'],
  run: (work, focus) =>
    withServed(work, ['--addons', 'gateway', '--outside-port', OUTSIDE_PORT], async (served) => {
      const args = [
        '-test.v',
        `-test.run=TestConformance/${focus}`,
        '-gateway-class=kubarium',
        '-conformance-profiles=GATEWAY-HTTP',
        '-allow-crds-mismatch',
      ];
      const env = { KUBARIUM_OUTSIDE: OUTSIDE_PORT };
      const log = await runSuiteProgram(served, programPath('gateway.test'), args, env);
      return [...readFileSync(log, 'utf8').matchAll(RESULT)].map(
        ([, group = '', name = '', failed]): SpecResult => ({
          name,
          group,
          ...(failed === 'true' && { failure: `see ${log}` }),
        }),
      );
    }),
};
