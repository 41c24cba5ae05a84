import { mkdtempSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { skipUnless } from './skipUnless.ts';

function canCreateLinks(): boolean {
  const folder = mkdtempSync(join(tmpdir(), 'kubarium-link-'));
  try {
    symlinkSync('target', join(folder, 'link'));
    return true;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'EPERM') return false;
    throw error;
  } finally {
    rmSync(folder, { recursive: true });
  }
}

/** The options of a test that creates symbolic links. */
export const NEEDS_SYMBOLIC_LINKS = skipUnless(
  canCreateLinks(),
  'this user cannot create symbolic links (Windows needs Developer Mode)',
);
