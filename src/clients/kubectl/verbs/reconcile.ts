import type { KubeObject } from '../../../engine/api/meta/ObjectMeta.ts';
import { checkCount } from '../../../engine/shell/limits.ts';
import type { Command, Invocation } from '../cli/Command.ts';
import { FILE_FLAGS, PRINT_FLAGS, WRITE_FLAGS } from '../../../engine/kubectl/cli/flagTables.ts';
import { dryRunOf } from '../../../engine/kubectl/cli/dryRun.ts';
import { hasReason, KubectlError, oneOrMany } from '../../../engine/kubectl/errors.ts';
import type { Info } from '../../../engine/kubectl/manifest/readObjects.ts';
import type { Json } from '../print/read.ts';
import { listAt, textAt, textsAt } from '../print/read.ts';
import { readFiles } from '../resources/readFiles.ts';
import { namesFiles } from '../../../engine/kubectl/manifest/manifestFiles.ts';
import { kindNamed } from '../resources/resourceTypes.ts';
import { printResult } from '../../../engine/kubectl/print/printResult.ts';

const GROUP = 'rbac.authorization.k8s.io';
const RULE_FIELDS = {
  Verbs: 'verbs',
  APIGroups: 'apiGroups',
  Resources: 'resources',
  ResourceNames: 'resourceNames',
  NonResourceURLs: 'nonResourceURLs',
};

/** Splits a rule into rules with one value in each field. */
function breakDown(rule: Json): readonly Json[] {
  return ['apiGroups', 'resources', 'nonResourceURLs', 'verbs', 'resourceNames'].reduce<
    readonly Json[]
  >(
    (parts, field) => {
      const values = textsAt(rule, field);
      checkCount(parts.length * values.length);
      return values.length === 0
        ? parts
        : parts.flatMap((part) => values.map((value) => ({ ...part, [field]: [value] })));
    },
    [{}],
  );
}

function covers(owner: Json, part: Json): boolean {
  return Object.values(RULE_FIELDS).every((field) => {
    const [own, [wanted]] = [textsAt(owner, field), textsAt(part, field)];
    if (field === 'resourceNames') return own.length === 0 || own.includes(wanted!);
    return wanted === undefined || own.includes('*') || own.includes(wanted);
  });
}

const ruleText = (rule: Json): string =>
  `{${Object.entries(RULE_FIELDS)
    .map(([name, field]) => `${name}:[${textsAt(rule, field).join(' ')}]`)
    .join(' ')}}`;

function subjectText(subject: Json): string {
  const [kind, name, namespace] = ['kind', 'name', 'namespace'].map((field) =>
    textAt(subject, field),
  );
  return `{Kind:${kind} APIGroup:${kind === 'ServiceAccount' ? '' : GROUP} Name:${name} Namespace:${namespace}}`;
}

/** `lacking` returns the items that the first list does not cover. */
const RULES = {
  field: 'rules',
  flag: 'remove-extra-permissions',
  text: ruleText,
  lacking: (own: readonly Json[], wanted: readonly Json[]) =>
    wanted.flatMap(breakDown).filter((part) => !own.some((rule) => covers(rule, part))),
};
const SUBJECTS: typeof RULES = {
  field: 'subjects',
  flag: 'remove-extra-subjects',
  text: subjectText,
  lacking: (own, wanted) =>
    wanted.filter((subject) => !own.map(subjectText).includes(subjectText(subject))),
};

function ignoring(...reasons: readonly string[]) {
  return (error: unknown): undefined => {
    if (!reasons.some((reason) => hasReason(error, reason))) throw error;
  };
}

function withMetadata(live: KubeObject, wanted: KubeObject): KubeObject {
  const merged = (field: 'labels' | 'annotations') =>
    wanted.metadata?.[field] && {
      [field]: { ...live.metadata?.[field], ...wanted.metadata[field], ...live.metadata?.[field] },
    };
  return { ...live, metadata: { ...live.metadata, ...merged('labels'), ...merged('annotations') } };
}

async function store(
  { client }: Invocation,
  info: Info,
  operation: string,
  object: KubeObject,
): Promise<KubeObject> {
  const { kind, namespace } = info;
  if (operation === 'update') return client.update(kind, info, object, {});
  if (operation === 'recreate') await client.delete(kind, info, {}, {});
  if (kind.namespaced)
    await client
      .create(kindNamed('namespaces'), '', { metadata: { name: namespace } }, {})
      .catch(ignoring('AlreadyExists', 'Forbidden'));
  return client.create(kind, namespace, object, {});
}

async function reconcile(c: Invocation, info: Info): Promise<void> {
  const { field, flag, text, lacking } = info.kind.kind.endsWith('Role') ? RULES : SUBJECTS;
  const live = await c.client.get(info.kind, info.namespace, info.name).catch(ignoring('NotFound'));
  const keeps =
    live &&
    ['roleRef.kind', 'roleRef.name'].every(
      (path) => textAt(live, path) === textAt(info.object, path),
    );
  const [own, wanted] = [listAt(live, field), listAt(info.object, field)];
  const missing = keeps ? lacking(own, wanted) : wanted;
  const extra = keeps && c.flags.bool(flag) ? lacking(wanted, own) : [];
  const items = missing.length + extra.length > 0 && {
    [field]: c.flags.bool(flag) ? wanted : [...own, ...missing],
  };
  const next = keeps ? { ...withMetadata(live, info.object), ...items } : info.object;
  if (JSON.stringify(next) === JSON.stringify(live))
    return printResult(c, info.object, 'reconciled');
  const operation = keeps ? 'update' : live ? 'recreate' : 'create';
  const isProtected =
    live?.metadata?.annotations?.['rbac.authorization.kubernetes.io/autoupdate'] === 'false';
  printResult(
    c,
    isProtected || dryRunOf(c.flags) !== 'none' ? next : await store(c, info, operation, next),
    'reconciled',
  );
  c.env.err(
    `\treconciliation required ${operation}${isProtected ? ', but object opted out (rbac.authorization.kubernetes.io/autoupdate: false)' : ''}\n`,
  );
  for (const [title, list] of [
    [`missing ${field} added`, missing],
    [`extra ${field} removed`, extra],
  ] as const) {
    if (list.length > 0)
      c.env.err(`\t${title}:\n${list.map((item) => `\t\t${text(item)}\n`).join('')}`);
  }
}

/** `kubectl auth reconcile`. Models: component-helpers auth/rbac/reconciliation */
export const RECONCILE: Command = {
  flags: {
    ...FILE_FLAGS,
    ...PRINT_FLAGS,
    'dry-run': WRITE_FLAGS['dry-run']!,
    [RULES.flag]: { type: 'bool' },
    [SUBJECTS.flag]: { type: 'bool' },
  },
  async run(c) {
    if (!namesFiles(c)) throw new KubectlError('must specify one of -f and -k');
    const { infos, unusable } = readFiles(c);
    if (infos.some(({ object }) => 'aggregationRule' in object))
      throw new KubectlError('not modelled: reconciling an aggregationRule');
    for (const info of infos) if (info.kind.group === GROUP) await reconcile(c, info);
    const error = oneOrMany(unusable.map((u) => u.error));
    if (error) throw error;
  },
};
