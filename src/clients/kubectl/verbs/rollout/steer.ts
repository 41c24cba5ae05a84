import type { Command, Invocation } from '../../cli/Command.ts';
import {
  FILE_FLAGS,
  PRINT_FLAGS,
  SELECT_FLAGS,
  WRITE_FLAGS,
} from '../../../../engine/kubectl/cli/flagTables.ts';
import { isTrue } from '../../print/read.ts';
import { refuseRollout, restartOne } from '../../../../engine/kubectl/verbs/restart.ts';
import type { Found } from '../../../../engine/kubectl/targets.ts';
import { targetsOf } from '../../resources/targets.ts';
import { forEachObject, patchObject } from '../changing.ts';
import { printResult } from '../../../../engine/kubectl/print/printResult.ts';
import { requireResource } from './requireResource.ts';

const FLAGS = { ...SELECT_FLAGS, ...FILE_FLAGS, ...PRINT_FLAGS, ...WRITE_FLAGS };

function steering(act: (c: Invocation, f: Found) => Promise<void>): Command {
  return {
    flags: FLAGS,
    run: async (c) => {
      requireResource(c);
      const n = await forEachObject(c, targetsOf(c, c.args, { typeMeansAll: true }), (f) =>
        act(c, f),
      );
      if (n === 0) c.env.err(`No resources found in ${c.namespace} namespace.\n`);
    },
  };
}

async function patchAndSay(c: Invocation, f: Found, patch: unknown, said: string): Promise<void> {
  printResult(
    c,
    await patchObject(c, f, 'strategic-merge-patch', { patch, manager: 'kubectl-rollout' }),
    said,
  );
}

/** `kubectl rollout pause`. Models: kubectl pkg/polymorphichelpers objectpauser.go */
export const ROLLOUT_PAUSE = steering((c, f) => {
  if (f.kind.kind !== 'Deployment') refuseRollout(f, 'pausing is not supported');
  if (isTrue(f.object, 'spec.paused')) refuseRollout(f, 'is already paused');
  return patchAndSay(c, f, { spec: { paused: true } }, 'paused');
});

/** `kubectl rollout resume`. Models: kubectl pkg/polymorphichelpers objectresumer.go */
export const ROLLOUT_RESUME = steering((c, f) => {
  if (f.kind.kind !== 'Deployment') refuseRollout(f, 'resuming is not supported');
  if (!isTrue(f.object, 'spec.paused')) refuseRollout(f, 'is not paused');
  return patchAndSay(c, f, { spec: { paused: null } }, 'resumed');
});

/** `kubectl rollout restart`. */
export const ROLLOUT_RESTART = steering((c, f) =>
  c.client.perform(restartOne(c, f, c.client.transport.now())),
);
