import { join, resolve } from 'node:path';
import { COPIES } from '../../../src/tooling/testing/golden/expectedList.ts';
import { goldenNames, writeGolden } from '../../../src/tooling/testing/golden/goldenFiles.ts';
import { isolated } from './common/isolated.ts';
import type { Change } from './Recorder.ts';
import { RECORDERS } from './recorders.ts';

function refuse(message: string): never {
  console.error(message);
  process.exit(2);
}

/** Arguments: `KIND [CASE…]`, where a case is its name or the start of names; see README.md. */
async function main([kind = '', ...cases]: readonly string[]): Promise<void> {
  if (!Object.hasOwn(RECORDERS, kind))
    refuse(`Usage: npm run record -- ${Object.keys(RECORDERS).join('|')} [CASE…]`);
  const recorder = RECORDERS[kind]!;
  const folder = join(resolve(process.env['KUBARIUM_GOLDEN'] ?? COPIES), kind);
  const known = recorder.cases?.(folder) ?? goldenNames(folder);
  const all = known.filter((name) => recorder.records?.(name) ?? true);
  const picked = (cases.length > 0 ? cases : ['']).flatMap((asked) => {
    const found = all.includes(asked) ? [asked] : all.filter((name) => name.startsWith(asked));
    return found.length > 0 ? found : refuse(`${folder} has no case ${asked}`);
  });
  const names = [...new Set(picked)];

  const counts = { same: 0, changed: 0, new: 0 };
  const save = (name: string, recorded: unknown, change: Change): void => {
    if (change !== 'same') writeGolden(folder, name, recorded);
    const isChanged = typeof change === 'object';
    counts[isChanged ? 'changed' : change]++;
    console.log(`${kind}/${name}: ${isChanged ? `changed at ${change.differsAt}` : change}`);
  };
  await isolated(recorder.programs, async (work) => {
    await recorder.record({ folder, names, work, save });
    const failed = names.length - counts.same - counts.changed - counts.new;
    console.log(
      `${counts.same} same, ${counts.changed} changed, ${counts.new} new, ${failed} failed`,
    );
    if (failed > 0) process.exitCode = 1;
  });
}

await main(process.argv.slice(2));
