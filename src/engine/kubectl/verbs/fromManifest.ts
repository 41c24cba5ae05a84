import { annotated } from '../apply/lastApplied.ts';
import type { CommandLine } from '../cli/CommandLine.ts';
import { dryRunOf, validateOf, writeQueryOf } from '../cli/dryRun.ts';
import { withSource } from '../errors.ts';
import type { Info } from '../manifest/readObjects.ts';
import { printResult } from '../print/printResult.ts';
import type { Requests } from '../requests.ts';
import { createObject, getObject, updateObject } from '../requests.ts';

/** Creates an object of a manifest, as `kubectl create -f` does. */
export function* createOne(c: CommandLine, info: Info): Requests {
  const body = c.flags.bool('save-config') ? annotated(info.object) : info.object;
  if (dryRunOf(c.flags) === 'client') {
    printResult(c, body, 'created');
    return;
  }
  const manager = writeQueryOf(c.flags, 'kubectl-create');
  const query = { ...manager, fieldValidation: validateOf(c.flags) };
  try {
    printResult(c, yield* createObject(info.kind, info.namespace, body, query), 'created');
  } catch (e) {
    throw withSource('creating', info.source, e);
  }
}

export function replaceQuery(c: CommandLine): Readonly<Record<string, string>> {
  return { ...writeQueryOf(c.flags, 'kubectl-replace'), fieldValidation: validateOf(c.flags) };
}

/** Replaces an object with that of a manifest. */
export function* replaceOne(c: CommandLine, info: Info): Requests {
  if (dryRunOf(c.flags) === 'client') {
    printResult(c, info.object, 'replaced');
    return;
  }
  try {
    const { resourceVersion } = info.object.metadata ?? {};
    const live = resourceVersion ?? (yield* getObject(info.kind, info)).metadata?.resourceVersion;
    const metadata = { ...info.object.metadata, resourceVersion: live };
    const body = { ...info.object, metadata };
    const made = yield* updateObject(info.kind, info, body, replaceQuery(c));
    printResult(c, made, 'replaced');
  } catch (e) {
    throw withSource('replacing', info.source, e);
  }
}
