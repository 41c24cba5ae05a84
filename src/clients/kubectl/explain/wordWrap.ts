/** Wraps text at `width` characters without breaking words. Models: go-wordwrap */
export function wordWrap(text: string, width: number): string {
  return text
    .split('\n')
    .map((line) => wrapLine(line, width))
    .join('\n');
}

function wrapLine(line: string, width: number): string {
  let out = '';
  let used = 0;
  for (const [, space = '', word = ''] of line.matchAll(/(\s*)(\S+)/g)) {
    const room = width - used - space.length;
    if (room < word.length && room < width - 1) {
      out += `\n${word}`;
      used = word.length;
    } else {
      out += space + word;
      used += space.length + word.length;
    }
  }
  const rest = /\s*$/.exec(line)![0];
  return used + rest.length > width ? out : out + rest;
}
