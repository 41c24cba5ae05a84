// The images among a lecture's files. The course page loads this too, so it needs no schema or parser.

/** The size of the largest image in a lecture, in bytes. */
const IMAGE_BYTES_MAX = 500_000;

const BITMAP_START = /^\s*data:image\/(?:png|jpeg|webp);base64,(?=\s*(?:iVBOR|\/9j\/|UklGR))/;
const SVG_ROOT = /<svg\s[^<>]*>/;
const SVG_NAMESPACE = 'http://www.w3.org/2000/svg';

/** Returns whether a file is the data URL of a PNG, JPEG or WebP image. */
export function isBitmap(content: string): boolean {
  return (
    BITMAP_START.test(content) && !/[^A-Za-z\d+/=\s]/.test(content.slice(content.indexOf(',') + 1))
  );
}

/** Returns the width and height of an SVG, or undefined if the text is no SVG or does not state them. */
function svgSize(content: string): readonly number[] | undefined {
  const root = (/^\s*</.test(content) && SVG_ROOT.exec(content)?.[0]) || '';
  const pairs = [...root.matchAll(/\s(\w+)\s*=\s*["']([^"'%]*)["']/g)];
  const attribute = (name: string): string => pairs.find((p) => p[1] === name)?.[2]?.trim() ?? '';
  if (attribute('xmlns') !== SVG_NAMESPACE) return undefined;
  const viewBox = attribute('viewBox').split(/[\s,]+/);
  const sides = viewBox.length === 4 ? viewBox.slice(2) : ['width', 'height'].map(attribute);
  const size = sides.map(Number.parseFloat);
  return size.every((side) => side > 0 && Number.isFinite(side)) ? size : undefined;
}

/** Returns the size of the image in a base64 data URL, in bytes. */
function bitmapBytes(url: string): number {
  return Math.floor(url.slice(url.indexOf(',') + 1).replaceAll(/[\s=]/g, '').length * 0.75);
}

/** Returns the code of the problem that keeps a file from being a figure, if it has one. */
export function imageProblem(content: string): 'image' | 'imageTooLarge' | undefined {
  if (!isBitmap(content)) return svgSize(content) ? undefined : 'image';
  return bitmapBytes(content) > IMAGE_BYTES_MAX ? 'imageTooLarge' : undefined;
}

/** Returns whether a file is an image that lacks its end. Other data may follow the end of a whole one. */
export function isTruncated(content: string): boolean {
  if (!isBitmap(content)) return !!svgSize(content) && !/<\/svg\s*>|<svg\s[^<>]*\/>/.test(content);
  const digits = content.slice(content.indexOf(',') + 1).replaceAll(/[\s=]/g, '');
  if (digits.length % 4 === 1) return true;
  const bytes = atob(digits);
  if (bytes.startsWith('PNG', 1)) return !bytes.includes('IEND');
  // A JPEG has an end marker, and a WebP states its length.
  if (!bytes.startsWith('RIFF')) return !bytes.includes('\u00FF\u00D9');
  const stated = [7, 6, 5, 4].reduce((sum, at) => 256 * sum + (bytes.codePointAt(at) ?? 0), 0);
  return bytes.length < stated + 8;
}

function svgUrl(svg: string): string {
  const encoder = new TextEncoder();
  const bytes = svg.replaceAll(/\P{ASCII}/gu, (letter) =>
    String.fromCodePoint(...encoder.encode(letter)),
  );
  return `data:image/svg+xml;base64,${btoa(bytes)}`;
}

/** Decides an SVG's media queries for a theme, because Safari does not pass the page's on to an image. */
function inTheme(svg: string, theme: string): string {
  return svg.replaceAll(/\(\s*prefers-color-scheme\s*:\s*(\w+)\s*\)/g, (_, asked: string) =>
    asked === theme ? '(min-width: 0)' : '(min-width: 9999999px)',
  );
}

/**
 * Returns the URL that shows a file as an image, or undefined if it is none. An SVG gets `styles` before its own.
 *
 * Browsers allow an SVG neither scripts nor requests while it is an image, but both once it is saved
 * or opened in its own tab. Nested in an SVG of ours, it remains an image there too.
 */
export function imageUrl(content: string, styles = '', theme?: string): string | undefined {
  if (isBitmap(content)) return content.replaceAll(/\s/g, '');
  const [width, height] = svgSize(content) ?? [];
  if (!width) return undefined;
  const size = `width="${width}" height="${height}"`;
  // A drawing without a dark version was made for white paper.
  const paper = /color-scheme/.test(content) ? '' : `<rect ${size} fill="white"/>`;
  const svg = content.trim().replace(SVG_ROOT, (root) => `${root}<style>${styles}</style>`);
  const image = `<image ${size} style="color-scheme:light dark" href="${svgUrl(theme ? inTheme(svg, theme) : svg)}"/>`;
  return svgUrl(
    `<svg xmlns="${SVG_NAMESPACE}" ${size} viewBox="0 0 ${width} ${height}">${paper}${image}</svg>`,
  );
}
