import type { ComponentType } from 'react';
import type { InferOutput, ObjectSchema } from 'valibot';
import type { scenic } from '../../../course/lessons/lecture/picture.ts';
import type { SendOrder } from '../../../protocol/orders.ts';
import type { RequestPath } from '../../../protocol/requestPath.ts';
import type { UsersAnswer } from '../../../protocol/users.ts';
import type { Place } from '../draw/Place.ts';
import type { ViewFacts, ViewFields } from './ViewProps.ts';
import type { Screen } from '../screen/Screen.ts';
import type { Story } from '../story/Hop.ts';
import type { Remarks } from './Remarks.ts';

/** The fields that choose a scene. */
export type SceneFields = InferOutput<ObjectSchema<typeof scenic, undefined>>;

/** The fields that choose any picture. */
export type Picture = ViewFields | SceneFields;

/** A picture's fields as a file has them, without the defaults. */
export type WrittenFields = { readonly [Name in keyof ViewFields | keyof SceneFields]?: unknown };

/** What a reader gets at the picture's moment. */
export interface PictureSource<Fields = object, Before = undefined, Ended = object> {
  /** Its variables are filled in. */
  readonly picture: Fields;
  readonly order: SendOrder;
  /** The result of the entry's `begin`. A slide is read later, and has only `action`. */
  readonly before: Before | undefined;
  /** What is known about the action that has led to this moment, with the result of the entry's `end`. */
  readonly action: ViewFacts & Partial<Ended>;
  /** What has happened in a slide's chapter so far, oldest first. Without it, a scene is about the action alone. */
  readonly history?: {
    readonly stories: readonly Story[];
    readonly requests: readonly RequestPath[];
  };
  /** The page's own cluster stays at this moment while the picture is drawn. */
  readonly isOnPage?: boolean;
  /** When the action began and when the run ended, µs. */
  readonly beganAt: number;
  readonly now: number;
  /** The number of the action's first trace row. */
  readonly firstRow: number;
  /** The action's commands, each after `$ `, with what they printed. */
  readonly output: string;
}

/** The input of an entry's drawing. */
export interface DrawingProps<Facts, Fields = object> {
  readonly picture: Fields;
  readonly facts: Facts;
  /** It has a slide to itself, so no heading of a run says what it is about. */
  readonly isAlone: boolean;
  /** The action has not run yet, so its result must stay hidden. */
  readonly isBefore: boolean;
  /** The picture's `remarks`, in the page's language. */
  readonly remarks: Remarks;
  /** The facts that it is compared with: of the other run, the task's other end or the previous slide. */
  readonly other: Facts | undefined;
  /** Set for one of two runs: 0 for Before, and 1 for After. */
  readonly side?: number | undefined;
  /** It has a box, and no controls. The context `PicturePlace` has the same value. */
  readonly place: Place;
  /** The index of the beat that a slide shows. */
  readonly beat?: number | undefined;
  /** Raising it plays a picture that has beats, and 0 stops it. */
  readonly plays?: number | undefined;
  readonly onPlayEnd?: (() => void) | undefined;
}

/** Something that can happen, in the page's language, and the command line that makes it happen. */
export interface TypedAction {
  readonly id: string;
  readonly label: string;
  readonly line: string;
}

/** The definition of a picture, for every place that shows it. Only its drawings may need a DOM. */
export interface PictureEntry<Facts, Fields, Before = undefined, Ended = object> {
  /** Returns the screen on which the live page shows it, and so its URL. */
  open(picture: Fields): Partial<Screen>;
  /** Returns its fields while the live page shows it. `now` is the moment that they are for, µs. */
  current?(screen: Screen, now: number): WrittenFields;
  /** Its drawing marks what differs from `other`, so a slide reads the previous one too. */
  readonly marksChanges?: boolean;
  /** Reads what the action may destroy. */
  begin?(source: Pick<PictureSource<Fields>, 'picture' | 'order'>): Promise<Before>;
  /** Reads what only the cluster that has run the action can tell. A lecture calls it for every step, so it must be quick. */
  end?(
    source: Pick<PictureSource<Fields, Before>, 'picture' | 'order' | 'before'>,
  ): Promise<Partial<Ended>>;
  /** Returns plain data that does not depend on the language. Without any, the sentence replaces the drawing. */
  read(source: PictureSource<Fields, Before, Ended>): Promise<Facts>;
  /**
   * Loads what goes on reading, if `read` has left something slow to the page's cluster.
   * That passes ever fuller facts to `show`, and returns a function that stops it.
   */
  finish?(
    this: void,
    facts: Facts,
    picture: Fields,
  ): Promise<((show: (facts: Facts) => void) => () => void) | undefined>;
  /** Returns the named results that an experiment's measure and conditions can cite. */
  values?(facts: Facts, picture: Fields): PictureFacts['values'];
  /** Returns the facts without the rules, marks and problems that would give away a prediction. */
  unexplained?(facts: Facts): Facts;
  /** Says what the picture shows, in the page's language and with markup. */
  sentence(facts: Facts, picture: Fields): string;
  /** Returns its "What if" actions, which a live slide offers. */
  whatIf?(facts: Facts): readonly TypedAction[];
  /** Returns the view of a scene's subject, which a live slide draws if a command gives the scene nothing to show. */
  subjectView?(facts: Facts): WrittenFields | undefined;
  /** Loads the component. Its controls are hidden, and its text is the picture's text alternative. */
  drawing(): Promise<ComponentType<DrawingProps<Exclude<Facts, undefined>, Fields>>>;
  /** Loads the same picture with its controls, for a subview of the Application view. */
  readonly live?: () => Promise<ComponentType<{ readonly subject: string }>>;
}

/** All that is needed to draw a picture after its cluster is gone. */
export interface PictureFacts {
  readonly picture: Picture;
  /** Its moment, µs. */
  readonly now: number;
  /** The result of the entry's `read`. */
  readonly facts: unknown;
  /** What users get, if the picture has their strip. */
  readonly users?: UsersAnswer | undefined;
  readonly isBefore: boolean;
  readonly output: PictureSource['output'];
  readonly values: Readonly<Record<string, string | number>>;
}
