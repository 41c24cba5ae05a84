import { hashHex, hashString } from '../../../engine/sim/hash.ts';

// A shared course states its origin and revision in a comment on its first line.
// Its checksum shows whether the text has been edited since. It does not prove who wrote it.

/** Where a shared course comes from. */
export interface Revision {
  /** Is the same for all revisions by one author. A colleague's adaptation has another. */
  readonly origin: string;
  /** When the author last edited it, ms since the Unix epoch. */
  readonly revision: number;
}

const FIRST_LINE = /^\s*# origin (\w{1,16}) revision (\d{1,15}) checksum (\w+)/;

/** Returns a short hash of a text. Line endings and trailing blanks, which editors change, do not count. */
export function checksumOf(text: string): string {
  const lines = text.trim().split('\n');
  return hashHex(hashString(lines.map((line) => line.trimEnd()).join('\n'))).slice(-8);
}

/** Returns the text of a course as it is shared. */
export function withRevision(text: string, { origin, revision }: Revision): string {
  return `# origin ${origin} revision ${revision} checksum ${checksumOf(text)}\n${text}`;
}

/** Returns the revision of a course that is exactly as its author shared it. */
export function readRevision(text: string): Revision | undefined {
  const [line, origin, revision, checksum] = FIRST_LINE.exec(text) ?? [];
  if (!line || checksum !== checksumOf(text.slice(line.length))) return undefined;
  return { origin: origin!, revision: Number(revision) };
}
