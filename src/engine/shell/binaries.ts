/** The beginning of the file of a built-in program; its name follows. */
export const PROGRAM_MAGIC = '\u007FELF ';

/** Returns the content of a program's file. It only names the program and its version. */
export function binaryText(name: string, version: string): string {
  return `${PROGRAM_MAGIC}${name}\0${version}`;
}

/** Returns the program that a file holds; undefined for any other text. */
export function readBinary(text: string): { name: string; version: string } | undefined {
  if (!text.startsWith(PROGRAM_MAGIC)) return undefined;
  const [name = '', version = ''] = text.slice(PROGRAM_MAGIC.length).split('\0');
  return { name, version };
}
