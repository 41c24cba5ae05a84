import type { Finding } from '../../../../protocol/problems.ts';
import type { Verdict } from '../../../base/stores/editorStore.ts';
import type { ObjectChange } from '../change/changeManifest.ts';

/** What a diagnostic's button does. */
export type Repair =
  /** `edited` takes the text as it is at the click, which may have a line that was typed since. */
  | {
      readonly do: 'edit';
      readonly label: string;
      readonly edited: (text: string) => string;
      /** The file to edit, if that is not the active one. */
      readonly file?: string | undefined;
    }
  /** Does what its label says, and no more. */
  | { readonly do: 'act'; readonly label: string; readonly act: () => void }
  | { readonly do: 'keepRunning'; readonly change: ObjectChange }
  | ({ readonly do: 'recreate' } & NonNullable<Verdict['recreate']>)
  | { readonly do: 'enableGateway' }
  | { readonly do: 'proposeAddon'; readonly addon: string }
  | { readonly do: 'remedy'; readonly problem: Finding };

/** Something to fix or to know in a manifest: a place, one sentence, and at most one repair. */
export interface Diagnostic {
  /** Names its sort: the code of a mistake, or the ID of a problem. */
  readonly code: string;
  readonly group: 'syntax' | 'rejection' | 'problem' | 'note';
  readonly tone: 'red' | 'amber';
  /** 0 if no file has what it is about. */
  readonly line: number;
  /** The file that has the line, if that is not the active one. */
  readonly file?: string | undefined;
  /** The part of the line to underline, if it is not all of it, and its column if that is known. */
  readonly word?: string | undefined;
  readonly column?: number;
  /** The columns by which the line must move to the right. */
  readonly shift?: number | undefined;
  /** In the user's language, with markup. It is empty if only the message can say what is wrong. */
  readonly sentence: string;
  /** The words of kubectl or the API server. */
  readonly message?: string | undefined;
  readonly repair?: Repair | undefined;
  /** A problem has the same number in the diagram. A note has none. */
  readonly number?: number | undefined;
}
