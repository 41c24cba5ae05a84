import { domToCanvas } from 'modern-screenshot';
import { download } from '../download.ts';
import { fontsInUse } from './fontsInUse.ts';
import { withoutControls } from './withoutControls.ts';
import { isDrawn } from '../drawn.ts';
import { pageClock } from '../pageClock.ts';

const SCALE = 2;
/** A picture that takes longer to load or to replay is saved as it is, ms. */
const WAIT_MS = 20_000;

/** Controls, and text for screen readers. */
const LEFT_OUT = '[data-no-picture], .sr';

function backgroundOf(element: Element | null): string | null {
  if (!element) return null;
  const color = getComputedStyle(element).backgroundColor;
  return color === 'rgba(0, 0, 0, 0)' ? backgroundOf(element.parentElement) : color;
}

/** The library copies the symbols of marks as they are, so their colours need their variables. */
function copyMarkColours(style: CSSStyleDeclaration, copy: HTMLElement): void {
  const names = document.querySelector('.sprite')?.innerHTML.match(/(?<=var\()--[\w-]+/g) ?? [];
  for (const name of new Set(names)) copy.style.setProperty(name, style.getPropertyValue(name));
}

/** Hides scrollbars, and keeps a row from wrapping only because its copied widths are rounded. */
function repairBox(copy: Node): void {
  if (!(copy instanceof HTMLElement)) return;
  const { style } = copy;
  if (/auto|scroll/.test(style.overflowX + style.overflowY)) style.overflow = 'hidden';
  if (style.flexWrap !== 'wrap') return;
  for (const { style: item } of copy.children as Iterable<HTMLElement>)
    item.marginInlineEnd = `calc(${item.marginInlineEnd || '0px'} - 0.05px)`;
}

/** The library gives a list its choice as an attribute, which browsers ignore. */
function keepChoices(copy: HTMLElement): void {
  for (const list of copy.querySelectorAll('select'))
    for (const option of list.options)
      option.toggleAttribute('selected', option.value === list.getAttribute('value'));
}

/** The library makes one text of a `content`: also of its empty alternative, and in Firefox of `attr()`. */
function repairContents(svg: SVGSVGElement): void {
  const sheet = svg.querySelector('style')!;
  sheet.textContent = sheet.textContent.replace(
    /content: '(.*?)(?: \/ )?';/g,
    (_, text: string) => `content: '${text.replace(/ ?(attr\([\w-]+\)) ?/g, "' $1 '")}';`,
  );
}

/** Draws an element. Returns undefined if it has left the page meanwhile. */
async function drawPicture(element: HTMLElement) {
  const cssText = await fontsInUse(element.textContent);
  if (!element.isConnected) return undefined;
  const style = getComputedStyle(element);
  // An element that scrolls is saved whole.
  const scrolls = style.overflowY === 'auto';
  return domToCanvas(element, {
    scale: SCALE,
    width: element.offsetWidth,
    height: scrolls ? element.scrollHeight : element.offsetHeight,
    backgroundColor: backgroundOf(element),
    style: { position: 'relative', inset: '0' },
    // Without CSS the library would fetch every font by itself.
    font: cssText !== '' && { cssText },
    features: { restoreScrollPosition: !scrolls, copyScrollbar: false },
    // Each element would repeat all variables, whose values its styles have already.
    includeStyleProperties: [...style].filter((property) => !property.startsWith('--')),
    filter: (node) => !(node instanceof Element && node.matches(LEFT_OUT)),
    onCreateForeignObjectSvg: repairContents,
    onCloneEachNode: repairBox,
    onCloneNode: (copy) => {
      copyMarkColours(style, copy as HTMLElement);
      keepChoices(copy as HTMLElement);
    },
  });
}

/**
 * Saves an element as the file `kubarium-NAME.png`, at twice its size before any scaling.
 * It saves nothing if the user leaves for another view meanwhile, which `isShown` tells.
 */
export async function savePicture(
  element: HTMLElement,
  name: string,
  isShown = () => element.isConnected,
): Promise<void> {
  const deadline = pageClock.now() + WAIT_MS;
  const isReady = (): boolean => isDrawn(element) && !element.querySelector('[aria-busy="true"]');
  while (isShown() && !isReady() && pageClock.now() < deadline)
    await new Promise(requestAnimationFrame);
  const canvas = isShown() && (await withoutControls(element, () => drawPicture(element)));
  if (!canvas || !isShown()) return;
  const picture = await new Promise<Blob | null>((resolve) => canvas.toBlob(resolve));
  if (picture) download(`kubarium-${name}.png`, picture);
}
