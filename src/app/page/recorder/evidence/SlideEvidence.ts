import * as v from 'valibot';

const reference = v.object({
  at: v.string(),
  of: v.optional(v.string()),
  lines: v.optional(v.array(v.number())),
  columns: v.optional(v.array(v.string())),
});

/** The schema of what a recorded slide shows besides its picture. */
export const SLIDE_EVIDENCE = v.object({
  /** The fields of its step, as the file has them. */
  fields: v.object({
    output: v.optional(reference),
    yaml: v.optional(reference),
    whole: v.optional(v.boolean()),
    hide: v.optional(v.array(v.string())),
  }),
  /** The names of the cluster's problems at its moment, which are no news on the next slide. */
  problems: v.optional(v.array(v.string())),
  /** The callouts of its picture, which the teacher can hide. */
  callouts: v.array(
    v.object({
      name: v.string(),
      says: v.object({ en: v.string(), ko: v.string() }),
      /** It belongs to a workload that the picture's `focus` leaves out. */
      isOmitted: v.optional(v.boolean()),
    }),
  ),
});

/** The fields in which a recorded action keeps its results for the slide's dialog. No file has them. */
export const ACTION_RESULTS = {
  output: v.optional(v.string()),
  edits: v.optional(v.array(v.object({ before: v.string(), after: v.string() }))),
};

/** What a recorded slide shows besides its picture. */
export type SlideEvidence = v.InferOutput<typeof SLIDE_EVIDENCE>;
/** An action and the chosen part of its output or YAML. */
export type Reference = v.InferOutput<typeof reference>;

/** Returns the callouts of the workloads that a slide draws, including hidden ones. */
export function calloutsInPicture({ callouts, fields }: SlideEvidence): SlideEvidence['callouts'] {
  return fields.whole ? callouts : callouts.filter(({ isOmitted }) => !isOmitted);
}
