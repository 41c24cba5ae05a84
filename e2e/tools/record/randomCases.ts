import { join, resolve } from 'node:path';
import { writeGolden } from '../../../src/tooling/testing/golden/goldenFiles.ts';
import { randomCase } from './api/random/randomCase.ts';
import { randomScenario } from './traces/randomScenario.ts';

/** For each kind, makes the input of a case from a seed. */
const GENERATORS: Readonly<Record<string, (seed: number) => unknown>> = {
  api: randomCase,
  traces: randomScenario,
};

/** Arguments: `KIND FIRST LAST FOLDER`. Writes `FOLDER/KIND/random-SEED.json` for each seed. */
function main([kind = '', first = '', last = '', folder = '']: readonly string[]): void {
  if (!Object.hasOwn(GENERATORS, kind) || !/^\d+ \d+ ./.test(`${first} ${last} ${folder}`)) {
    const kinds = Object.keys(GENERATORS).join('|');
    console.error(`Usage: node e2e/tools/record/run.mjs randomCases ${kinds} FIRST LAST FOLDER`);
    process.exit(2);
  }
  for (let seed = Number(first); seed <= Number(last); seed++) {
    writeGolden(join(resolve(folder), kind), `random-${seed}`, GENERATORS[kind]!(seed));
  }
}

main(process.argv.slice(2));
