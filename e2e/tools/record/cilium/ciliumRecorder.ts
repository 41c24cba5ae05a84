import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { CiliumCase, CiliumInput } from '../../../../src/tooling/testing/golden/ciliumCase.ts';
import { changesOf, inputOf } from '../../../../src/tooling/testing/golden/ciliumCase.ts';
import { goldenNames, readGolden } from '../../../../src/tooling/testing/golden/goldenFiles.ts';
import type { ProxyCase } from '../../../../src/tooling/testing/golden/ProxyReplay.ts';
import { recordExactly } from '../common/recordExactly.ts';
import type { Recorder, Recording } from '../Recorder.ts';
import { entriesOf } from './entriesOf.ts';
import { runScript, withProgramFolder } from './runScript.ts';
import { scriptOf } from './scriptOf.ts';

/** Returns the folder's own cases, and the proxy cases that have steps and IPv4. */
function cases(folder: string): readonly string[] {
  const proxy = join(folder, '../proxy');
  const hasIPv4 = (name: string): boolean =>
    (readGolden(proxy, name) as Partial<ProxyCase>).config?.ipFamilies.includes('IPv4') ?? false;
  return [...new Set([...goldenNames(folder), ...goldenNames(proxy).filter(hasIPv4)])].sort();
}

function usesTopology({ steps }: CiliumInput): boolean {
  return /"(?:hints|trafficDistribution)":/.test(JSON.stringify(steps.map((s) => s.changes)));
}

function record(recording: Recording, programFolder: string): Promise<void> {
  const readFile = (name: string): unknown => readGolden(recording.folder, name);
  const stored = goldenNames(recording.folder);
  const ask = (name: string, c: CiliumCase): CiliumCase => {
    const input = inputOf(name, c, readFile);
    const run = (...flags: string[]) => {
      runScript(programFolder, scriptOf(input, flags, programFolder));
      const dumps = input.steps.map((_, i) => readFileSync(join(programFolder, `${i}`), 'utf8'));
      return changesOf(dumps.map(entriesOf));
    };
    return {
      ...c,
      maps: run(),
      mapsWithTopology: usesTopology(input) ? run('--enable-service-topology') : undefined,
    };
  };
  const read = (name: string): unknown => (stored.includes(name) ? readFile(name) : {});
  return recordExactly({ read, ask, hasAnswer: (c: CiliumCase) => 'maps' in c }, recording);
}

/** Lets Cilium's load balancer write a case's Services into maps in its memory. */
export const CILIUM_RECORDER: Recorder = {
  programs: ['cilium.test'],
  cases,
  record: (recording) => withProgramFolder((folder) => record(recording, folder)),
};
