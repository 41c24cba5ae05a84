const STOP_WORDS = new Set(
  `a about after all also am an and any anything are aren as at be because been being between but by can
  cannot could did didn do does doesn doing don each else even exactly explain for from get gets getting
  go goes got had happen happens has have here how i if in into is isn it its just k8s kubarium
  kubernetes let like ll m make me mean means much must my need no not of on or our please possible re s
  say says see should show shows so some someone something t tell than that the their them then there
  these they this those through to too understand us use used uses using ve versus vs want was way we were
  what when where whether which while who why will with won work works would you your
  already although directly forever instead though actually best cant doesnt dont good im isnt know meaning ok okay thing things very whats wont`.split(
    /\s+/,
  ),
);

/** Words that only look inflected, and whose stem would be another word. */
const UNINFLECTED = new Set([
  'https',
  'ipvs',
  'embed',
  'speed',
  'hosting',
  'plane',
  'serve',
  'setting',
]);

const IRREGULAR = new Map([
  ['broke', 'break'],
  ['chosen', 'choose'],
  ['died', 'die'],
  ['dying', 'die'],
  ['kept', 'keep'],
  ['ran', 'run'],
  ['sent', 'send'],
  ['wrote', 'write'],
]);

/** Removes the inflection of a lowercase word, so that "scales", "scaled" and "scaling" match "scale". */
export function stem(word: string): string {
  const base = IRREGULAR.get(word);
  if (base) return stem(base);
  if (word.length <= 3 || UNINFLECTED.has(word)) return word;
  const singular = word.replace(/(?<=..)ie[sd]$/, 'y').replace(/(?<![su])s$/, '');
  if (UNINFLECTED.has(singular)) return singular;
  return singular
    .replace(/(?<=[aeiouy].*)(?<=.{3})(ing|ed)$|(?<=.{3}t)ion$|(?<=.{3})e$/, '')
    .replace(/(?<=..)([bdgmnprt])\1$/, '$1');
}

/** Returns the lowercase words of a text that are written in Latin letters or digits, without stop words. */
export function englishWords(text: string): readonly string[] {
  return (text.toLowerCase().match(/[a-z\d]+/g) ?? []).filter((word) => !STOP_WORDS.has(word));
}

/** Returns the terms to index. A name such as NetworkPolicy is indexed both whole and in parts. */
export function englishTerms(text: string): readonly string[] {
  const names = text.match(/\b[A-Za-z]*[a-z][A-Z][A-Za-z]+/g) ?? [];
  const parts = names.join(' ').replace(/(?<=[a-z])(?=[A-Z])/g, ' ');
  return englishWords(`${text} ${parts}`).map(stem);
}

/** Returns whether a term that is at most two edits away is likely to be what the user meant to type. */
export function isLikelyTypo(typed: string, term: string, edits: number): boolean {
  const letters = (word: string): string => word.split('').sort().join('');
  const hasSwappedLetters = letters(typed) === letters(term);
  return typed[0] === term[0] && (hasSwappedLetters || typed.length > 4 * edits);
}
