/** The zero byte marks the file as binary. */
const MAGIC = '\x7fELF\0';

/** Returns the content of a program's file. It only names the program. */
export function binaryText(name: string, version: string): string {
  return `${MAGIC}${name} ${version}\n`;
}

/** Returns the program that a file holds; undefined for any other text. */
export function readBinary(text: string): { name: string; version: string } | undefined {
  const [name = '', version] = text.slice(MAGIC.length).trimEnd().split(' ');
  return text.startsWith(MAGIC) && version !== undefined ? { name, version } : undefined;
}
