import { dataUrlOf, fetchKept, ownSheets } from './pageFiles.ts';

/** Returns the first and last code points of a `unicode-range`. */
function rangesOf(text: string): readonly (readonly [number, number])[] {
  return (text || 'U+0-10FFFF').split(',').map((range) => {
    const [first = '', last = first] = range.trim().slice(2).split('-');
    return [Number.parseInt(first, 16), Number.parseInt(last, 16)];
  });
}

function faceKey(family: string, range: string): string {
  return `${family.replace(/["']/g, '')} ${rangesOf(range).join()}`;
}

function faceRules(rules: CSSRuleList): readonly CSSFontFaceRule[] {
  return [...rules].flatMap((rule) => {
    if (rule instanceof CSSFontFaceRule) return [rule];
    return 'cssRules' in rule ? faceRules(rule.cssRules as CSSRuleList) : [];
  });
}

const faces = new WeakMap<CSSStyleSheet, readonly CSSFontFaceRule[]>();

/** The page has thousands of rules, and a chapter's page asks for each of its pictures. */
function facesOf(sheet: CSSStyleSheet): readonly CSSFontFaceRule[] {
  if (!faces.has(sheet)) faces.set(sheet, faceRules(sheet.cssRules));
  return faces.get(sheet)!;
}

/** Returns a rule with its font's data. Without that it is left out, and a system font is used. */
async function withData({ cssText, parentStyleSheet }: CSSFontFaceRule): Promise<string> {
  const [source, address] = /url\("?([^")]+)"?\)/.exec(cssText) ?? [];
  if (!source || !address) return cssText;
  const file = await fetchKept(new URL(address, parentStyleSheet?.href ?? document.baseURI));
  return file ? cssText.replace(source, `url("${await dataUrlOf(file)}")`) : '';
}

/** Returns CSS that holds the loaded fonts with a letter of a text, or only those among `families`. A picture of SVG can load no file. */
export async function fontsInUse(text: string, families?: string): Promise<string> {
  await document.fonts.ready;
  // Text that CSS adds is ASCII.
  const codes = [...new Set(` ${text}`)].map((letter) => letter.codePointAt(0)!);
  const loaded = [...document.fonts].filter(
    (face) =>
      face.status === 'loaded' && (families?.includes(face.family.replace(/["']/g, '')) ?? true),
  );
  const keys = new Set(loaded.map((face) => faceKey(face.family, face.unicodeRange)));
  const rules = ownSheets()
    .flatMap(facesOf)
    .filter(({ style }) => {
      const range = style.getPropertyValue('unicode-range');
      return (
        keys.has(faceKey(style.getPropertyValue('font-family'), range)) &&
        rangesOf(range).some(([first, last]) => codes.some((code) => code >= first && code <= last))
      );
    });
  return (await Promise.all(rules.map(withData))).filter(Boolean).join('\n');
}
