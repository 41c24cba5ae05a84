import type { Pod } from '../../engine/api/core/pod/fields.ts';
import { containerNamed } from '../../engine/kubelet/podSpec.ts';
import { uidOnNode } from '../../engine/api/core/pod/mirror.ts';
import type { Containerd } from '../../engine/runtime/Containerd.ts';
import type { FailureInternals } from '../read/FailureInternals.ts';
import { newest } from '../../engine/runtime/RuntimePod.ts';
import type { CallSettings } from '../../engine/runtime/programs/standInCalls.ts';
import type { Login } from '../../engine/runtime/programs/Login.ts';
import { ToolError } from '../../engine/shell/ToolError.ts';

/** The file with a password may have been removed since the server started. */
function ifReadable(read: () => readonly Login[]): readonly Login[] {
  try {
    return read();
  } catch (error) {
    if (error instanceof ToolError) return [];
    throw error;
  }
}

/** Reads the reasons of one node's runtime. */
export function failureInternals(runtime: Containerd): FailureInternals {
  const { reasons } = runtime.processes;
  const endedRun = (pod: Pod, name: string, containerID: string) => {
    const ended = runtime
      .containersOf(uidOnNode(pod))
      .filter((c) => c.name === name && c.state === 'exited');
    return ended.find(({ id }) => containerID.endsWith(id)) ?? ended.at(-1);
  };
  return {
    endOf(pod, name, containerID) {
      const run = endedRun(pod, name, containerID);
      const failure = run && reasons.ofRun(run.id);
      return failure && { failure, env: runtime.state.specs.get(run.id)?.env };
    },
    isReplaced(pod, name, containerID) {
      const run = endedRun(pod, name, containerID);
      if (!run) return false;
      const { image, resources } = containerNamed(pod, name) ?? {};
      const limit = run.resources?.limits?.['memory'];
      const isResized = run.reason === 'OOMKilled' && limit !== resources?.limits?.['memory'];
      return run.specImage !== image || isResized;
    },
    refusalOf: (pod, name) => reasons.ofRefused(uidOnNode(pod), name),
    lockOf(pod, name) {
      const run = runtime.containersOf(uidOnNode(pod)).find((c) => c.name === name && c.startedAt);
      return run && reasons.ofLock(run.id);
    },
    loginOf(pod, name, variable) {
      const id = newest(runtime.pod(uidOnNode(pod)), name)?.id ?? '';
      return runtime.programs
        .serversOf(id)
        .map(({ config }) => (config as CallSettings | undefined)?.logins?.[variable])
        .find(Boolean);
    },
    databaseIn(pod, port) {
      const found = runtime.programs.databaseIn(uidOnNode(pod), port);
      if (!found) return undefined;
      const { name, env } = runtime.state.specs.get(found.container)!;
      const last = reasons.ofLogin(found.container);
      const hasRejectedPassword = last?.is === 'loginRejected' && last.part === 'password';
      return {
        container: name,
        env,
        stated: ifReadable(found.stated),
        hasRejectedPassword,
        judge: found.judge,
      };
    },
  };
}
