import { describe, expect, it } from 'vitest';
import type { PodSpec } from '../../api/core/pod/fields.ts';
import { CycleState } from '../framework/CycleState.ts';
import type { NodeInfo } from '../framework/NodeInfo.ts';
import { SKIP } from '../framework/PluginStatus.ts';
import { PodInfo } from '../framework/PodInfo.ts';
import { nodeDeclaredFeatures } from './nodeDeclaredFeatures.ts';

const RESTART = 'RestartAllContainersOnContainerExits';
const USERS = 'UserNamespacesHostNetworkSupport';
/** What four nodes declare. */
const NODES = [[], [RESTART], [USERS], [RESTART, USERS]];

const RESTARTS_ALL = {
  containers: [{ name: 'c', restartPolicyRules: [{ action: 'RestartAllContainers' }] }],
};
const OWN_USERS = { hostNetwork: true, hostUsers: false };

function fits(spec: PodSpec, declaredFeatures: readonly string[]): boolean {
  const plugin = nodeDeclaredFeatures();
  const cycle = new CycleState();
  const pod = new PodInfo({ metadata: { name: 'p' }, spec });
  if (plugin.preFilter!(cycle, pod) === SKIP) return true;
  const node = { node: { status: { declaredFeatures } } } as NodeInfo;
  return plugin.filter!(cycle, pod, node) === undefined;
}

describe('NodeDeclaredFeatures', () => {
  it.each([
    ['no feature', { hostNetwork: true }, [true, true, true, true]],
    ['restarts of all containers', RESTARTS_ALL, [false, true, false, true]],
    ['own users on the host network', OWN_USERS, [false, false, true, true]],
    ['both', { ...RESTARTS_ALL, ...OWN_USERS }, [false, false, false, true]],
  ])('[SP19] admits a Pod that needs %s to the nodes that declare all of it', (_, spec, nodes) => {
    expect(NODES.map((declared) => fits(spec, declared))).toEqual(nodes);
  });
});
