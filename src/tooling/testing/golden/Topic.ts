import type { KubeObject } from '../../../engine/api/meta/ObjectMeta.ts';
import type { UserInfo } from '../../../engine/api/Request.ts';

/** A command's output. */
export interface Said {
  readonly stdout: string;
  readonly stderr: string;
  readonly exitCode: number;
}

/** A command of the real kubectl and its output. */
export interface RecordedCommand extends Said {
  readonly command: string;
  readonly stdin?: string;
  readonly user?: string;
  readonly secondsAfterState: number;
  readonly took: number;
}

/** Commands that were run one after the other, and the objects before and after them. */
export interface Topic {
  readonly namespace: string;
  readonly stateAt: string;
  readonly state: readonly KubeObject[];
  readonly stateAfter?: readonly KubeObject[];
  readonly commands: readonly RecordedCommand[];
}

/** The kubeconfig of the recorded commands. */
export const CONTEXT = {
  context: 'sim',
  cluster: 'sim',
  user: 'admin',
  server: 'https://127.0.0.1:17643',
};

/** The exit code of a command that was cut off. */
export const TIMEOUT = 124;

/** The users of the recorded cluster. */
export function userOf(name: string): UserInfo {
  const groups = name === 'alice' ? ['developers'] : ['system:masters'];
  return { username: name, uid: name, groups: [...groups, 'system:authenticated'] };
}
