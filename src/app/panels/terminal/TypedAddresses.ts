import { pathOnHost } from '../../../clients/download/addresses.ts';

/** The end of an address from the name in which the shell expands something. */
const EXPANDED = /\/?[^/]*[$`{].*/s;

/**
 * Decides whether the user has caused a download of the terminal. Any file may have come with a link,
 * so an address counts only if the user wrote it out, or its folder. A line that the page has entered
 * can leave an alias or a background job, so afterwards a folder is not enough.
 */
export class TypedAddresses {
  readonly #paths = new Set<string>();
  readonly #folders = new Set<string>();
  #hasOtherLines = false;

  /** Records text that the user has typed or pasted. */
  typed(text: string): void {
    for (const word of text.split(/[\s"'=,;|()<>]+/).filter((w) => w.includes('/'))) {
      const address = word.replace(/^(?!https?:)/, 'https://');
      const [path, below] = [
        address,
        `${address.replace(EXPANDED, '').replace(/\/$/, '')}/_/_`,
      ].map(pathOnHost);
      if (path) this.#paths.add(path);
      if (below) this.#folders.add(below.slice(0, -'_/_'.length));
    }
  }

  /** Records that a link, a lesson or a button has entered a line. */
  entered(): void {
    this.#hasOtherLines = true;
  }

  /** `hasOtherFiles` means that a lesson or lecture has brought the files, which may be scripts. */
  covers(path: string, hasOtherFiles: boolean): boolean {
    if (this.#paths.has(path)) return true;
    const isBelow = [...this.#folders].some((folder) => path.startsWith(folder));
    return isBelow && !this.#hasOtherLines && !hasOtherFiles;
  }
}
