import { applyOptions } from '../../../engine/kubectl/apply/applyOptions.ts';
import { infoKey, resultLine } from '../../../engine/kubectl/apply/applyRequests.ts';
import { applyObject } from '../apply/applyObject.ts';
import type { Applied, ApplyOptions } from '../../../engine/kubectl/apply/applyRequests.ts';
import { webhooksAfterWorkloads } from '../client/patience.ts';
import type { Command, Invocation } from '../cli/Command.ts';
import {
  FILE_FLAGS,
  PRINT_FLAGS,
  RECORDING_FLAGS,
} from '../../../engine/kubectl/cli/flagTables.ts';
import { hasReason, KubectlError, oneOrMany } from '../../../engine/kubectl/errors.ts';
import type { Info } from '../../../engine/kubectl/manifest/readObjects.ts';
import type { ObjectPrinter } from '../../../engine/kubectl/print/objectPrinter.ts';
import { objectPrinter } from '../../../engine/kubectl/print/objectPrinter.ts';
import { readFiles } from '../resources/readFiles.ts';
import { namesFiles } from '../../../engine/kubectl/manifest/manifestFiles.ts';
import { LAST_APPLIED } from '../../../engine/api/meta/lastApplied.ts';
import { apiPath } from '../../../engine/api/apiPath.ts';
import { kindNamed } from '../resources/resourceTypes.ts';
import { listObjects } from '../resources/targets.ts';
import { deleteFirst } from './replace.ts';
import { propagationOf } from '../../../engine/kubectl/verbs/deletion.ts';
import { rejectedIn } from '../apply/RejectedObject.ts';

/** `kubectl apply`. Models: kubectl pkg/cmd/apply */
export const APPLY: Command = {
  flags: {
    ...FILE_FLAGS,
    ...PRINT_FLAGS,
    ...RECORDING_FLAGS,
    selector: { type: 'string', short: 'l' },
    'server-side': { type: 'bool' },
    'force-conflicts': { type: 'bool' },
    overwrite: { type: 'bool', initial: 'true' },
    prune: { type: 'bool' },
    'prune-allowlist': { type: 'array' },
    cascade: { type: 'string', bare: 'background', initial: 'background' },
    force: { type: 'bool' },
    all: { type: 'bool' },
    'grace-period': { type: 'int', initial: '-1' },
    wait: { type: 'bool' },
    timeout: { type: 'duration', initial: '0s' },
  },
  run,
};

async function run(c: Invocation): Promise<void> {
  if (c.args.length > 0) {
    throw new KubectlError(
      `Unexpected args: [${c.args.join(' ')}]\nSee 'kubectl apply -h' for help and examples`,
    );
  }
  if (!namesFiles(c)) {
    throw new KubectlError('must specify one of -f and -k');
  }
  if (c.flags.bool('prune') && !c.flags.bool('all') && !c.flags.has('selector')) {
    throw new KubectlError(
      'all resources selected for prune without explicitly passing --all. To prune all resources, pass the --all flag. If you did not mean to prune all resources, specify a label selector',
    );
  }
  const options = applyOptions(c);
  const printer = objectPrinter(c);
  const { infos, unusable } = readFiles(c);
  const errors: Error[] = unusable.map((u) => u.error);
  if (options.dryRun === 'none')
    c.env.transport.skipped?.add(unusable.flatMap(({ doc }) => rejectedIn(doc, c.namespace)));
  if (infos.length === 0 && errors.length === 0) {
    throw new KubectlError('no objects passed to apply');
  }
  const afterApply = c.env.transport.beforeApply?.(infos.length);
  for (const info of c.env.transport.isPatient ? webhooksAfterWorkloads(infos) : infos) {
    try {
      await applyOne(c, info, options, printer);
    } catch (e) {
      if (c.env.signal.aborted) break;
      errors.push(e as Error);
    }
  }
  afterApply?.();
  c.env.signal.throwIfAborted();
  const error = oneOrMany(errors);
  if (error) throw error;
  if (c.flags.bool('prune')) await prune(c, infos, options);
}

const PRUNED = 'cm ep pvc po rc secrets svc jobs cj ing ds deploy rs sts ns pv'.split(' ');

/** Deletes the selected objects that were applied before and are not among `infos`. */
async function prune(c: Invocation, infos: readonly Info[], o: ApplyOptions): Promise<void> {
  const kept = new Set(infos.map(infoKey));
  const namespaces = new Set(infos.map((i) => i.namespace).filter((n) => n !== ''));
  const allowed = c.flags.list('prune-allowlist').map((type) => type.split('/').at(-1)!);
  for (const kind of (allowed.length > 0 ? allowed : PRUNED).map(kindNamed)) {
    for (const namespace of kind.namespaced ? namespaces : ['']) {
      for (const object of await listObjects(c, kind, namespace)) {
        const { name = '', annotations = {} } = object.metadata ?? {};
        const info = { kind, namespace, name, object, source: '', prefix: '' };
        if (kept.has(infoKey(info)) || !(LAST_APPLIED in annotations)) continue;
        const query = { propagationPolicy: propagationOf(c) };
        if (o.dryRun === 'none')
          await c.client.ask({ method: 'DELETE', path: apiPath(kind, namespace, name), query });
        c.env.out(`${resultLine(info, 'pruned', o.dryRun)}\n`);
      }
    }
  }
}

async function applyOne(
  c: Invocation,
  info: Info,
  o: ApplyOptions,
  printer: ObjectPrinter | undefined,
): Promise<void> {
  const warn = (m: string): void => c.env.err(`Warning: ${m}\n`);
  const sleep = (us: number): Promise<void> => c.env.transport.sleep(us, c.env.signal);
  const apply = (): Promise<Applied> => applyObject(c.client, info, o, { warn, sleep });
  const { verb, object } = await apply().catch(async (e: unknown) => {
    if (!c.flags.bool('force') || o.dryRun !== 'none' || !hasReason(e, 'Invalid')) throw e;
    // A manifest that is invalid by itself must not cost the existing object.
    await c.client
      .create(info.kind, info.namespace, info.object, { dryRun: 'All' })
      .catch((refusal: unknown) => {
        if (hasReason(refusal, 'Invalid')) throw refusal;
      });
    await deleteFirst(c, info);
    return { ...(await apply()), verb: 'configured' };
  });
  c.env.out(printer ? printer.print(object) : `${resultLine(info, verb, o.dryRun)}\n`);
}
