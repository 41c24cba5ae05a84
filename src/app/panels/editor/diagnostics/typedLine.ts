import { create } from 'zustand';

/** The line of a file that is being typed. */
interface TypedLine {
  readonly file: number;
  readonly line: number;
  /** The file's text when the typing began. It differs from the current text only in that line. */
  readonly settled: string;
}

export const useTypedLine = create<TypedLine | undefined>(() => undefined);

/** Records which line is being typed, or that none is. */
export function setTypedLine(typed: TypedLine | undefined): void {
  useTypedLine.setState(typed, true);
}
