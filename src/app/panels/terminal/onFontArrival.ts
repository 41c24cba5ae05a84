const unquoted = (name: string): string => name.replaceAll(/["']/g, '').trim();

/**
 * Calls `listener` when a font of a `font-family` list has loaded for the first time. Returns a
 * function that stops listening.
 *
 * Chromium can report all fonts as loaded again whenever a stylesheet changes, so a listener of
 * `loadingdone` that changes one would run forever.
 */
export function onFontArrival(fontFamily: string, listener: () => void): () => void {
  const { fonts } = document;
  const awaited = new Set(fontFamily.split(',').map(unquoted));
  const dropLoaded = (): void => {
    for (const { family, status } of fonts)
      if (status === 'loaded') awaited.delete(unquoted(family));
  };
  const check = (): void => {
    const { size } = awaited;
    dropLoaded();
    if (awaited.size < size) listener();
  };
  dropLoaded();
  fonts.addEventListener('loadingdone', check);
  return () => fonts.removeEventListener('loadingdone', check);
}
