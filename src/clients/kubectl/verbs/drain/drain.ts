import type { Command, Invocation } from '../../cli/Command.ts';
import { dryRunOf } from '../../../../engine/kubectl/cli/dryRun.ts';
import { AggregateFailure, quoted } from '../../../../engine/kubectl/errors.ts';
import { printResult } from '../../../../engine/kubectl/print/printResult.ts';
import { chosenPods } from './chosenPods.ts';
import { cordonNodes, NODE_FLAGS, nodesOf } from './cordon.ts';
import { removePods } from './removePods.ts';
import type { Pod } from '../../../../engine/api/core/pod/fields.ts';
import { labelsAt } from '../../print/read.ts';

/** `kubectl drain`. Models: kubectl pkg/cmd/drain NewCmdDrain */
export const DRAIN: Command = {
  flags: {
    ...NODE_FLAGS,
    'chunk-size': { type: 'int', initial: '500' },
    'delete-emptydir-data': { type: 'bool' },
    'disable-eviction': { type: 'bool' },
    force: { type: 'bool' },
    'grace-period': { type: 'int', initial: '-1' },
    'ignore-daemonsets': { type: 'bool' },
    'pod-selector': { type: 'string' },
    'skip-wait-for-delete-timeout': { type: 'int', initial: '0' },
    timeout: { type: 'duration', initial: '0s' },
  },
  run,
};

async function run(c: Invocation): Promise<void> {
  dryRunOf(c.flags);
  const nodes = await nodesOf(c);
  await cordonNodes(c, nodes, true);
  const failed = new Map<string, Error>();
  for (const f of nodes) {
    const name = f.object.metadata?.name ?? '';
    try {
      await drainNode(c, name);
      printResult(c, f.object, 'drained');
    } catch (e) {
      c.env.signal.throwIfAborted();
      const error = e as Error;
      failed.set(name, error);
      c.env.err(
        `error: unable to drain node ${quoted(name)} due to error: ${error.message}, continuing command...\n`,
      );
    }
  }
  if (failed.size === 0) return;
  const names = [...failed.keys()].map((n) => ` ${n}\n`).join('');
  c.env.err(`There are pending nodes to be drained:\n${names}`);
  throw new AggregateFailure([...failed.values()]);
}

async function drainNode(c: Invocation, node: string): Promise<void> {
  const chosen = await chosenPods(c, node);
  if (chosen.errors.length > 0) throw new AggregateFailure(chosen.errors);
  if (chosen.warnings !== '') c.env.err(`Warning: ${chosen.warnings}\n`);
  if (dryRunOf(c.flags) === 'client') {
    for (const { metadata } of chosen.pods) {
      c.env.out(`evicting pod ${metadata?.namespace ?? ''}/${metadata?.name ?? ''} (dry run)\n`);
    }
    return;
  }
  await noteLocalVolumes(c, node, chosen.pods);
  const errors = await removePods(c, chosen.pods);
  if (errors.length === 0) return;
  const error = new AggregateFailure(errors);
  await printPending(c, node, error);
  throw error;
}

/** Tutorials expect a cloud's disks, which follow a Pod. Real kubectl prints no such line. */
async function noteLocalVolumes(c: Invocation, node: string, pods: readonly Pod[]): Promise<void> {
  for (const { metadata, spec } of pods) {
    for (const name of spec?.volumes?.flatMap((v) => v.persistentVolumeClaim?.claimName ?? []) ??
      []) {
      const path = `/api/v1/namespaces/${metadata?.namespace}/persistentvolumeclaims/${name}`;
      const { body } = await c.client.send({ method: 'GET', path });
      if (labelsAt(body, 'metadata.annotations')['volume.kubernetes.io/selected-node'] === node)
        c.env.err(
          `note: not modelled: moving disks between nodes. The volume for the claim ${name} stays on ${node}, so its Pod cannot run until you uncordon that node\n`,
        );
    }
  }
}

/** Prints the Pods that are still to be removed after a failure. */
async function printPending(c: Invocation, node: string, error: Error): Promise<void> {
  const { pods, errors } = await chosenPods(c, node);
  if (pods.length > 0) {
    c.env.err(
      `There are pending pods in node ${quoted(node)} when an error occurred: ${error.message}\n`,
    );
    for (const p of pods) c.env.err(`pod/${p.metadata?.name ?? ''}\n`);
  }
  if (errors.length > 0) {
    const said = new AggregateFailure(errors).message;
    c.env.err(`Following errors occurred while getting the list of pods to delete:\n${said}`);
  }
}
