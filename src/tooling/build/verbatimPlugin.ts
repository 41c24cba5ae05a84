import type { ESTree, Plugin } from 'vite';
import { parseSync, Visitor } from 'vite';

const TAGS = /^(code|kbd|pre|samp)$/;
const CLASSES = /(?<![\w-])(mono|code-block)(?![\w-])/;

function isVerbatim(element: ESTree.JSXOpeningElement, source: string): boolean {
  const textOf = ({ start, end }: ESTree.Span): string => source.slice(start, end);
  const attribute = (name: string): string | undefined =>
    element.attributes.map(textOf).find((text) => text.startsWith(`${name}=`));
  const tag = textOf(element.name);
  if (!/^[a-z]+\d?$/.test(tag) || attribute('translate')) return false;
  // The text of an option without a value is its value.
  if (tag === 'option') return !attribute('value');
  return TAGS.test(tag) || CLASSES.test(attribute('className') ?? '');
}

/** Adds `translate="no"` to the elements of a TSX file that show code, unless they have the attribute. */
export function markVerbatim(source: string): string {
  const parts: string[] = [];
  let copied = 0;
  new Visitor({
    JSXOpeningElement(element) {
      if (!isVerbatim(element, source)) return;
      parts.push(source.slice(copied, element.name.end));
      copied = element.name.end;
    },
  }).visit(parseSync('component.tsx', source).program);
  return [...parts, source.slice(copied)].join(' translate="no"');
}

/** Keeps the browser's translation out of code in every component. Browsers differ in what they skip by themselves. */
export function verbatimPlugin(): Plugin {
  return {
    name: 'verbatim',
    enforce: 'pre',
    transform: {
      filter: { id: /\/src\/app\/.*\.tsx$/, code: /<(code|kbd|pre|samp|option)\b|mono|code-block/ },
      handler: (source) => ({ code: markVerbatim(source), map: null }),
    },
  };
}
