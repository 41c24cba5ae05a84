import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import type { Identifier } from '@mdn/browser-compat-data';
import type { AtRule, ChildNode, Declaration, Root } from 'postcss';
import postcss from 'postcss';
import { describe, expect, it } from 'vitest';
import { filesBelow } from './filesBelow.ts';
import { layersPlugin } from './layersPlugin.ts';
import { compatibilityData, isOldEnough } from './oldestBrowsers.ts';

const APP = fileURLToPath(new URL('../../app/', import.meta.url));

const sheets = filesBelow(APP)
  .filter((file) => file.endsWith('.css'))
  .map((file) => ({ file, root: postcss.parse(readFileSync(APP + file, 'utf8')) }));

const tokens = new Set<string>();
const declarations: { file: string; declaration: Declaration }[] = [];
for (const { file, root } of sheets) {
  root.walkDecls((declaration) => {
    if (file.endsWith('tokens.css')) tokens.add(declaration.prop);
    else declarations.push({ file, declaration });
  });
}

type Check = (property: string, value: string) => boolean;

function offenders(isWrong: Check): string[] {
  return declarations
    .filter(({ declaration }) => isWrong(declaration.prop, declaration.value))
    .map(({ file, declaration: d }) => `${file}:${d.source?.start?.line} ${d.toString()}`);
}

/** A size in `em` or of the viewport follows a token, and the default of a custom property is its owner's. */
const hasOwnFontSize: Check = (property, value) => {
  if (property !== 'font' && property !== 'font-size') return false;
  const size = value.split('/')[0]!.replaceAll(/, \d+px\)| - \d+px/g, '');
  return /\d(px|pt|rem)\b|\b(small|medium|large)(?!\))/.test(size);
};

const hasOwnZIndex: Check = (property, value) =>
  property === 'z-index' && !/^(auto|var\(--z-\w+\)|calc\(var\(--z-\w+\) [+-] 1\))$/.test(value);

const hasOwnColour: Check = (_, value) =>
  /#[\da-f]{3,8}\b|\b(rgb|hsl|hwb|lab|lch|oklab|oklch)a?\((?!from)/i.test(value) ||
  /(?<![\w'-])(white|black|gr[ae]y|red|green|blue|orange|yellow)(?![\w'-])/.test(value);

const hasUnknownToken: Check = (_, value) =>
  (value.match(/--[tz]-\w+/g) ?? []).some((name) => !tokens.has(name));

describe('the stylesheets take from tokens.css', () => {
  it.each([
    ['font sizes', hasOwnFontSize, 'font', '600 12.5px / 16px var(--mono)'],
    ['z-index', hasOwnZIndex, 'z-index', '3'],
    ['colours', hasOwnColour, 'border', '1px solid #c00'],
    ['only steps that exist', hasUnknownToken, 'font-size', 'var(--t-17)'],
  ])('%s', (_, isWrong, property, wrongValue) => {
    expect(isWrong(property, wrongValue)).toBe(true);
    expect(offenders(isWrong)).toEqual([]);
  });
});

it('no two animations have the same name, of which the last to load would win', () => {
  const names: string[] = [];
  for (const { root } of sheets) root.walkAtRules('keyframes', (k) => void names.push(k.params));
  expect(names.length).toBeGreaterThan(0);
  expect(names.filter((name, i) => names.indexOf(name) !== i)).toEqual([]);
});

/** Replaces each pseudo-class that has arguments, other than `:is` and `:where`, by its name. */
function withoutArguments(selector: string): string {
  const shorter = selector.replace(/:([\w-]+)\(([^()]*)\)/, (_, name: string, inner: string) =>
    ['is', 'where'].includes(name) ? inner.replaceAll(/[\s>+~]+/g, '') : `:${name}`,
  );
  return shorter === selector ? selector : withoutArguments(shorter);
}

/** Chromium joins all such rules. After a change below any `:has`, it restyles whatever one of them could match. */
function restylesTooMuch(selector: string): boolean {
  const compounds = withoutArguments(selector).split(/[\s>+~]+(?![^[]*\])/);
  const subject = compounds.pop()!;
  const isRare = /\.(?!mk\b)|\[(?!data-id)|^(h1|header|label|nav|output)\b/.test(subject);
  return compounds.some((c) => c.includes(':has')) && !isRare;
}

it('a rule that depends on an ancestor with :has selects few elements', () => {
  expect(['.a:has(.b) > :not(.c)', '.a:has(.b) span'].map(restylesTooMuch)).toEqual([true, true]);
  const selectors: string[] = [];
  for (const { root } of sheets) root.walkRules((rule) => void selectors.push(...rule.selectors));
  expect(selectors.filter(restylesTooMuch)).toEqual([]);
  // Chromium may search below each such element before it looks at the element's ancestors.
  expect(selectors.filter((selector) => /\b(?:div|span):has\(/.test(selector))).toEqual([]);
});

describe('layers', () => {
  const ORDER = '@layerxyflow,reset,base,panels,views,page,variant;';
  const layered = (from: string, css: string): string =>
    postcss([layersPlugin()]).process(css, { from }).css.replaceAll(/\s/g, '');

  it('a stylesheet starts with the order, and gets the layer of its folder', () => {
    expect(layered('/k/src/app/views/a/a.css', 'a{top:0}@layer variant{b{top:0}}i{top:0}')).toBe(
      `${ORDER}@layerviews{a{top:0}i{top:0}}@layervariant{b{top:0}}`,
    );
  });

  it('a library gets none', () => {
    expect(layered('/k/node_modules/uplot/a.css', 'a{top:0}')).toBe('a{top:0}');
  });

  it('an unknown layer, which would beat all others, is an error', () => {
    expect(() => layered('/k/src/app/page/a.css', '@layer view{}')).toThrow('unknown layer "view"');
  });
});

describe('the oldest supported browsers', () => {
  const { properties, selectors, types, 'at-rules': atRules } = compatibilityData().css;

  /** Refinements. A browser that ignores them still shows everything, and every control works. */
  const OPTIONAL =
    /^(:-|:selection|:view-transition|@page|scrollbar-|text-wrap|text-decoration|content-visibility|contain-intrinsic|print-color|forced-color|break-|overflow-(anchor|clip)|user-select|cursor|caret-|resize)|: safe$/;

  function featuresOf(node: ChildNode): [string, Identifier | undefined][] {
    if (node.type === 'atrule') return [[`@${node.name}`, atRules![node.name]]];
    if (node.type === 'rule')
      return (node.selector.match(/:[a-z-]+/g) ?? []).map((name) => [
        name,
        selectors![name.slice(1)],
      ]);
    if (node.type !== 'decl') return [];
    const property = properties![node.prop];
    const values = [...node.value.matchAll(/([a-z-]+)(\()?/g)].map(
      ([, word = '', isCall]): [string, Identifier | undefined] => [
        `${node.prop}: ${word}`,
        isCall ? (types![word] ?? types!['color']![word]) : property?.[word],
      ],
    );
    return [[node.prop, property], ...values];
  }

  function newerFeatures(root: Root): string[] {
    const found: string[] = [];
    root.walk((node) => {
      const outer = [node.parent, node.parent?.parent] as (AtRule | undefined)[];
      if (outer.some((rule) => rule?.name === 'supports')) return;
      for (const [name, feature] of featuresOf(node))
        if (feature?.__compat && !isOldEnough(feature) && !OPTIONAL.test(name)) found.push(name);
    });
    return found;
  }

  it('lack newer rules, selectors, properties and functions', () => {
    const css = '@scope { a:popover-open { field-sizing: 0; color: light-dark(red, blue) } }';
    expect(newerFeatures(postcss.parse(css))).toEqual([
      '@scope',
      ':popover-open',
      'field-sizing',
      'color: light-dark',
    ]);
  });

  it('have everything that the stylesheets rely on', () => {
    const found = sheets.flatMap(({ file, root }) =>
      newerFeatures(root).map((name) => `${file} ${name}`),
    );
    expect(found).toEqual([]);
  });
});
