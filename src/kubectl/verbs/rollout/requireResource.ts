import type { Invocation } from '../../cli/Command.ts';
import { KubectlError } from '../../client/errors.ts';
import { namesFiles } from '../../resources/readFiles.ts';

/** Refuses a rollout verb that names nothing. */
export function requireResource(c: Invocation): void {
  if (c.args.length === 0 && !namesFiles(c)) {
    throw new KubectlError('required resource not specified');
  }
}
