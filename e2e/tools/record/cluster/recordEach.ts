import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { dirname, join } from 'node:path';
import { readGolden } from '../../../../src/tooling/testing/golden/goldenFiles.ts';
import { NAMESPACES } from '../common/isolated.ts';
import type { Recording } from '../Recorder.ts';

/** The file in its folder to which the process of a case writes the recording. */
export const RESULT = 'recorded.json';

/** Recording is mostly waiting, but a busy machine disturbs the times. */
const AT_ONCE = Number(process.env['KUBARIUM_CLUSTERS']) || Math.min(availableParallelism(), 8);

/** Records each case in a process with namespaces of its own, several at once. */
export async function recordEach<T>(
  kind: string,
  { folder, names, work }: Recording,
  onRecorded: (name: string, stored: T, recorded: T) => void,
): Promise<void> {
  const entry = join(dirname(process.argv[1]!), 'clusterCase.js');
  const waiting = names.values();
  const lane = async (): Promise<void> => {
    for (const name of waiting) {
      const own = mkdtempSync(join(work, 'case-'));
      const args = [...NAMESPACES, process.execPath, entry, kind, folder, name, own];
      const [code] = await once(spawn('unshare', args, { stdio: 'inherit' }), 'exit');
      if (code !== 0) {
        console.error(`${kind}/${name}: failed`);
        continue;
      }
      const recorded = JSON.parse(readFileSync(join(own, RESULT), 'utf8')) as T;
      onRecorded(name, readGolden(folder, name) as T, recorded);
      rmSync(own, { recursive: true });
    }
  };
  await Promise.all(Array.from({ length: AT_ONCE }, lane));
}
