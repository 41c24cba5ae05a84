import type { GoldenKind, GoldenResult } from './GoldenKind.ts';
import { goldenNames, readGolden } from './goldenFiles.ts';

/** A replayed case. */
export interface Outcome {
  readonly name: string;
  readonly area: string;
  readonly result: GoldenResult;
}

async function replay(
  kind: GoldenKind,
  folder: string,
  name: string,
  names: readonly string[],
): Promise<GoldenResult> {
  try {
    const read = (n: string): unknown => readGolden(folder, n);
    return await kind.runCase(name, read(name), read, names);
  } catch (error) {
    const got = error instanceof Error ? `${error.message}\n${error.stack}` : String(error);
    return { equal: false, path: 'replay', expected: 'no exception', got };
  }
}

/** Replays the cases of a folder that are wanted. */
export async function replayKind(
  kind: GoldenKind,
  folder: string,
  isWanted: (name: string) => boolean,
): Promise<readonly Outcome[]> {
  const names = goldenNames(folder).filter((n) => kind.isCase?.(n) ?? true);
  const outcomes: Outcome[] = [];
  for (const name of names.filter(isWanted)) {
    const result = await replay(kind, folder, name, names);
    outcomes.push({ name, area: kind.areaOf(name), result });
  }
  return outcomes;
}
