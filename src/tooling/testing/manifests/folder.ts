import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { skipUnless } from '../skipUnless.ts';

const chosen = process.env['KUBARIUM_MANIFESTS'];

/** The published manifests are not part of the repository, so this folder may not exist. */
export const FOLDER = chosen ?? join(import.meta.dirname, '../../../../../shared/manifests');

export const IS_CHOSEN = chosen !== undefined;

/** The options of a test that reads the folder. It fails if a folder was chosen and is missing. */
export const NEEDS_MANIFESTS = skipUnless(
  IS_CHOSEN || existsSync(FOLDER),
  'the published manifests are not in the repository; KUBARIUM_MANIFESTS names their folder',
);

/** The files with a known outcome. The repository has this list, so their cases exist everywhere. */
export const OUTCOMES = readFileSync(join(import.meta.dirname, 'outcomes.txt'), 'utf8')
  .split('\n')
  .filter((line) => /^\w/.test(line))
  .map((line) => line.split(': ') as [file: string, outcome: string]);
