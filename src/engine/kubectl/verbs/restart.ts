import { rfc3339 } from '../../sim/rfc3339.ts';
import type { CommandLine } from '../cli/CommandLine.ts';
import { KubectlError, quoted } from '../errors.ts';
import { printResult } from '../print/printResult.ts';
import type { Requests } from '../requests.ts';
import type { Found } from '../targets.ts';
import { resourceName } from '../typeNames.ts';
import { patchFound } from './ChangingVerb.ts';

/** Throws the error with which a verb of `kubectl rollout` refuses an object. */
export function refuseRollout(f: Found, why: string): never {
  const name = quoted(f.object.metadata?.name ?? '');
  throw new KubectlError(`error: ${resourceName(f.kind)} ${name} ${why}`);
}

/** Restarts a workload. Models: kubectl pkg/polymorphichelpers objectrestarter.go */
export function* restartOne(c: CommandLine, f: Found, now: number): Requests {
  if (!['Deployment', 'DaemonSet', 'StatefulSet'].includes(f.kind.kind))
    refuseRollout(f, 'restarting is not supported');
  if ((f.object as { spec?: { paused?: boolean } }).spec?.paused)
    refuseRollout(f, "can't restart paused deployment (run rollout resume first)");
  const annotations = { 'kubectl.kubernetes.io/restartedAt': rfc3339(now) };
  const patch = { spec: { template: { metadata: { annotations } } } };
  const input = { patch, manager: 'kubectl-rollout' };
  printResult(c, yield* patchFound(c, f, 'strategic-merge-patch', input), 'restarted');
}
