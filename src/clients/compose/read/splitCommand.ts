const ESCAPES: Readonly<Record<string, string>> = { n: '\n', t: '\t' };

/** A command as Compose splits it, without a shell. */
interface Split {
  readonly words: readonly string[];
  /** What Compose drops: all from the first `;`, `&`, `|`, `<`, `>` or `2>` outside of quotes. */
  readonly dropped: string;
}

/** Splits a command into words. Returns undefined if a quote or a substitution is not closed. */
export function splitCommand(text: string): Split | undefined {
  const words: string[] = [];
  let word: string | undefined;
  let wordStart = 0;
  /** The character that ends the open quote. A substitution stays one word, with its marks. */
  let closer = '';
  let at = 0;
  for (; at < text.length; at++) {
    const char = text[at]!;
    if (word === undefined) wordStart = at;
    if (char === '\\' && closer !== "'")
      word = (word ?? '') + (ESCAPES[text[++at] ?? ''] ?? text[at] ?? '');
    else if (char === closer) [closer, word] = ['', `"'`.includes(char) ? word : word + char];
    else if (closer !== '') word += char;
    else if (`"'`.includes(char)) [closer, word] = [char, word ?? ''];
    else if (char === '`') [closer, word] = [char, (word ?? '') + char];
    else if (char === '(' && text[at - 1] === '$') [closer, word] = [')', word + char];
    else if (';&|<>'.includes(char)) break;
    else if (!' \t\r\n'.includes(char)) word = (word ?? '') + char;
    else if (word !== undefined) {
      words.push(word);
      word = undefined;
    }
  }
  if (closer !== '') return undefined;
  const isDescriptor = text[at] === '>' && /^\d+$/.test(word ?? '');
  if (isDescriptor) return { words, dropped: text.slice(wordStart) };
  return { words: word === undefined ? words : [...words, word], dropped: text.slice(at) };
}
