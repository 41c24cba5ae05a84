import { useEffect, useMemo, useState } from 'react';
import { imageUrl } from '../../../../lessons/lecture/figureImage.ts';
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

/** Returns the URL of a figure's file, and whether its labels still wait for their font. */
export function useImageUrl(content: string) {
  const [loaded, setLoaded] = useState({ content: '', styles: '' });
  const hasLabels = content.includes('<text');
  useEffect(() => {
    let isWanted = true;
    const finish = (styles: string) => isWanted && setLoaded({ content, styles });
    if (hasLabels) fontStyles(content).then(finish, () => finish(''));
    return () => void (isWanted = false);
  }, [content, hasLabels]);
  const url = useMemo(() => imageUrl(content, loaded.styles), [content, loaded.styles]);
  return { url, isWaiting: hasLabels && loaded.content !== content };
}
