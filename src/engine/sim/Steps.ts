/**
 * The payload of every step by its name, `<part>.<handler>`. The file of each part adds its steps
 * with `StepsOf`; see "Steps" in SPEC.md.
 */
export interface Steps {}

/** The name of a declared step. */
export type StepName = keyof Steps;

/** The type of a handler's first parameter; undefined for a handler without one. */
export type PayloadOf<H> = H extends (data: infer D, e: never) => void
  ? H extends () => void
    ? undefined
    : D
  : never;

/** A part, as far as its steps are concerned. */
export interface WithHandlers {
  readonly handlers: object;
}

/** The steps of the class `P`, which is added to its actor under the name `N`. */
export type StepsOf<N extends string, P extends WithHandlers> = {
  readonly [H in keyof P['handlers'] & string as `${N}.${H}`]: PayloadOf<P['handlers'][H]>;
};

/** The names of the steps that accept a payload of type `P`. */
export type StepTaking<P, K extends StepName = StepName> = K extends unknown
  ? [P] extends [Steps[K]]
    ? K
    : never
  : never;

/** The names of the steps that accept the answer `A` and read no field that it lacks. */
export type Continuation<A, K extends StepName = StepTaking<A>> = K extends unknown
  ? keyof Steps[K] extends keyof A
    ? K
    : never
  : never;

/** The `data` that a continuation expects to get back with its answer. */
export type DataOf<K extends StepName> = Steps[K] extends { readonly data: infer D } ? D : unknown;

declare const KIND: unique symbol;

/** The name of a part that is named at run time, such as an informer. `Kind` is its class. */
export type PartName<Kind extends string> = string & { readonly [KIND]: Kind };
