import type { ComponentType } from 'react';
import type { InferOutput, ObjectSchema } from 'valibot';
import type { scenic } from '../../../lessons/lecture/picture.ts';
import type { SendOrder } from '../../../protocol/orders.ts';
import type { Answers, Ask } from '../../../protocol/questions.ts';
import type { Size } from '../kit/geometry.ts';
import type { TextNamespace } from '../kit/translate.ts';
import type { ViewFields } from './ViewProps.ts';

/** The fields that choose a scene. */
export type SceneFields = InferOutput<ObjectSchema<typeof scenic, undefined>>;

/** The fields that choose any picture. */
export type Picture = ViewFields | SceneFields;

/** What a reader gets at the end of a run. */
export interface PictureSource<Fields = ViewFields, Before = undefined> {
  /** Its variables are filled in. */
  readonly picture: Fields;
  readonly order: SendOrder;
  /** Asks a question, and keeps its answer for `useAsked` in the drawing. `rows` also fills `useCluster`. */
  readonly keep: <A extends Ask>(question: A) => Promise<Answers[A['ask']]>;
  /** The result of the entry's `begin`. */
  readonly before: Before;
  /** When the action began and when the run ended, µs. */
  readonly beganAt: number;
  readonly now: number;
  /** The number of the action's first trace row. */
  readonly firstRow: number;
  /** The action's commands, each after `$ `, with what they printed. */
  readonly output: string;
}

/** The input of an entry's drawing. */
export interface DrawingProps<Facts, Fields = ViewFields> {
  readonly picture: Fields;
  readonly facts: Facts;
  /** The facts of the run that it is compared with, for a common scale. */
  readonly other: Facts | undefined;
  /** On a phone the height is infinite: a drawing takes what it needs. */
  readonly box: Size;
  /** `PicturePlace` says how large its text must be. */
  readonly size: 'page' | 'phone' | 'slide';
  /** Raising it plays a picture that has beats, and 0 stops it. */
  readonly plays?: number | undefined;
  readonly onPlayEnd?: (() => void) | undefined;
}

/** How one kind of picture is read from a run and drawn. Only `drawing` may need a DOM. */
export interface PictureEntry<Facts, Fields = ViewFields, Before = undefined> {
  /** The texts of its sentence and its drawing. */
  readonly texts: readonly TextNamespace[];
  /** Reads what the action may destroy. */
  begin?(source: Pick<PictureSource<Fields>, 'picture' | 'order'>): Promise<Before>;
  /** Returns plain data that does not depend on the language. */
  read(source: PictureSource<Fields, Before>): Promise<Facts>;
  /** Returns the named results that an experiment's measure and conditions can cite. */
  values?(facts: Facts, picture: Fields): PictureFacts['values'];
  /** Says what the picture shows, in the page's language and with markup. */
  sentence(facts: Facts, picture: Fields): string;
  /** Loads the component. Its controls are hidden, and its text is the picture's text alternative. */
  drawing(): Promise<ComponentType<DrawingProps<Facts, Fields>>>;
}

/** All that is needed to draw a run after its cluster is gone. */
export interface PictureFacts {
  readonly picture: Picture;
  /** The end of the run, µs. */
  readonly now: number;
  /** The result of the entry's `read`. */
  readonly facts: unknown;
  readonly output: PictureSource['output'];
  readonly answers: Readonly<Record<string, unknown>>;
  readonly values: Readonly<Record<string, string | number>>;
}
