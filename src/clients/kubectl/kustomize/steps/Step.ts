import type { Resource } from '../Resource.ts';

/** A configured transformer or generator. It changes the resources, and may append to the list. */
export type Step = (all: Resource[]) => void;
