import { isolated } from '../common/isolated.ts';
import { GATEWAY } from './gatewaySuite.ts';
import { KUBERNETES, POLICIES } from './kubernetesSuites.ts';
import { MODE } from './served.ts';
import type { SpecResult, Suite } from './Suite.ts';

const SUITES: Readonly<Record<string, Suite>> = {
  kubernetes: KUBERNETES,
  policies: POLICIES,
  gateway: GATEWAY,
};

const passedOf = (results: readonly SpecResult[]): string =>
  `${results.filter((r) => r.failure === undefined).length} of ${results.length}`;

/** Prints the failures and the counts, and returns whether all passed that can. */
function report(name: string, { notModelled }: Suite, results: readonly SpecResult[]): boolean {
  const failed = results.filter((r) => r.failure !== undefined);
  const unexpected = failed.filter((r) => !notModelled?.test(r.name));
  for (const r of unexpected) console.log(`✗ ${r.name}\n    ${r.failure!.split('\n', 1)[0]}`);
  const excused = failed.length - unexpected.length;
  const note = excused > 0 ? `; ${excused} need what is not modelled` : '';
  console.log(`${name}: ${passedOf(results)} pass${note}`);
  for (const group of [...new Set(results.map((r) => r.group))].sort())
    console.log(`  ${group}: ${passedOf(results.filter((r) => r.group === group))}`);
  return results.length > 0 && unexpected.length === 0;
}

/** Arguments: `[SUITE [FOCUS]]`; see ../README.md. */
async function main([only, focus = '.']: readonly string[]): Promise<void> {
  const suites = Object.entries(SUITES).filter(([name]) => only === undefined || name === only);
  if (suites.length === 0 || !['', 'ebpf'].includes(MODE)) {
    const names = Object.keys(SUITES).join('|');
    console.error(`Usage: [KUBARIUM_MODE=ebpf] npm run conformance -- [${names} [FOCUS]]`);
    process.exit(2);
  }
  const programs = new Set(suites.flatMap(([, suite]) => suite.programs));
  await isolated([...programs], async (work) => {
    for (const [name, suite] of suites) {
      console.error(`Running ${name}, with logs in ${work}`);
      if (!report(name, suite, await suite.run(work, focus))) process.exitCode = 1;
    }
  });
}

await main(process.argv.slice(2));
