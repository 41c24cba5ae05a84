import { kindName } from '../../api/kindNames.ts';
import type { CommandLine } from '../cli/CommandLine.ts';
import type { DryRun } from '../cli/dryRun.ts';
import { dryRunOf, dryRunSuffix } from '../cli/dryRun.ts';
import type { FlagTable } from '../cli/flags.ts';
import { FILE_FLAGS, SELECT_FLAGS } from '../cli/flagTables.ts';
import { KubectlError, quoted, withSource } from '../errors.ts';
import type { Requests } from '../requests.ts';
import { deleteObject } from '../requests.ts';
import type { Target } from '../targets.ts';

/** The flags of `kubectl delete` that choose objects and say how to delete them. */
export const DELETE_FLAGS: FlagTable = {
  ...SELECT_FLAGS,
  ...FILE_FLAGS,
  cascade: { type: 'string', bare: 'background', initial: 'background' },
  'dry-run': { type: 'string', bare: 'unchanged', initial: 'none' },
  force: { type: 'bool' },
  'grace-period': { type: 'int', initial: '-1' },
  'ignore-not-found': { type: 'bool' },
  now: { type: 'bool' },
  output: { type: 'string', short: 'o' },
  wait: { type: 'bool', initial: 'true' },
};

interface Deletion {
  readonly grace: number;
  readonly policy: string;
  readonly dryRun: DryRun;
  readonly output: string;
}

const POLICIES: Readonly<Record<string, string>> = {
  background: 'Background',
  true: 'Background',
  foreground: 'Foreground',
  orphan: 'Orphan',
  false: 'Orphan',
};

const IMMEDIATE =
  'Immediate deletion does not wait for confirmation that the running resource has been terminated. The resource may continue to run on the cluster indefinitely.';

/** Returns the options that the flags of `kubectl delete` give. */
export function deletionOf(c: CommandLine): Deletion {
  const { flags } = c;
  let grace = flags.int('grace-period');
  const force = flags.bool('force');
  if (flags.bool('all') && flags.has('field-selector')) {
    throw new KubectlError('cannot set --all and --field-selector at the same time');
  }
  const output = flags.text('output');
  if (output !== '' && output !== 'name') {
    throw new KubectlError(`unexpected -o output mode: ${output}. We only support '-o name'`);
  }
  if (flags.bool('now')) {
    if (grace !== -1) {
      throw new KubectlError('--now and --grace-period cannot be specified together');
    }
    grace = 1;
  }
  if (grace === 0 && !force) grace = 1;
  if (grace < 0 && force) grace = 0;
  if (grace > 0 && force) {
    throw new KubectlError(
      '--force and --grace-period greater than 0 cannot be specified together',
    );
  }
  if (grace === 0) c.env.err(`Warning: ${IMMEDIATE}\n`);
  return { grace, policy: propagationOf(c), dryRun: dryRunOf(flags), output };
}

/** Returns the propagation policy of `--cascade`. */
export function propagationOf({ flags }: CommandLine): string {
  const policy = POLICIES[flags.text('cascade')];
  if (policy === undefined) {
    throw new KubectlError(
      `invalid cascade value (${flags.text('cascade')}). Must be "background", "foreground", or "orphan"`,
    );
  }
  return policy;
}

/** Deletes one object and returns its uid. */
export function* deleteOne(c: CommandLine, t: Target, o: Deletion): Requests<string> {
  let uid = '';
  if (o.dryRun !== 'client') {
    const body = {
      kind: 'DeleteOptions',
      apiVersion: 'v1',
      ...(o.grace < 0 ? {} : { gracePeriodSeconds: o.grace }),
      propagationPolicy: o.policy,
    };
    const query: Record<string, string> = o.dryRun === 'server' ? { dryRun: 'All' } : {};
    try {
      const answer = yield* deleteObject(t.kind, t, body, query);
      uid = uidOf(answer);
    } catch (e) {
      throw withSource('deleting', t.info?.source ?? '', e);
    }
  }
  c.env.out(line(t, o));
  return uid;
}

function uidOf(answer: unknown): string {
  const a = answer as { metadata?: { uid?: string }; details?: { uid?: string } };
  return a.details?.uid ?? a.metadata?.uid ?? '';
}

function line(t: Target, o: Deletion): string {
  const kind = kindName(t.kind);
  if (o.output === 'name') return `${kind}/${t.name}\n`;
  const what = o.grace === 0 ? 'force deleted' : 'deleted';
  const from = t.kind.namespaced ? ` from ${t.namespace} namespace` : '';
  return `${kind} ${quoted(t.name)} ${what}${from}${dryRunSuffix(o.dryRun)}\n`;
}
