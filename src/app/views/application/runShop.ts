import { applyActive } from '../../panels/editor/apply/applying.ts';
import { director } from '../../base/stores/Director.ts';
import { openFile } from '../../base/stores/editorStore.ts';
import { templateText } from '../../base/stores/templateText.ts';
import { summarizeStart } from './summarizeStart.ts';

/** Opens and applies the gallery's shop. */
export async function runShop(): Promise<void> {
  openFile('shop', await templateText('shop'));
  director.play();
  const applied = applyActive();
  summarizeStart('application:empty.starting');
  await applied;
}
