import type { MachineFile } from '../../../engine/api/ClusterCommand.ts';
import { directoryOf, fileOf, linkOf } from '../../../engine/bootstrap/files/FileSet.ts';
import type { LogLine } from '../../../engine/runtime/containerLog.ts';
import { rfc3339Micro } from '../../../engine/sim/rfc3339.ts';
import type { MachinePod, MachineView } from '../../../protocol/machine.ts';
import type { Run } from '../../run/Run.ts';
import { containerLog, machineView } from './machineAnswers.ts';

const PODS = '/var/log/pods';
const CONTAINERS = '/var/log/containers';

function criLine({ at, stream, text, partial }: LogLine): string {
  return `${rfc3339Micro(at).replace('Z', '000Z')} ${stream} ${partial ? 'P' : 'F'} ${text}\n`;
}

/** Returns the log files of a machine's containers and the links to them. Models: kuberuntime BuildContainerLogsDirectory */
function podLogFiles(
  pods: readonly MachinePod[],
  logOf: (id: string) => readonly LogLine[],
  installedAt: number,
): readonly (readonly [string, MachineFile])[] {
  const files = [PODS, CONTAINERS].map((path) => [path, directoryOf(installedAt)] as const);
  for (const pod of pods) {
    const [namespace, podName] = pod.key.split('/');
    for (const { id, name, attempt, createdAt } of pod.containers) {
      const path = `${PODS}/${namespace}_${podName}_${pod.podUid ?? pod.id}/${name}/${attempt}.log`;
      const lines = logOf(id);
      files.push(
        [path, fileOf(lines.map(criLine).join(''), lines.at(-1)?.at ?? createdAt, 0o640)],
        [`${CONTAINERS}/${podName}_${namespace}_${name}-${id}.log`, linkOf(path, createdAt)],
      );
    }
  }
  return files;
}

/** Returns a machine, on request with the logs of its containers among its files. */
export function machineWithLogs(
  run: Run,
  q: { readonly node: string; readonly withLogs?: boolean },
): MachineView | undefined {
  const view = machineView(run, q);
  if (!view || !q.withLogs) return view;
  const logOf = (id: string) => containerLog(run, { node: view.name, id });
  return { ...view, files: [...view.files, ...podLogFiles(view.pods, logOf, view.installedAt)] };
}
