import type { KubeObject } from '../../../../engine/api/meta/ObjectMeta.ts';
import { CHANGE_CAUSE } from '../../../../engine/kubectl/cli/changeCause.ts';
import type { Command, Invocation } from '../../cli/Command.ts';
import {
  FILE_FLAGS,
  PRINT_FLAGS,
  SELECT_FLAGS,
} from '../../../../engine/kubectl/cli/flagTables.ts';
import { KubectlError } from '../../../../engine/kubectl/errors.ts';
import { writePodTemplate } from '../../describe/podTemplate.ts';
import { Writer } from '../../describe/Writer.ts';
import { typeAndName, objectPrinter } from '../../../../engine/kubectl/print/objectPrinter.ts';
import type { Json } from '../../print/read.ts';
import { mapAt } from '../../print/read.ts';
import { tabbed } from '../../../../engine/go/tabWriter.ts';
import type { Revision } from '../../resources/revisions.ts';
import { requireHistory, revisionsOf } from '../../resources/revisions.ts';
import type { Found } from '../../../../engine/kubectl/targets.ts';
import { targetsOf } from '../../resources/targets.ts';
import { forEachObject } from '../changing.ts';
import { requireResource } from './requireResource.ts';

/** `kubectl rollout history`. Models: kubectl pkg/cmd/rollout/rollout_history.go */
export const ROLLOUT_HISTORY: Command = {
  flags: { ...SELECT_FLAGS, ...FILE_FLAGS, ...PRINT_FLAGS, revision: { type: 'int' } },
  run: async (c) => {
    requireResource(c);
    const revision = c.flags.int('revision');
    if (revision < 0) throw new KubectlError(`revision must be a positive integer: ${revision}`);
    const targets = targetsOf(c, c.args, { typeMeansAll: true });
    await forEachObject(c, targets, (f) => showHistory(c, f, revision));
  },
};

async function showHistory(c: Invocation, f: Found, revision: number): Promise<void> {
  requireHistory(f.kind, 'history');
  const revisions = await revisionsOf(c, f.kind, f.object);
  const one = revisions.find((r) => r.number === revision);
  const printer = objectPrinter(c);
  if (revision > 0 && !one && (printer || revisions.length > 0)) {
    throw new KubectlError('unable to find the specified revision');
  }
  const isDeployment = f.kind.kind === 'Deployment';
  if (printer) {
    for (const r of revision > 0 ? [one!] : revisions) {
      c.env.out(printer.print(isDeployment ? r.object : atRevision(f.object, r)));
    }
    return;
  }
  const head = revision > 0 ? `with revision #${revision}` : '';
  const shown = revision > 0 ? one : undefined;
  const text = shown
    ? templateText(isDeployment ? withCause(shown) : shown.template)
    : tableOf(revisions);
  c.env.out(`${typeAndName(f.object)} ${head}\n${text}\n`);
}

/** Returns a DaemonSet or StatefulSet with the template of a revision. */
function atRevision(o: KubeObject, r: Revision): KubeObject {
  const { $patch: _, ...template } = r.template ?? {};
  return { ...o, spec: { ...mapAt(o, 'spec'), template } } as KubeObject;
}

function withCause({ template, cause }: Revision): Json | undefined {
  if (cause === '') return template;
  const annotations = { ...mapAt(template, 'metadata.annotations'), [CHANGE_CAUSE]: cause };
  return { ...template, metadata: { ...mapAt(template, 'metadata'), annotations } };
}

function tableOf(revisions: readonly Revision[]): string {
  if (revisions.length === 0) return 'No rollout history found.';
  const lines = revisions.map((r) => `${r.number}\t${r.cause === '' ? '<none>' : r.cause}\n`);
  return tabbed(`REVISION\tCHANGE-CAUSE\n${lines.join('')}`, { minWidth: 0, padding: 2 });
}

/** Formats a template for use outside of descriptions, with its tabs not laid out. */
export function templateText(template: Json | undefined): string {
  const w = new Writer();
  writePodTemplate(w, template);
  return w.plain();
}
