import { englishTerms } from './english.ts';
import { koreanTerms } from './korean.ts';

const LENGTH_MAX = 170;

/** How many characters are kept before the first match when the start of a sentence is cut. */
const LEAD = 40;

/** A piece of a snippet. Matches are highlighted. */
export interface SnippetPart {
  readonly text: string;
  readonly isMatch: boolean;
}

/** Returns the terms under which a text is indexed. */
export function indexTerms(text: string): string[] {
  return [...englishTerms(text), ...koreanTerms(text)];
}

function excerpt(text: string, countMatches: (text: string) => number): string {
  if (text.length <= LENGTH_MAX) return text;
  const sentences = text.split(/(?<=[.?!]) /);
  const counts = sentences.map(countMatches);
  let rest = sentences.slice(counts.indexOf(Math.max(...counts))).join(' ');
  const first = [...rest.matchAll(/\S+/g)].find(([word]) => countMatches(word) > 0)?.index ?? 0;
  if (first > 2 * LEAD) rest = `…${rest.slice(rest.indexOf(' ', first - LEAD) + 1)}`;
  return rest.length > LENGTH_MAX ? `${rest.slice(0, LENGTH_MAX).replace(/ \S*$/, '')}…` : rest;
}

/** Returns the passage of a text that has the most matching terms. */
export function makeSnippet(text: string, terms: ReadonlySet<string>): readonly SnippetPart[] {
  const countMatches = (part: string): number =>
    new Set(indexTerms(part).filter((term) => terms.has(term))).size;
  const parts: SnippetPart[] = [];
  for (const piece of excerpt(text, countMatches).split(/([A-Za-z\d]+|[가-힣]+)/)) {
    const isMatch = countMatches(piece) > 0;
    const before = parts.at(-1)?.isMatch === isMatch ? parts.pop()!.text : '';
    parts.push({ text: before + piece, isMatch });
  }
  return parts;
}
