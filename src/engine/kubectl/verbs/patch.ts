import type { Found } from '../targets.ts';
import type { CommandLine } from '../cli/CommandLine.ts';
import type { Requests } from '../requests.ts';
import type { ChangingVerb } from './ChangingVerb.ts';
import { patchFound } from './ChangingVerb.ts';
import { decodeFile } from '../manifest/decodeFile.ts';
import type { KubeObject } from '../../api/meta/ObjectMeta.ts';
import { equalJson } from '../../go/json/jsonValue.ts';
import { FILE_FLAGS, LOCAL_FLAG, PRINT_FLAGS, RECORDING_FLAGS } from '../cli/flagTables.ts';
import { hasReason, KubectlError, quoted } from '../errors.ts';
import { readManifest } from '../manifest/readManifest.ts';
import { printResult } from '../print/printResult.ts';

/** `kubectl patch`. Models: kubectl pkg/cmd/patch */
export const PATCH: ChangingVerb = {
  flags: {
    ...FILE_FLAGS,
    ...LOCAL_FLAG,
    ...PRINT_FLAGS,
    ...RECORDING_FLAGS,
    patch: { type: 'string', short: 'p' },
    'patch-file': { type: 'string' },
    type: { type: 'string', initial: 'strategic' },
    subresource: { type: 'string' },
  },
  whenNone: 'no objects passed to patch',
  plan,
};

const TYPES: Readonly<Record<string, string>> = {
  json: 'json-patch',
  merge: 'merge-patch',
  strategic: 'strategic-merge-patch',
};

function plan(c: CommandLine): ReturnType<ChangingVerb['plan']> {
  const type = TYPES[c.flags.text('type').toLowerCase()];
  const patch = patchOf(c);
  if (type === undefined) {
    throw new KubectlError(
      `--type must be one of [json merge strategic], not ${quoted(c.flags.text('type'))}`,
    );
  }
  const subresource = c.flags.text('subresource');
  const change = function* (f: Found): Requests {
    let patched: KubeObject;
    try {
      patched = yield* patchFound(c, f, type, { patch, manager: 'kubectl-patch', subresource });
    } catch (e) {
      if (!hasReason(e, 'UnsupportedMediaType')) throw e;
      throw new KubectlError(`${type} is not supported by ${f.kind.kind}: ${(e as Error).message}`);
    }
    const same = equalJson(f.object, patched);
    printResult(c, patched, same ? 'patched (no change)' : 'patched');
  };
  return { resources: c.args, change };
}

/** JSON is sent as it is, for the API server to judge; YAML is read here. */
function patchOf(c: CommandLine): unknown {
  const [text, file] = [c.flags.text('patch'), c.flags.text('patch-file')];
  if (text !== '' && file !== '') {
    throw new KubectlError('cannot specify --patch and --patch-file together');
  }
  if (text === '' && file === '') {
    throw new KubectlError(
      'must specify --patch or --patch-file containing the contents of the patch',
    );
  }
  const raw = file === '' ? text : file === '-' ? c.env.stdin : c.env.readFile?.(file);
  if (raw === undefined) {
    throw new KubectlError(`unable to read patch file: open ${file}: no such file or directory`);
  }
  const content = decodeFile(file || '--patch', raw);
  if (content.trimStart().startsWith('{')) {
    try {
      return JSON.parse(content) as unknown;
    } catch {
      return content;
    }
  }
  const [doc] = readManifest(content);
  if (doc?.mistake)
    throw new KubectlError(
      `unable to parse ${quoted(content)}: ${doc.mistake.message.replace(/^error converting YAML to JSON: /, '')}`,
    );
  const value = doc?.value ?? {};
  return typeof value === 'string' ? JSON.stringify(value) : value;
}
