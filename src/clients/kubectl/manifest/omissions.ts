const DOTS = String.raw`(?:\.{3,}|(?:\. ){2,}\.|[…⋯⋮]+|·{3,})`;
const ONLY_DOTS = new RegExp(String.raw`^[[({<]? ?${DOTS} ?[\])}>]?,?$`);
const BEGINS_WITH_DOTS = new RegExp(String.raw`^[[({<]? ?${DOTS}(?![./])`);
const SAYS_OMITTED =
  /생략|중략|\b(?:snip(?:ped)?|omitted|truncated|rest of (?:the|your)|for brevity)\b/i;

/** The fields with which excerpts begin. Another tool's file has others too. */
export const BLOCK_FIELD =
  /^(?:metadata|spec|status|template|selector|labels|annotations|data|(?:initC|c)ontainers|env(?:From)?|ports|resources|volume(?:s|Mounts)|strategy|affinity|tolerations|rules|\w+(?:Probe|Context|Selector|Template))$/;

/** Returns whether a text is only dots, which may be in brackets. */
export function isDots(text: string): boolean {
  return ONLY_DOTS.test(text);
}

/** Returns whether a text is a placeholder for omitted lines: an ellipsis, or a word such as "snip". */
export function marksOmission(text: string): boolean {
  return BEGINS_WITH_DOTS.test(text) || SAYS_OMITTED.test(text);
}

/**
 * Returns the index of the line that shows a document to be an excerpt, or -1. Such a line is valid
 * YAML, so it matters only if the object lacks a field.
 */
export function excerptAt(lines: readonly string[]): number {
  const content = lines.map((line) => line.trim()).filter((line) => /^[^#]/.test(line));
  const endsEarly = content.at(-1) === '...' && content.at(-2)?.endsWith(':') === true;
  const marked = lines.findIndex((line) => {
    const comment = /^\s*#+\s*(.*)|: +#+ *(.*)/.exec(line.trimEnd());
    const text = comment?.[1] ?? comment?.[2] ?? '';
    return marksOmission(text) || text.endsWith('...') || (endsEarly && line.trim() === '...');
  });
  if (marked >= 0 || content.some((line) => /^(?:apiVersion|kind)\b/i.test(line))) return marked;
  const [, key = ''] = /^(?:- +)?(\w+):/.exec(content[0] ?? '') ?? [];
  const isPart = content[0]?.startsWith('- name:') || (BLOCK_FIELD.test(key) && key !== 'metadata');
  return isPart ? lines.findIndex((line) => line.trim() === content[0]) : -1;
}
