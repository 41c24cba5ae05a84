/** Whether a replay equals its recording. */
export type Comparison =
  | { readonly equal: true }
  | {
      readonly equal: false;
      /** Where the first difference is: `step 2 body.metadata.name`. */
      readonly path: string;
      readonly expected: unknown;
      readonly got: unknown;
    };

/** The result of replaying one recorded case. */
export type GoldenResult = Comparison & {
  /** The results of the case's commands, where each is listed by itself. */
  readonly commands?: readonly Comparison[];
};

/** One collection of recordings and how its cases are replayed. */
export interface GoldenKind {
  /** Folder of the collection: `api`, `scheduler`, … */
  readonly kind: string;
  /** Whether a file (path below the folder, without `.json`) is a case; absent: all are. */
  isCase?(name: string): boolean;
  /** Area that a case of this name (`area/case`) is counted in. */
  areaOf(name: string): string;
  /** Replays a case. `read` loads another recording of the collection, which `names` lists. */
  runCase(
    name: string,
    json: unknown,
    read?: (name: string) => unknown,
    names?: readonly string[],
  ): GoldenResult | Promise<GoldenResult>;
  /** Stores what later replays of a case are compared with. `--accept` calls it before the replay. */
  accept?(name: string, json: unknown): Promise<void>;
  /** A further line for the report, after the cases have run. */
  summary?(): string;
}
