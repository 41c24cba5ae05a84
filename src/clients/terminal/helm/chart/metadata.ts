import { goQuote } from '../../../../engine/go/goQuote.ts';
import { isVersion } from '../functions/semverCompare.ts';
import type { Struct } from '../readYaml.ts';
import { readStruct } from '../readYaml.ts';

/** An entry of `dependencies`. */
export interface Dependency {
  readonly name?: string;
  readonly version?: string;
  readonly repository?: string;
  readonly condition?: string;
  readonly tags?: readonly string[];
  readonly enabled?: boolean;
  readonly 'import-values'?: readonly unknown[];
  readonly alias?: string;
}

/** The content of Chart.yaml. */
export interface Metadata {
  readonly apiVersion?: string;
  readonly name: string;
  readonly version: string;
  readonly appVersion?: string;
  readonly kubeVersion?: string;
  readonly type?: string;
  readonly icon?: string;
  readonly deprecated?: boolean;
  readonly annotations?: Readonly<Record<string, string>>;
  readonly sources?: readonly string[];
  readonly maintainers?: readonly (Readonly<
    Partial<Record<'name' | 'email' | 'url', string>>
  > | null)[];
  readonly dependencies?: readonly Dependency[] | undefined;
}

const texts = (names: string) =>
  Object.fromEntries(names.split(' ').map((name) => [name, 'string'] as const));

/** The fields of Chart.yaml. */
export const METADATA: Struct = {
  name: 'v2.Metadata',
  fields: {
    ...texts(
      'name home version description icon apiVersion condition tags appVersion kubeVersion type',
    ),
    sources: ['string'],
    keywords: ['string'],
    maintainers: [{ name: 'v2.Maintainer', fields: texts('name email url') }],
    deprecated: 'bool',
    annotations: 'map[string]string',
    dependencies: [
      {
        name: 'v2.Dependency',
        fields: {
          ...texts('name version repository condition alias'),
          tags: ['string'],
          enabled: 'bool',
          'import-values': ['interface {}'],
        },
      },
    ],
  },
};

/** Reads Chart.yaml without judging it. */
export function readMetadata(text: string): Metadata {
  return { name: '', version: '', ...readStruct(text, METADATA) };
}

function dependencyMistake(all: readonly (Dependency | null)[]): string | undefined {
  const seen = new Set<string>();
  for (const dependency of all) {
    if (!dependency) return 'dependencies must not contain empty or null nodes';
    const { name = '', alias = '' } = dependency;
    if (/[^\w-]/.test(alias))
      return `dependency ${goQuote(name)} has disallowed characters in the alias`;
    if (seen.has(alias || name))
      return `more than one dependency with name or alias ${goQuote(alias || name)}`;
    seen.add(alias || name);
  }
  return undefined;
}

function mistakeOf({
  name,
  version,
  type = '',
  maintainers,
  dependencies,
}: Metadata): string | undefined {
  if (name === '') return 'chart.metadata.name is required';
  if (name === '.' || name === '..') return `chart.metadata.name ${goQuote(name)} is not allowed`;
  if (name.includes('/')) return `chart.metadata.name ${goQuote(name)} is invalid`;
  if (version === '') return 'chart.metadata.version is required';
  if (!isVersion(version)) return `chart.metadata.version ${goQuote(version)} is invalid`;
  if (!/^(?:|application|library)$/.test(type))
    return 'chart.metadata.type must be application or library';
  if (maintainers?.includes(null)) return 'maintainers must not contain empty or null nodes';
  return dependencyMistake(dependencies ?? []);
}

/** Returns metadata with its texts on one line. Throws when it is invalid. Models: helm Metadata.Validate */
export function checkedMetadata(given: Metadata): Metadata {
  const onOneLine = (v: unknown): unknown =>
    typeof v === 'string'
      ? v.replace(/\s/g, ' ').replace(/\p{C}/gu, '')
      : Array.isArray(v)
        ? v.map(onOneLine)
        : v;
  const cleaned = Object.entries(given).map(([key, v]) => [
    key,
    key === 'version' ? v : onOneLine(v),
  ]);
  const metadata = {
    ...(Object.fromEntries(cleaned) as Metadata),
    apiVersion: given.apiVersion || 'v1',
  };
  const mistake = mistakeOf(metadata);
  if (mistake) throw new Error(`validation: ${mistake}`);
  return metadata;
}

/** Returns metadata as Helm writes it: without empty fields. */
export function writtenMetadata(metadata: Metadata): object {
  const filled = (v: object): object =>
    Object.fromEntries(
      Object.entries(v).filter(
        ([, x]) => x && (typeof x !== 'object' || Object.keys(x as object).length > 0),
      ),
    );
  return filled({
    ...metadata,
    maintainers: metadata.maintainers?.map((m) => filled(m ?? {})),
    dependencies: metadata.dependencies?.map((d) => ({ name: '', repository: '', ...filled(d) })),
  });
}
