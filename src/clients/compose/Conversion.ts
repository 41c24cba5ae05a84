import type { Worded } from '../../protocol/problems.ts';

/** Characters of a Compose file, and of each file that it names. */
export const COMPOSE_MAX = 500_000;

/** Values of a file, counting those that aliases, `extends` and env files repeat. */
export const VALUES_MAX = 50_000;

/** The result of reading a file that is too large to be held in memory. */
export const TOO_LARGE = Symbol('too large');

/** What a Compose file can refer to. */
export interface Surroundings {
  /**
   * Returns the bytes of a file (`engine/go/bytes.ts`) by its path from the Compose file's
   * folder, such as `db/password.txt`.
   */
  readonly read: (path: string) => string | typeof TOO_LARGE | undefined;
  /** The name of the Compose file in its folder. Standard input has none. */
  readonly name?: string | undefined;
  /** The files to merge, in place of those of `COMPOSE_FILE`. */
  readonly files?: readonly string[] | undefined;
  readonly folderName?: string;
  /** The absolute paths of the folder. Without them, it is recognized in a path by its name. */
  readonly folderPaths?: readonly string[];
  /** The shell's variables, which win over those of `.env`. */
  readonly variables?: Readonly<Record<string, string | undefined>>;
}

/** A sentence about a line of the Compose file, from 1. */
export interface Remark {
  readonly line: number;
  readonly says: Worded;
}

/** Says that a line does not carry over, or that it works differently. */
export interface Note extends Remark {
  readonly tone: 'left' | 'changed';
}

/** The first and the last of some lines. */
export interface Lines {
  readonly line: number;
  readonly endLine: number;
}

/** An object, with its lines in the manifests. */
export interface ConvertedObject extends Lines {
  readonly kind: string;
  readonly name: string;
  /** What it is for, in a few words. */
  readonly purpose: Worded;
}

/** An index of `objects`, and the lines of the Compose file that it was made from. */
interface Tie {
  readonly object: number;
  readonly from: readonly Lines[];
}

/** A service, with its lines in the Compose file. The first tie is its workload, made from all other lines. */
export interface ConvertedService extends Lines {
  readonly name: string;
  readonly ties: readonly Tie[];
}

/** A Compose file as manifests. */
export interface Conversion {
  readonly manifests: string;
  readonly objects: readonly ConvertedObject[];
  readonly services: readonly ConvertedService[];
  /** In the order of their lines. */
  readonly notes: readonly Note[];
  /** The variables without a value, or with an empty one. */
  readonly unset: readonly string[];
}

/** Ends a conversion at a line. */
export class ComposeError extends Error {
  readonly remark: Remark;

  constructor(line: number, says: Worded) {
    super(says.en);
    this.remark = { line, says };
  }
}
