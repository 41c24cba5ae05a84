import { create } from 'zustand';

/** What has become of something that came in, or of what was there before. */
interface Notice {
  readonly is:
    | 'replaced'
    | 'updated'
    | 'outdated'
    | 'ownCourse'
    | 'switched'
    | 'switchedToUnnamed'
    | 'cleared'
    | 'progressAdded'
    | 'newerFolder'
    | 'newerFolders'
    | 'otherLearner'
    | 'unknownLearner';
  /** The title of a document, or the name of a learner. */
  readonly name: string;
  /** A second sentence, about the files of writing lessons. */
  readonly remark?: 'newerFiles' | 'noFiles' | undefined;
  readonly undo?: () => void;
  /** What else the user can do, by the key of its label. */
  readonly choices?: Readonly<Partial<Record<'switch' | 'merge' | 'backup', () => void>>>;
}

interface Copies {
  /** The slots of the copies about which the user is being asked, one at a time. */
  readonly asked: readonly string[];
  readonly notice: Notice | undefined;
  /** Grows whenever a document gets another key. */
  readonly moves: number;
}

const NONE = { asked: [], notice: undefined };

/** What the notice about documents with the same id shows. */
export const useCopies = create<Copies>(() => ({ ...NONE, moves: 0 }));

/** Asks whether a copy should replace the document whose key it came with. */
export function askAboutCopy(slot: string): void {
  useCopies.setState(({ asked }) => ({
    asked: [...new Set([slot, ...asked])],
    notice: undefined,
  }));
}

/** Records that a document has another key now. */
export function noteMove(): void {
  useCopies.setState(({ moves }) => ({ moves: moves + 1 }));
}

/** Shows a notice in place of the last one; undefined closes it. */
export function showNotice(notice: Notice | undefined): void {
  useCopies.setState({ notice });
}

/** Closes the notice. Saved work goes on offering the choices that are still open. */
export function dismissCopies(): void {
  useCopies.setState(NONE);
}
