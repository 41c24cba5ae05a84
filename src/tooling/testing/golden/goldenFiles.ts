import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { gunzipSync, gzipSync } from 'node:zlib';
import { filesBelow } from '../../build/filesBelow.ts';

/** Recordings above this size are kept compressed. */
const PLAIN_BYTES_MAX = 32_768;

/** Names of the recordings of a folder: paths below it without `.json` or `.json.gz`, sorted. */
export function goldenNames(folder: string): readonly string[] {
  if (!existsSync(folder)) return [];
  return filesBelow(folder)
    .filter((f) => /\.json(\.gz)?$/.test(f))
    .map((f) => f.replace(/\.json(\.gz)?$/, ''))
    .sort();
}

/** The parsed recording of a name. */
export function readGolden(folder: string, name: string): unknown {
  const plain = join(folder, `${name}.json`);
  const bytes = existsSync(plain)
    ? readFileSync(plain)
    : gunzipSync(readFileSync(join(folder, `${name}.json.gz`)));
  return JSON.parse(bytes.toString('utf8'));
}

/** Stores a recording in place of any other of its name; a large one is compressed. */
export function writeGolden(folder: string, name: string, recording: unknown): void {
  const plain = join(folder, `${name}.json`);
  const bytes = Buffer.from(`${JSON.stringify(recording, null, 1)}\n`);
  mkdirSync(dirname(plain), { recursive: true });
  for (const file of [plain, `${plain}.gz`]) rmSync(file, { force: true });
  if (bytes.length <= PLAIN_BYTES_MAX) writeFileSync(plain, bytes);
  else writeFileSync(`${plain}.gz`, gzipSync(bytes, { level: 9 }));
}

/** Copies a recording, unless the target folder has one of its name. */
export function copyGolden(from: string, to: string, name: string): void {
  const target = join(to, `${name}.json`);
  if (existsSync(target) || existsSync(`${target}.gz`)) return;
  writeGolden(to, name, readGolden(from, name));
}
