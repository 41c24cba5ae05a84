import { fontsInUse } from '../../../base/kit/picture/fontsInUse.ts';
import { fetchKept, ownSheets } from '../../../base/kit/picture/pageFiles.ts';
import { SLIDE } from '../../lectures/Deck.ts';
import { imageStyles } from './imageStyles.ts';

/** Only the picture is drawn, at the end of its animations and on the color of the slide. */
const ONLY_PICTURE = `
.lecture-slide > :not(.slide), .slide > :not(.slide-picture) { display: none !important }
*, ::before, ::after { animation-delay: 0s !important; animation-duration: 0s !important; scrollbar-width: none !important }`;

/** XML has no way to write these, and a command's output may have them. */
const UNWRITABLE = /(?![\t\n\r])[\p{Cc}\p{Cs}\uFFFE\uFFFF]/gu;

const fetched = new WeakMap<CSSStyleSheet, string>();

/** A rule's `cssText` loses a shorthand that has a variable and is partly overridden, so the source is read. */
async function sourceOf(sheet: CSSStyleSheet): Promise<string> {
  if (!sheet.href) return sheet.ownerNode?.textContent ?? '';
  const text = fetched.get(sheet) ?? (await (await fetchKept(sheet.href))?.text());
  if (text === undefined) return [...sheet.cssRules].map(({ cssText }) => cssText).join('');
  fetched.set(sheet, text);
  return text;
}

/**
 * Returns the picture in a slide's photograph as SVG, and uses up the photograph. The image has the page's
 * style sheets, because copying the computed style of each element would take half a second.
 */
export async function slideSvg(photo: Element): Promise<Blob> {
  const [fonts, ...sources] = await Promise.all([
    fontsInUse(photo.querySelector('.slide-picture')!.textContent),
    ...ownSheets().map(sourceOf),
  ]);
  photo.classList.remove('unseen');
  const style = document.createElement('style');
  const body = document.createElement('body');
  body.append(style, document.querySelector('.sprite')?.cloneNode(true) ?? '', photo);
  const html = document.documentElement.cloneNode();
  html.appendChild(body);
  const classes = new Set(
    [...body.querySelectorAll('[class]')].flatMap((part) => [...part.classList]),
  );
  const own = imageStyles(sources.join('\n'), classes, (query) => matchMedia(query).matches);
  style.textContent = own + fonts + ONLY_PICTURE;
  const xml = new XMLSerializer().serializeToString(html).replace(UNWRITABLE, '');
  const size = `width="${SLIDE.width}" height="${SLIDE.height}"`;
  const root = `<svg xmlns="http://www.w3.org/2000/svg" ${size}>`;
  return new Blob([root, `<foreignObject ${size}>`, xml, '</foreignObject></svg>'], {
    type: 'image/svg+xml',
  });
}
