import { translate } from '../../../base/kit/translate.ts';
import { newestId } from '../operations.ts';
import { problemText } from '../problemText.ts';
import { readImage } from '../readImage.ts';
import { currentRecording, editSlide, insertSlide } from '../recordingStore.ts';
import { showNotice } from '../useRecording.ts';
import { indexOfSlide } from './slideActions.ts';
import { closeOverlay, focusSlide, openOverlay, useStrip } from './stripStore.ts';

/** Reads an image and stores it. Returns why either has failed. */
async function storeImage(
  file: File,
  store: (image: string) => ReturnType<typeof editSlide>,
): Promise<string | undefined> {
  const { name } = file;
  const read = await readImage(file);
  if ('refusal' in read) return translate(`strip:image.${read.refusal}`, { name });
  const problem = store(read.image);
  if (problem?.code === 'tooLarge') return translate('strip:image.full', { name });
  return problem && problemText(problem);
}

/** Gives a slide another image, or returns why it cannot. */
export function replaceImage(id: string, file: File): Promise<string | undefined> {
  return storeImage(file, (image) => editSlide(id, { image }));
}

/** Adds a slide for each image in the order of their names, and opens a single one. Stops at a refusal, and returns it. */
export async function insertImages(
  files: readonly File[],
  index = Infinity,
): Promise<string | undefined> {
  const { overlay } = useStrip.getState();
  // An image takes a moment, in which the teacher may cancel the dialog or open another one.
  const hasLeft = (): boolean => overlay !== useStrip.getState().overlay;
  const sorted = files.toSorted((a, b) => a.name.localeCompare(b.name, 'en', { numeric: true }));
  for (const [i, file] of sorted.entries()) {
    const words = file.name.replace(/\.\w+$/, '').match(/[\p{L}\p{M}\p{N}]+/gu);
    const title = words?.join(' ').normalize() ?? translate('strip:newTitle');
    const slide = { kind: 'figure', title, text: '', alt: '' } as const;
    const refusal = await storeImage(file, (image) =>
      overlay && hasLeft() ? undefined : insertSlide({ ...slide, image }, index + i),
    );
    if (refusal !== undefined || (overlay && hasLeft())) return refusal;
  }
  const id = newestId(currentRecording());
  showNotice({ text: translate('recording:added', { number: indexOfSlide(id) + 1 }) });
  if (hasLeft()) return undefined;
  focusSlide(id);
  if (files.length === 1) openOverlay({ is: 'dialog', field: 'title' });
  else closeOverlay();
  return undefined;
}

/** Turns images that are dropped on the strip into slides. Returns a function that ends this. */
export function acceptImages(strip: HTMLElement): () => void {
  const onDrop = (event: DragEvent): void => {
    const files = [...(event.dataTransfer?.files ?? [])];
    const areImages = files.length > 0 && files.every(({ type }) => type.startsWith('image/'));
    const target = event.target as Element;
    if (!areImages || !strip.contains(target)) return;
    event.preventDefault();
    event.stopPropagation();
    const after = target.closest<HTMLElement>('[data-slide]')?.dataset['slide'];
    showNotice({ text: translate('strip:image.reading') });
    void insertImages(files, after ? indexOfSlide(after) + 1 : undefined).then(
      (text) => text && showNotice({ text, tone: 'error' }),
    );
  };
  // The body takes every drop for the editor, before it reaches the strip.
  window.addEventListener('drop', onDrop, true);
  return () => window.removeEventListener('drop', onDrop, true);
}
