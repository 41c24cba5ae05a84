import { expect, it } from 'vitest';
import { useContextOf } from '../../base/stores/contextStore.ts';
import { FIRST_FILE, restoreFiles, setText } from '../../base/stores/editorStore.ts';
import { noteClusterWork } from '../../base/stores/workStore.ts';
import { pressApplies } from './presentActions.ts';

it('does not apply a restored file to a cluster with work in it, until the file is edited', () => {
  restoreFiles({ files: [FIRST_FILE], active: FIRST_FILE.id });
  expect(pressApplies()).toBe(true);
  noteClusterWork(useContextOf.getState().profile, 'nginx');
  expect(pressApplies()).toBe(false);
  setText(FIRST_FILE.id, `${FIRST_FILE.text}\n# edited`);
  expect(pressApplies()).toBe(true);
});
