import i18next from 'i18next';
import { useEffect, useReducer } from 'react';
import { useTranslation } from 'react-i18next';
import { fetchLate, reportMissingPart, useRetries } from '../../base/kit/fetchLate.ts';
import type { Picture, PictureFacts } from '../../base/picture/PictureEntry.ts';
import { loadEntry, pictureName, traitsOf } from './pictureTable.ts';

async function download(picture: Picture) {
  const entry = await loadEntry(picture);
  return { entry, Drawing: await entry.drawing() };
}

const loaded = new Map<string, Awaited<ReturnType<typeof download>>>();

const keyOf = (picture: Picture): string => `${pictureName(picture)} ${i18next.language}`;

/** Loads a picture's code and texts. */
export async function loadPicture(picture: Picture): Promise<void> {
  const key = keyOf(picture);
  const found = await fetchLate(() => download(picture));
  // Each download can wrap the drawing in a new component, which would remount a picture that is shown.
  if (!loaded.has(key)) loaded.set(key, found);
}

/** Fetches a picture's code and texts while its run is computed. A failure is left to its first use. */
export function preloadPicture(picture: Picture): void {
  if (!traitsOf(picture).hasTimeAxis) loadPicture(picture).catch(() => undefined);
}

/** Returns a picture's entry and component, once they and their texts are loaded. */
export function useLoadedPicture(picture: Picture | undefined) {
  const { language } = useTranslation('faults').i18n;
  const retries = useRetries();
  const [, redraw] = useReducer((count: number) => count + 1, 0);
  const found = picture && loaded.get(keyOf(picture));
  useEffect(() => {
    if (picture && !found) loadPicture(picture).then(redraw, reportMissingPart);
    // oxlint-disable-next-line react-hooks/exhaustive-deps -- a retry repeats the download
  }, [picture, found, language, retries]);
  return found;
}

/** Returns what a run's picture shows as a sentence with markup, or '' while it loads. */
export function useRunSentence(run: PictureFacts | undefined): string {
  const found = useLoadedPicture(run?.picture);
  return run && found ? found.entry.sentence(run.facts, run.picture) : '';
}
