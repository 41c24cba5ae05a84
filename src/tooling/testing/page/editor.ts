import { clickId, fill } from './actions.ts';
import { byRole, bySelector } from './queries.ts';

export const editor = byRole('region', /^Editor$/);

/** The plain field. Its value is the open file. */
export const editorText = bySelector('.plain-text textarea');

/** Replaces the whole manifest. */
export const pasteManifest = (yaml: string): Promise<void> => fill(editorText, yaml);

/** Pastes a manifest and presses Apply, which needs a running clock. */
export async function applyManifest(yaml: string): Promise<void> {
  await pasteManifest(yaml);
  await clickId('button/apply');
}
