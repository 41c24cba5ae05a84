import type { Script } from '../../../../protocol/Script.ts';

/** An object as YAML before and after a request. `before` is '' for a new one. */
export interface Edit {
  readonly before: string;
  readonly after: string;
}

/** An action that a step can refer to. */
export interface Source {
  /** Is undefined for a single request, which has no command line. */
  readonly script?: Script | undefined;
  /** The `kubectl apply` line of a manifest that has a file name. */
  readonly line?: string | undefined;
  /** The time that the file gives for its start, µs. */
  readonly at: number | undefined;
  readonly output: string;
  readonly hasFailed: boolean;
  readonly edits: readonly Edit[];
}

/** A line on a card. A `heading` names an object, and a `gap` stands for omitted lines. */
export interface Row {
  readonly kind: 'same' | 'added' | 'removed' | 'parent' | 'heading' | 'command' | 'error' | 'gap';
  readonly text: string;
  /** The lines that follow this one are omitted. */
  readonly isCut?: boolean;
  /** In a gap: how many lines of the whole output are not shown. */
  readonly omitted?: number;
  /** In a table: the cells of this row, and the index of the line that has the table's header. */
  readonly cells?: readonly string[];
  readonly table?: number;
}

/** A card beside a slide's picture. */
export interface Evidence {
  readonly is: 'output' | 'yaml';
  readonly rows: readonly Row[];
  /** The rows that remain if the picture needs the room. Lines that the step has chosen all remain. */
  readonly brief?: readonly Row[];
  /** The slide comes before the command's result. The output keeps its room, but is not shown. */
  readonly isPending?: boolean;
  /** Only the article and the handout show it, because a slide's picture needs the room. */
  readonly isOffSlide?: boolean;
}
