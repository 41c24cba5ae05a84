import type { CommandLine, FlagWords } from './CommandLine.ts';
import type { KubeadmRun } from './KubeadmRun.ts';

/** One of kubeadm's commands, with its flags. */
export interface Command extends FlagWords {
  run(run: KubeadmRun, line: CommandLine): void | Promise<void>;
}
