import type { KubeObject } from '../../../../engine/api/meta/ObjectMeta.ts';
import { equalJson } from '../../../../engine/go/json/jsonValue.ts';
import { LAST_APPLIED } from '../../../../engine/api/meta/lastApplied.ts';
import type { Command, Invocation } from '../../cli/Command.ts';
import {
  FILE_FLAGS,
  PRINT_FLAGS,
  SELECT_FLAGS,
} from '../../../../engine/kubectl/cli/flagTables.ts';
import { dryRunOf } from '../../../../engine/kubectl/cli/dryRun.ts';
import { KubectlError, quoted } from '../../../../engine/kubectl/errors.ts';
import type { Json } from '../../print/read.ts';
import { isTrue, mapAt, maybeMap } from '../../print/read.ts';
import type { Revision } from '../../resources/revisions.ts';
import { requireHistory, revisionsOf, withoutHash } from '../../resources/revisions.ts';
import type { Found } from '../../../../engine/kubectl/targets.ts';
import { targetsOf } from '../../resources/targets.ts';
import { forEachObject, patchObject } from '../changing.ts';
import { printResult } from '../../../../engine/kubectl/print/printResult.ts';
import { templateText } from './history.ts';
import { requireResource } from './requireResource.ts';

/** `kubectl rollout undo`. Models: kubectl pkg/cmd/rollout/rollout_undo.go */
export const ROLLOUT_UNDO: Command = {
  flags: {
    ...SELECT_FLAGS,
    ...FILE_FLAGS,
    ...PRINT_FLAGS,
    'dry-run': { type: 'string', bare: 'unchanged', initial: 'none' },
    'to-revision': { type: 'int' },
  },
  run: async (c) => {
    requireResource(c);
    const targets = targetsOf(c, c.args, { typeMeansAll: true });
    await forEachObject(c, targets, (f) => undo(c, f, c.flags.int('to-revision')));
  },
};

/** Annotations of a Deployment that a roll back leaves alone. */
const KEPT = new Set([
  LAST_APPLIED,
  'deployment.kubernetes.io/revision',
  'deployment.kubernetes.io/revision-history',
  'deployment.kubernetes.io/desired-replicas',
  'deployment.kubernetes.io/max-replicas',
  'deprecated.deployment.rollback.to',
]);

async function undo(c: Invocation, f: Found, to: number): Promise<void> {
  if (f.object.metadata?.annotations?.[LAST_APPLIED] !== undefined) {
    const name = `${f.kind.resource}/${f.object.metadata.name ?? ''}`;
    c.env.err(
      `Warning: resource ${name} was previously managed with 'kubectl apply'. Rolling back will not update the ${LAST_APPLIED} annotation, which may cause unexpected behavior on future 'kubectl apply' operations. Consider using 'kubectl apply' with your previous configuration file instead.\n`,
    );
  }
  requireHistory(f.kind, 'rollbacker');
  const revision = chosen(await revisionsOf(c, f.kind, f.object), to, f);
  const template = revision.template;
  if (dryRunOf(c.flags) === 'client') {
    const lead = f.kind.kind === 'Deployment' ? '' : 'will roll back to ';
    printResult(c, f.object, lead + templateText(template));
    return;
  }
  if (isTrue(f.object, 'spec.paused')) {
    throw new KubectlError(
      "you cannot rollback a paused deployment; resume it first with 'kubectl rollout resume' and try again",
    );
  }
  if (sameTemplate(template, maybeMap(f.object, 'spec.template'))) {
    printResult(c, f.object, `skipped rollback (current template already matches revision ${to})`);
    return;
  }
  await restore(c, f, revision);
  printResult(c, f.object, 'rolled back');
}

/** Returns the requested revision, or the one before the newest. */
function chosen(all: readonly Revision[], to: number, f: Found): Revision {
  if (to !== 0) {
    const found = all.find((r) => r.number === to);
    if (!found) throw new KubectlError(`unable to find specified revision ${to} in history`);
    return found;
  }
  const previous = all.at(-2);
  if (previous) return previous;
  throw new KubectlError(
    f.kind.kind === 'Deployment'
      ? `no rollout history found for deployment ${quoted(f.object.metadata?.name ?? '')}`
      : 'no last revision to roll back to',
  );
}

function sameTemplate(a: Json | undefined, b: Json | undefined): boolean {
  const { $patch: _, ...kept } = a ?? {};
  return equalJson(withoutHash(kept), withoutHash(b));
}

async function restore(c: Invocation, f: Found, r: Revision): Promise<KubeObject> {
  if (f.kind.kind !== 'Deployment') {
    const data = mapAt(r.object, 'data');
    return patchObject(c, f, 'strategic-merge-patch', { patch: data, manager: 'kubectl-rollout' });
  }
  const annotations: Record<string, string> = {};
  for (const [k, v] of Object.entries(f.object.metadata?.annotations ?? {})) {
    if (KEPT.has(k)) annotations[k] = v;
  }
  for (const [k, v] of Object.entries(r.object.metadata?.annotations ?? {})) {
    if (!KEPT.has(k)) annotations[k] = v;
  }
  const patch = [
    { op: 'replace', path: '/spec/template', value: withoutHash(r.template) },
    { op: 'replace', path: '/metadata/annotations', value: annotations },
  ];
  return patchObject(c, f, 'json-patch', { patch, manager: 'kubectl-rollout' });
}
