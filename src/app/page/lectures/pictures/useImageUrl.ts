import { useEffect, useMemo, useState, useSyncExternalStore } from 'react';
import { imageUrl } from '../../../../course/lessons/lecture/figureImage.ts';
import { fontsInUse } from '../../../base/kit/picture/fontsInUse.ts';

/** Returns the styles that give an SVG the page's font. An image cannot load it, and the system may have no Hangul. */
async function fontStyles(svg: string): Promise<string> {
  const { fontFamily } = getComputedStyle(document.body);
  // Laying out the letters loads only the fonts that they need. `fonts.load` would fetch every fallback.
  const letters = document.body.appendChild(document.createElement('div'));
  letters.textContent = [...new Set(svg)].join('');
  Object.assign(letters.style, { position: 'fixed', visibility: 'hidden' });
  letters.getBoundingClientRect();
  const faces = await fontsInUse(svg, fontFamily).finally(() => letters.remove());
  return `${faces}:root{font-family:${fontFamily}}`;
}

function onThemeChange(notify: () => void): () => void {
  const observer = new MutationObserver(notify);
  observer.observe(document.documentElement, { attributeFilter: ['data-theme'] });
  return () => observer.disconnect();
}

/** Forced colors replace the page's theme. */
function pageTheme(): string | undefined {
  if (window.matchMedia('(forced-colors: active)').matches) return undefined;
  return document.documentElement.dataset['theme'];
}

/** Returns the URL of a figure's file, and whether its labels still wait for their font. */
export function useImageUrl(content: string, mayBePrinted: boolean) {
  // Printing turns the page light without waiting for a new image, so the browser must choose.
  const theme = useSyncExternalStore(onThemeChange, () => (mayBePrinted ? undefined : pageTheme()));
  const [loaded, setLoaded] = useState({ content: '', styles: '' });
  const hasLabels = content.includes('<text');
  useEffect(() => {
    let isWanted = true;
    const finish = (styles: string) => isWanted && setLoaded({ content, styles });
    if (hasLabels) fontStyles(content).then(finish, () => finish(''));
    return () => void (isWanted = false);
  }, [content, hasLabels]);
  const url = useMemo(
    () => imageUrl(content, loaded.styles, theme),
    [content, loaded.styles, theme],
  );
  return { url, isWaiting: hasLabels && loaded.content !== content };
}
