import type { ClusterCommand } from '../../../engine/api/ClusterCommand.ts';
import type { KubeObject } from '../../../engine/api/meta/ObjectMeta.ts';
import { requestInfo } from '../../../engine/apiserver/requestInfo.ts';
import { SECOND } from '../../../engine/sim/time.ts';

/** The default grace period, and the time that a replacement needs to start. */
const REPLACED_US = 40 * SECOND;

/**
 * In 1.1 a Pod was gone sooner, so a recording may create it again, or run a command in its
 * replacement, too early. Returns a function that gets each command with its time, and says from when it can run.
 */
export function awaitDeletions(): (command: ClusterCommand, at: number) => number {
  const deleted = new Map<string, number>();
  return (command, at) => {
    if (command.do !== 'request') return at;
    const { namespace, resource, name, subresource } = requestInfo(command.path);
    const created = (command.body as KubeObject | null | undefined)?.metadata?.name;
    const key = `${resource === 'namespaces' ? '' : namespace}/${resource}/${name || created}`;
    if (command.method === 'DELETE' || subresource === 'eviction') deleted.set(key, at);
    else if (command.method === 'POST' && deleted.has(key))
      return Math.max(at, deleted.get(key)! + REPLACED_US);
    return at;
  };
}
