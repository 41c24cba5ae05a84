import { durationText } from '../go/duration.ts';
import { CNI_FILE } from '../api/nodePaths.ts';
import type { Containerd } from '../runtime/Containerd.ts';
import { dialError } from '../api/runtimeEndpoint.ts';
import { MINUTE, SECOND } from '../sim/time.ts';
import type { KubeletLog } from './kubeletLine.ts';
import { NO_NETWORK } from './networkNotReady.ts';

/** Models: pkg/kubelet maxWaitForContainerRuntime, genericPlegRelistThreshold */
const DOWN_US = 30 * SECOND;
const PLEG_US = 3 * MINUTE;

/** Returns errors as one, as Go's aggregate prints them. */
export function aggregated(errors: readonly string[]): string | undefined {
  return errors.length > 1 ? `[${errors.join(', ')}]` : errors[0];
}

/** Returns why the runtime makes its node not ready. Models: pkg/kubelet/runtime.go */
export function runtimeErrors(runtime: Containerd, now: number): readonly string[] {
  const silentUs = runtime.socket.isOpen ? 0 : now - runtime.socket.state.closedAt;
  const errors = silentUs >= DOWN_US ? ['container runtime is down'] : [];
  if (silentUs > PLEG_US) {
    const seen = `pleg was last seen active ${durationText(silentUs)} ago`;
    errors.push(`PLEG is not healthy: ${seen}; threshold is 3m0s`);
  }
  if (!runtime.networkReady) errors.push(NO_NETWORK);
  return errors;
}

/** Logs what is wrong with the runtime, and keeps the record of the kubelet's failure. */
export function reportRuntime(runtime: Containerd, now: number, log: KubeletLog): void {
  const { failures } = runtime;
  if (!runtime.socket.isOpen) {
    const err = `rpc error: code = Unavailable desc = ${dialError()}`;
    const line = log({
      at: 'kubelet.go:3247',
      text: 'Container runtime sanity check failed',
      fields: { err },
    });
    const skipped = aggregated(runtimeErrors(runtime, now).filter((e) => e !== NO_NETWORK));
    if (skipped)
      log({
        at: 'kubelet.go:2646',
        text: 'Skipping pod synchronization',
        fields: { err: skipped },
      });
    failures.record({ program: 'kubelet', kind: 'dependency', log: line, value: 'containerd' });
  } else if (runtime.networkReady) failures.clear('kubelet');
  else {
    const fields = { networkReady: NO_NETWORK.slice(NO_NETWORK.indexOf('NetworkReady')) };
    const line = log({
      at: 'kubelet.go:3262',
      text: 'Container runtime network not ready',
      fields,
      level: 'E',
    });
    failures.record({ program: 'kubelet', kind: 'file', log: line, source: { file: CNI_FILE } });
  }
}
