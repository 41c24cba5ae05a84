import { createReadStream, readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import type { Readable } from 'node:stream';
import { decodeManifest, MANIFEST_MAX, notText } from '../../kubectl/manifest/decodeManifest.ts';
import { UsageError } from '../Subcommand.ts';

/** The text of a manifest and its name in messages. */
export interface ManifestFile {
  readonly name: string;
  readonly text: string;
}

async function read(name: string, stream: Readable): Promise<ManifestFile> {
  const chunks: Buffer[] = [];
  let bytes = 0;
  for await (const chunk of stream as AsyncIterable<Buffer>) {
    bytes += chunk.length;
    if (bytes > MANIFEST_MAX) throw new UsageError(`${name} is larger than 10 MB`);
    chunks.push(chunk);
  }
  const decoded = decodeManifest(Buffer.concat(chunks));
  if ('text' in decoded) return { name, text: decoded.text };
  throw new UsageError(notText(name, 'line' in decoded ? decoded.line : 1));
}

function filesAt(path: string): readonly string[] {
  if (path === '-') return [path];
  const stats = statSync(path, { throwIfNoEntry: false });
  if (!stats) throw new UsageError(`${path}: no such file or folder`);
  if (!stats.isDirectory()) return [path];
  const names = readdirSync(path).filter((name) => /\.(ya?ml|json)$/.test(name));
  if (names.length === 0) throw new UsageError(`${path} has no .yaml, .yml or .json file`);
  return names.sort().map((name) => join(path, name));
}

/** Reads files, the manifests directly in folders, and standard input for `-`. */
export async function readManifests(paths: readonly string[]): Promise<readonly ManifestFile[]> {
  const files: ManifestFile[] = [];
  for (const path of paths.flatMap(filesAt)) {
    files.push(
      await (path === '-' ? read('STDIN', process.stdin) : read(path, createReadStream(path))),
    );
  }
  return files;
}
