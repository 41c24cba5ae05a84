import { structsOf } from '../../../engine/api/fields/structsOf.ts';
import { ALTERNATIVES, KINDS } from '../../../engine/api/kinds.ts';

/** Every struct that `explain` covers; the reference has a text for each, in this order. */
export const EXPLAINED_STRUCTS = structsOf([...KINDS, ...ALTERNATIVES].map((k) => k.fields));
