import type { ViewChoices } from '../../../course/lessons/lecture/picture.ts';
import type { Finding, ProblemId } from '../../../protocol/problems.ts';
import type { SceneName } from '../../../protocol/sceneNames.ts';
import type { SubviewName } from '../../../protocol/subviews.ts';
import type { PictureFacts, SceneFields } from './PictureEntry.ts';
import type { ViewFields } from './ViewProps.ts';

/** The one name of a picture, however a file spells it. */
export type PictureName =
  | `view:${ViewFields['view']}`
  | `show:${SubviewName}`
  | `scene:${SceneName}`;

type Parameter =
  | Exclude<keyof ViewFields | keyof SceneFields, 'view' | 'scene' | 'inside' | 'choices'>
  | `choices.${keyof ViewChoices}`;

/** What a subview shows better than the diagram does. */
interface Suits {
  /** Without this list, `subject` is asked about every problem, before the pictures that have one. */
  readonly problems?: readonly ProblemId[];
  /** Returns the subject with which it explains a problem, if it can. */
  readonly subject: (problem: Finding) => string | undefined;
  /** The kinds that it shows best even if nothing is wrong. */
  readonly kinds?: readonly string[];
}

/** What the places that show a picture know about it without loading its code. */
export interface PictureTraits {
  /** The fields that it reads. An author is warned about any other. */
  readonly parameters: readonly Parameter[];
  /**
   * The width that it needs. `narrow` and `medium` have a layout for a column beside something else.
   * `wide` gets harder to read there, and `whole` is only scaled down.
   */
  readonly width: 'narrow' | 'medium' | 'wide' | 'whole';
  /** How two runs are placed, by default as `columns`. `bands` are rows whose headings a slide puts at the side. */
  readonly pair?: 'columns' | 'rows' | 'bands';
  /** No view of the page draws it, but it can follow the page's cluster. */
  readonly hasNoView?: boolean;
  /** It plays a run itself, and reports the end. */
  readonly hasPlayback?: boolean;
  /** It has a control that a copy of its drawing would lack. */
  readonly hasControl?: boolean;
  /** It has all moments on one axis, so it follows a cluster instead of being read at one moment. */
  readonly hasTimeAxis?: boolean;
  /** It draws the action's commands and their output, which nothing has to repeat. */
  readonly drawsCommands?: boolean;
  /** It draws the messages between components. */
  readonly drawsHops?: boolean;
  /** While a load runs, the strip of what users get lies under it. */
  readonly hasUsers?: boolean;
  /** It draws problems as callouts. */
  readonly drawsProblems?: boolean;
  /** It draws the workers without the control plane. */
  readonly drawsOnlyWorkers?: boolean;
  /** It draws no workload, so a live slide leaves it when a command changes one. */
  readonly drawsNoWorkloads?: boolean;
  /** Its subject is one Pod, which exists at its moment. */
  readonly opensPod?: boolean;
  /** Its remarks need not point at anything, so an article has them only in its text. */
  readonly hasPlainRemarks?: boolean;
  /** It counts the requests of earlier steps too. */
  readonly readsEarlierRequests?: boolean;
  /** The beats that explain a scene better than its last one does, best first. */
  readonly tellingBeats?: readonly string[] | 'middle';
  /** Returns whether its sentence only counts ready Pods, which would call a failing shop healthy. */
  readonly onlyCounts?: (values: PictureFacts['values']) => boolean;
  readonly suits?: Suits;
  /** A subview that can stay open while a lesson hides the causes of faults. */
  readonly revealsNoCauses?: boolean;
  /** A subview that explains problems on a real cluster too. */
  readonly explainsRealCluster?: boolean;
  /** A subview whose own caption says why a rollout is stuck. */
  readonly explainsRollouts?: boolean;
  /** Returns the traits that depend on its parameters. */
  readonly given?: (picture: Partial<ViewFields>) => Partial<PictureTraits>;
}

/** The content of a `traits.ts`: the pictures that the `definition.ts` beside it draws. */
export type DeclaredPictures = Readonly<Partial<Record<PictureName, PictureTraits>>>;

type ChoiceIn<Name> = Name extends `choices.${infer Choice extends keyof ViewChoices}`
  ? Choice
  : never;

/** The fields that some views declare. Their code gets this type, so it cannot read any other. */
export type DeclaredFields<
  Declared extends Readonly<Record<string, PictureTraits>>,
  Name = Declared[keyof Declared]['parameters'][number],
> = Pick<ViewFields, 'view' | (Name & keyof ViewFields)> & {
  readonly choices?: Pick<ViewChoices, ChoiceIn<Name>> | undefined;
};
