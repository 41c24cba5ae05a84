import type { InferOutput, ObjectSchema } from 'valibot';
import type { EvidenceFields } from '../../../course/lessons/lecture/evidence.ts';
import type { drawing } from '../../../course/lessons/lecture/picture.ts';
import type { Journey } from '../../../protocol/journey.ts';
import type { RequestPath } from '../../../protocol/requestPath.ts';
import type { Hop } from '../story/Hop.ts';

/** The fields with which a lecture's step or an experiment chooses a view. */
export type ViewFields = InferOutput<ObjectSchema<typeof drawing, undefined>> &
  Pick<EvidenceFields, 'hide'>;

/** What a view needs besides the cluster at its moment. */
export interface ViewFacts {
  /** The moment of the cluster, µs. */
  readonly at: number;
  /** The moment of the previous step's last slide, µs. */
  readonly previousAt?: number;
  /** The step's actions have not run yet. */
  readonly isBefore?: boolean;
  /** The requests to Services that the step has sent. */
  readonly requests?: readonly RequestPath[];
  /** The hop that the map draws, and the command line that has caused it. */
  readonly hop?: Hop | undefined;
  readonly command?: string | undefined;
  /** The machine that the terminal of a live slide is logged in to. */
  readonly login?: string | undefined;
  /** The audience has been asked a question, and has not seen its answer yet. */
  readonly isAsked?: boolean;
  /** The step is about its file, and not about what the file leads to. */
  readonly isAboutFile?: boolean;
  /** The request that the picture draws, and that a live demo goes on showing. */
  readonly journey?: Journey | undefined;
  /** The text of the step's file. */
  readonly file?: string | undefined;
}
