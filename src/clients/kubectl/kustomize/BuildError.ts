import { KubectlError } from '../../../engine/kubectl/errors.ts';

/** A refusal that the real kustomize makes too. */
export class BuildError extends KubectlError {}

/** Runs a step. Its `BuildError` gets the context in front, as Go wraps errors. */
export function inContext<T>(context: string | (() => string), step: () => T): T {
  const result = attempt(step);
  if (!(result instanceof BuildError)) return result;
  throw new BuildError(`${typeof context === 'string' ? context : context()}: ${result.message}`);
}

/** Returns the result of a step, or its `BuildError`. */
export function attempt<T>(step: () => T): T | BuildError {
  try {
    return step();
  } catch (error) {
    if (error instanceof BuildError) return error;
    throw error;
  }
}

/** Returns the refusal of something that the real kustomize does. */
export function notModelled(what: string): KubectlError {
  return new KubectlError(`not modelled: ${what}`);
}
