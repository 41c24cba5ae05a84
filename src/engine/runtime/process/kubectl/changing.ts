import { apiPath } from '../../../api/apiPath.ts';
import { applyOptions } from '../../../kubectl/apply/applyOptions.ts';
import { applyRequests, resultLine } from '../../../kubectl/apply/applyRequests.ts';
import { hasReason, KubectlError, usageError } from '../../../kubectl/errors.ts';
import { namesFiles } from '../../../kubectl/manifest/manifestFiles.ts';
import type { Info } from '../../../kubectl/manifest/readObjects.ts';
import { objectPrinter } from '../../../kubectl/print/objectPrinter.ts';
import { printResult } from '../../../kubectl/print/printResult.ts';
import type { Requests } from '../../../kubectl/requests.ts';
import type { Target } from '../../../kubectl/targets.ts';
import type { ChangingVerb } from '../../../kubectl/verbs/ChangingVerb.ts';
import { patchFound } from '../../../kubectl/verbs/ChangingVerb.ts';
import { deleteOne, deletionOf } from '../../../kubectl/verbs/deletion.ts';
import { restartOne } from '../../../kubectl/verbs/restart.ts';
import { NotModelled } from '../../../shell/ToolError.ts';
import type { InClusterCall } from './InClusterCall.ts';
import { failuresOf, objectsOf, readAll } from './reading.ts';

// Each of these verbs goes on after a failure, and returns all of them.

/** Reads the objects of a command line, and then changes each. */
export function changeEach(
  call: InClusterCall,
  verb: Omit<ChangingVerb, 'flags'>,
): readonly Error[] {
  const { resources, change } = verb.plan(call);
  const targets = call.targets(resources);
  const { found, errors } = readAll(call, targets);
  if (found.length + errors.length === 0 && verb.whenNone) throw new KubectlError(verb.whenNone);
  return [...errors, ...failuresOf(found, (f) => call.perform(change(f, targets.single)))];
}

/** Sends each object of `-f`. */
export function sendEach(
  call: InClusterCall,
  send: (call: InClusterCall, info: Info) => Requests,
): readonly Error[] {
  const { verb, args } = call;
  if (args.length > 0) throw usageError(verb, `Unexpected args: [${args.join(' ')}]`);
  if (!namesFiles(call)) throw new KubectlError('must specify one of -f and -k');
  const { infos, unusable } = call.readFiles();
  if (infos.length + unusable.length === 0) throw new KubectlError(`no objects passed to ${verb}`);
  const failures = failuresOf(infos, (info) => call.perform(send(call, info)));
  return [...unusable.map((u) => u.error), ...failures];
}

export function* applyOne(call: InClusterCall, info: Info): Requests {
  const [options, printer] = [applyOptions(call), objectPrinter(call)];
  const warn = (message: string): void => call.env.err(`Warning: ${message}\n`);
  const { verb, object } = yield* applyRequests(info, options, warn);
  call.env.out(printer ? printer.print(object) : `${resultLine(info, verb, options.dryRun)}\n`);
}

export function remove(call: InClusterCall): readonly Error[] {
  const { flags } = call;
  const options = deletionOf(call);
  const { targets, errors } = call.targets();
  const named: Target[] = [];
  const unread = failuresOf(targets, (t) => {
    if (t.name !== '') named.push(t);
    else
      for (const { metadata } of objectsOf(call, t))
        named.push({ ...t, namespace: metadata!.namespace ?? '', name: metadata!.name! });
  });
  const failures = failuresOf(named, (t) => {
    const uid = call.perform(deleteOne(call, t, options));
    const waits = uid !== '' && flags.bool('wait') && options.dryRun === 'none';
    if (waits) call.deleted.push({ path: apiPath(t.kind, t.namespace, t.name), uid });
  });
  if (named.length + errors.length + unread.length === 0) call.env.out('No resources found\n');
  const ignores = flags.bool('ignore-not-found') || flags.bool('all');
  return [...errors, ...unread, ...failures.filter((e) => !(ignores && hasReason(e, 'NotFound')))];
}

export function scale(call: InClusterCall): readonly Error[] {
  const patch = { spec: { replicas: call.flags.int('replicas') } };
  return changeEach(call, {
    whenNone: 'no objects passed to scale',
    plan: () => ({
      resources: call.args,
      *change(f) {
        yield* patchFound(call, f, 'merge-patch', {
          patch,
          manager: 'kubectl',
          subresource: 'scale',
        });
        printResult(call, f.object, 'scaled');
      },
    }),
  });
}

export function restart(call: InClusterCall): readonly Error[] {
  const { args, flags } = call;
  if (args.length === 1 && !args[0]!.includes('/') && !flags.has('selector'))
    throw new NotModelled('rollout restart without a name or selector in a Pod');
  return changeEach(call, {
    plan: () => ({ resources: args, change: (f) => restartOne(call, f, call.now) }),
  });
}
