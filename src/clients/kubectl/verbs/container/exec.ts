import type { Command, Invocation } from '../../cli/Command.ts';
import { hasReason, KubectlError, usageError } from '../../../../engine/kubectl/errors.ts';
import { attach } from './attach.ts';
import { checkExit, runSession, STREAM_FLAGS } from './session.ts';
import { containerTarget } from './target.ts';
import type { Pod } from '../../../../engine/api/core/pod/fields.ts';
import { isInertMirror } from '../../../../engine/api/core/pod/mirror.ts';

function targetOf(c: Invocation): string {
  if (c.beforeDash > 0) return c.args[0]!;
  throw new KubectlError('pod, type/name or --filename must be specified');
}

/** The runtime has no container for such a Pod, so the kubelet refuses a command that the API server has authorized. */
function runsControlPlane(pod: Pod): boolean {
  return isInertMirror(pod) && pod.status?.containerStatuses?.[0]?.state?.running !== undefined;
}

/** `kubectl exec`. Models: kubectl pkg/cmd/exec */
export const EXEC: Command = {
  flags: STREAM_FLAGS,
  async run(c) {
    const target = targetOf(c);
    const command = c.args.slice(c.beforeDash);
    if (command.length === 0 && c.args.length > 1) {
      throw usageError(
        c.verb,
        'exec [POD] [COMMAND] is not supported anymore. Use exec [POD] -- [COMMAND] instead',
      );
    }
    if (command.length === 0)
      throw new KubectlError('you must specify at least one command for the container');
    const options = { command, stdin: c.flags.bool('stdin'), tty: c.flags.bool('tty') };
    const found = await containerTarget(c, target);
    const code = await runSession(c, found, options).catch((error: unknown) => {
      if (!hasReason(error, 'InternalError')) throw error;
      const { message } = error as Error;
      if (c.env.execInControlPlane && runsControlPlane(found.pod as Pod))
        return c.env.execInControlPlane(found.pod, command);
      throw new KubectlError(
        message.replace('container not found', 'unable to upgrade connection: $&'),
      );
    });
    checkExit(code);
  },
};

/** `kubectl attach`. Models: kubectl pkg/cmd/attach */
export const ATTACH: Command = {
  flags: STREAM_FLAGS,
  async run(c) {
    await attach(c, await containerTarget(c, c.args.length === 2 ? c.args.join('/') : targetOf(c)));
  },
};
