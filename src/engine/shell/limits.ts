import { NotModelled } from './ToolError.ts';

/** Characters in one file, variable, pipe or piece of output. */
export const TEXT_MAX = 8 * 1024 * 1024;

/** Words of one command, elements of one array, files of one directory walk. */
export const ITEMS_MAX = 100_000;

/** Processes in one container or terminal. */
export const PROCESSES_MAX = 256;

/** Throws when a text of this length would exceed `TEXT_MAX`. */
export function checkLength(length: number): void {
  if (length > TEXT_MAX) throw new NotModelled('more than 8 MiB of text in one piece');
}

/** Throws when a list of this length would exceed `ITEMS_MAX`. */
export function checkCount(count: number): void {
  if (count > ITEMS_MAX) throw new NotModelled(`lists of more than ${ITEMS_MAX} items`);
}
