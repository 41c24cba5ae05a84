import type { Invocation } from '../../cli/Command.ts';
import { KubectlError } from '../../../../engine/kubectl/errors.ts';
import { namesFiles } from '../../../../engine/kubectl/manifest/manifestFiles.ts';

/** Refuses a rollout verb that names nothing. */
export function requireResource(c: Invocation): void {
  if (c.args.length === 0 && !namesFiles(c)) {
    throw new KubectlError('required resource not specified');
  }
}
