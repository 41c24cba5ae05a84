/** A file that `vi`, `nano` or `kubectl edit` has opened in the terminal's place. */
export interface EditedFile {
  /** The editor's name: `vi`, `vim` or `nano`. */
  readonly program: string;
  /** The path as it was typed. */
  readonly name: string;
  /** Is undefined for a new file. */
  readonly text: string | undefined;
  /** The line of the caret, from 1. */
  readonly line: number;
  /** The node that has the file; '' for the terminal's own machine. */
  readonly node: string;
  /** The text of `~/.vimrc` on that machine. */
  readonly vimrc: string;
  /** The program reads the file only when the editor has closed, as `kubectl edit` does. */
  readonly isReadOnClose: boolean;
  /** Returns whether a file with this name exists. */
  exists(name: string): boolean;
  /** Returns whether something else has written this file since it was opened, written or last asked about. */
  hasChanged(): boolean;
  /** Writes a text to this file or to another. Throws the reason if it cannot. */
  write(text: string, name: string): void;
}

/** Shows a file in an editor, and resolves when that is closed. The signal closes it without saving. Rejects while another file is open. */
export type EditFile = (file: EditedFile, signal: AbortSignal) => Promise<void>;
