import '../fixtures/kubarium.ts';
import { largeText } from '../fixtures/largeText.ts';

export const LARGE_FILE = largeText('walk');

/** Runs in the page: drops a large file on it, changes the cluster, and waits until both are stored. */
export async function saveWork(text: string): Promise<void> {
  await window.kubarium.ready;
  const dataTransfer = new DataTransfer();
  dataTransfer.items.add(new File([text], 'large.yaml'));
  const drop = new Event('drop', { bubbles: true, cancelable: true });
  document.body.dispatchEvent(Object.assign(drop, { dataTransfer }));
  while (!document.body.textContent.includes('large.yaml'))
    await new Promise(requestAnimationFrame);
  await window.kubarium.kubectl('create configmap saved --from-literal=by=walk');
  await window.kubarium.keep();
}

/** Runs in the page: returns what is left of that work. */
export async function findWork() {
  await window.kubarium.ready;
  const { stdout } = await window.kubarium.kubectl('get configmap saved -o name');
  await window.kubarium.shown();
  return {
    object: stdout,
    hasFile: document.body.textContent.includes('large.yaml'),
    notice: document.querySelector('[data-id="notice/storage"]')?.textContent ?? '',
  };
}

/** What `findWork` returns if nothing was lost. */
export const ALL_WORK = { object: 'configmap/saved\n', hasFile: true, notice: '' };
