import type { ShellFiles, UnstoredChange } from '../../terminal/HomeFiles.ts';

/** `rm -r` or `tar` can change thousands of files. */
const NOTES_MAX = 20;

const TEXTS: Readonly<Record<UnstoredChange, string>> = {
  write: 'not written to disk; the change stays in memory',
  mode: 'permissions not changed on disk; the change stays in memory',
  remove: 'not deleted from disk; only hidden from this shell',
};

/** Returns a listener that prints each change that stays in memory, once for each file. */
export function memoryNotes(print: (line: string) => void): NonNullable<ShellFiles['onUnstored']> {
  const printed = new Set<string>();
  return (name, change) => {
    const line = `kubarium: ${name}: ${TEXTS[change]}\n`;
    if (printed.has(line) || printed.size > NOTES_MAX) return;
    const isLast = printed.add(line).size > NOTES_MAX;
    print(isLast ? 'kubarium: more changes stay in memory, and are not listed\n' : line);
  };
}
