import type { Kind } from '../api/Kind.ts';
import { kindOfObject } from '../api/kinds.ts';
import type { KubeObject } from '../api/meta/ObjectMeta.ts';
import type { CommandLine } from './cli/CommandLine.ts';
import { hasReason, KubectlError } from './errors.ts';
import { namesFiles } from './manifest/manifestFiles.ts';
import type { Info, ManifestObjects, Unusable } from './manifest/readObjects.ts';
import type { Requests } from './requests.ts';
import { getObject } from './requests.ts';
import { kindsOf, requireKind } from './typeNames.ts';

/** A command's target: one object, or all of a kind that a selector matches. */
export interface Target {
  readonly kind: Kind;
  /** '' means all namespaces, or a kind without any. */
  readonly namespace: string;
  /** '' means the whole collection. */
  readonly name: string;
  /** The object as a manifest has it. */
  readonly info?: Info;
}

/** How arguments may name objects. */
export interface TargetRules {
  /** A type without a name or selector means all of them. */
  readonly typeMeansAll?: boolean;
  /** No argument at all is fine. */
  readonly mayBeEmpty?: boolean;
  /** The verb's `--selector` means something else. */
  readonly noSelectors?: boolean;
}

/** All targets of a command line, and the errors from resolving them. */
export interface Targets {
  readonly targets: readonly Target[];
  readonly errors: readonly Error[];
  /** Exactly one object was named. */
  readonly single: boolean;
}

/** What the names and files of a command line can refer to. */
interface Known {
  readonly kinds: readonly Kind[];
  readFiles(selector: string): ManifestObjects;
}

const NO_NAME = 'resource(s) were provided, but no name was specified';

/**
 * Resolves the arguments `TYPE NAME…`, `TYPE/NAME…`, `TYPE,TYPE` or the manifests of `-f`.
 * Models: k8s.io/cli-runtime pkg/resource Builder
 */
export function resolveTargets(
  c: CommandLine,
  args: readonly string[],
  rules: TargetRules,
  known: Known,
): Targets {
  const everywhere = c.flags.bool('all-namespaces');
  const selector = rules.noSelectors === true ? '' : c.flags.text('selector');
  if (namesFiles(c)) return fromFiles(known, args, selector);
  if (c.flags.bool('local'))
    throw new KubectlError('you must specify resources by --filename when --local is set.');
  const fieldSelector = c.flags.text('field-selector');
  const all = c.flags.bool('all');
  if (all && selector !== '') {
    throw new KubectlError("setting 'all' parameter but found a non empty selector. ");
  }
  const named = parseNames(known.kinds, args);
  const chosen = all || selector !== '' || fieldSelector !== '' || rules.typeMeansAll === true;
  if (named.pairs.length > 0) {
    if (selector !== '' || fieldSelector !== '') {
      throw new KubectlError('name cannot be provided when a selector is specified');
    }
    if (everywhere) {
      throw new KubectlError('a resource cannot be retrieved by name across all namespaces');
    }
    return fromPairs(c, named.pairs);
  }
  if (named.kinds.length === 0) {
    if (rules.mayBeEmpty === true) return { targets: [], errors: [], single: false };
    throw new KubectlError(
      selector === '' ? MISSING : 'at least one resource must be specified to use a selector',
    );
  }
  if (!chosen) throw new KubectlError(NO_NAME);
  const namespace = everywhere ? '' : c.namespace;
  const targets = named.kinds.map((kind) => ({
    kind,
    namespace: kind.namespaced ? namespace : '',
    name: '',
  }));
  return { targets, errors: [], single: false };
}

const MISSING = `You must provide one or more resources by argument or filename.
Example resource specifications include:
   '-f rsrc.yaml'
   '--filename=rsrc.json'
   '<resource> <name>'
   '<resource>'`;

interface Named {
  readonly kinds: readonly Kind[];
  readonly pairs: readonly { readonly kind: Kind; readonly name: string }[];
}

function parseNames(known: readonly Kind[], args: readonly string[]): Named {
  if (args.length === 0) return { kinds: [], pairs: [] };
  if (args.some((a) => a.includes('/'))) return { kinds: [], pairs: slashed(known, args) };
  const kinds = kindsOf(known, args[0]!);
  const names = args.slice(1);
  const pairs = names.flatMap((name) => kinds.map((kind) => ({ kind, name })));
  return { kinds, pairs };
}

function slashed(known: readonly Kind[], args: readonly string[]): Named['pairs'] {
  if (args.some((a) => !a.includes('/'))) {
    throw new KubectlError(
      "there is no need to specify a resource type as a separate argument when passing arguments in resource/name form (e.g. 'kubectl get resource/<resource_name>' instead of 'kubectl get resource resource/<resource_name>'",
    );
  }
  return args.map((a) => {
    const parts = a.split('/');
    if (parts.length > 2) {
      throw new KubectlError('arguments in resource/name form may not have more than one slash');
    }
    if (parts.length < 2 || parts[0] === '' || parts[1] === '') {
      throw new KubectlError(
        'arguments in resource/name form must have a single resource and name',
      );
    }
    return { kind: requireKind(known, parts[0]!), name: parts[1]! };
  });
}

function fromPairs(c: CommandLine, pairs: Named['pairs']): Targets {
  const targets = pairs.map(({ kind, name }) => ({
    kind,
    name,
    namespace: kind.namespaced ? c.namespace : '',
  }));
  return { targets, errors: [], single: targets.length === 1 };
}

function fromFiles(known: Known, args: readonly string[], selector: string): Targets {
  if (args.length > 0) {
    throw new KubectlError(
      'when paths, URLs, or stdin is provided as input, you may not specify resource arguments as well',
    );
  }
  const { infos, unusable } = known.readFiles(selector);
  const targets = infos.map((info) => ({
    kind: info.kind,
    namespace: info.namespace,
    name: info.name,
    info,
  }));
  const errors = unusable.map((u: Unusable) => u.error);
  return { targets, errors, single: targets.length === 1 };
}

/** An object as it was read, with its kind. */
export interface Found {
  readonly kind: Kind;
  readonly object: KubeObject;
}

/** Returns a read's query parameters from the command line's selectors. */
export function selectorQuery(c: CommandLine): Readonly<Record<string, string>> {
  const labels = c.flags.text('selector');
  const fields = c.flags.text('field-selector');
  return {
    ...(labels === '' ? {} : { labelSelector: labels }),
    ...(fields === '' ? {} : { fieldSelector: fields }),
  };
}

interface ListPage {
  readonly metadata?: unknown;
  readonly apiVersion?: string;
  readonly items?: readonly KubeObject[] | null;
}

/** Returns the objects of a list, each with its type. */
export function typedItems({ apiVersion = '', items }: ListPage, { kind }: Kind): KubeObject[] {
  return (items ?? []).map((o) => (o.kind === undefined ? { apiVersion, kind, ...o } : o));
}

/** Rethrows a failed read, or the absence of its namespace. Models: cli-runtime pkg/resource Info.Get */
export function* blameNamespace(t: Target, error: unknown): Requests<never> {
  if (!hasReason(error, 'NotFound') || t.namespace === '' || t.namespace === 'default') throw error;
  try {
    yield* getObject(kindOfObject('v1', 'Namespace')!, { namespace: '', name: t.namespace });
  } catch (other) {
    if (hasReason(other, 'NotFound')) throw other;
  }
  throw error;
}
