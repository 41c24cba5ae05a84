import type { Container } from '../../api/core/pod/containerFields.ts';
import type { PodSpec } from '../../api/core/pod/fields.ts';
import type { ObjectMeta } from '../../api/meta/ObjectMeta.ts';
import type { Level } from './policyOf.ts';

/** A field with a value that a level forbids. */
export interface BadField {
  /** The path in the Pod. */
  readonly path: string;
  /** Is empty if no value can be recommended. */
  readonly allowed: readonly string[];
  /** Undefined if the field is not set. */
  readonly value: unknown;
}

/** A Pod's violation of a level, with the first field that causes it. */
export interface Violation {
  readonly reason: string;
  readonly detail: string;
  readonly field: BadField;
}

/** One requirement of a level. */
export interface Check {
  readonly id: string;
  readonly level: Exclude<Level, 'privileged'>;
  /** The minor version that introduced it. */
  readonly since: number;
  /** The check of the lower level that it overrides. */
  readonly instead?: string;
  run(spec: PodSpec, meta: ObjectMeta, minor: number): Violation | undefined;
}

/** Names in quotes, with commas. */
export function quoted(names: readonly string[]): string {
  return names.map((n) => `"${n}"`).join(', ');
}

/** `container "a"`, `containers "a", "b"`. */
export function named(one: string, names: readonly string[]): string {
  return `${names.length === 1 ? one : `${one}s`} ${quoted(names)}`;
}

/** Returns the distinct values, sorted. */
export function distinct(values: readonly string[]): readonly string[] {
  return [...new Set(values)].toSorted((a, b) => (a < b ? -1 : 1));
}

/** Returns all containers of a Pod, in the order of checks. */
export function containersOf(spec: PodSpec): readonly Container[] {
  return [
    ...(spec.initContainers ?? []),
    ...(spec.containers ?? []),
    ...(spec.ephemeralContainers ?? []),
  ] as readonly Container[];
}

/** Returns the names of the containers that match a predicate. */
export function containerNames(spec: PodSpec, is: (c: Container) => boolean): readonly string[] {
  return containersOf(spec)
    .filter(is)
    .map((c) => c.name ?? '');
}

const CONTAINER_LISTS = ['initContainers', 'containers', 'ephemeralContainers'] as const;

/** Returns a field of a named container, or of the Pod's spec if there is no name. */
export function fieldOf(
  spec: PodSpec,
  container: string | undefined,
  path: string,
  ...allowed: string[]
): BadField {
  const [own] = CONTAINER_LISTS.flatMap((list) =>
    (spec[list] ?? []).flatMap((c, i) =>
      (c.name ?? '') === container ? { parent: c, at: `spec.${list}[${i}]` } : [],
    ),
  );
  const value = path
    .split('.')
    .reduce<unknown>((o, key) => (o as Record<string, unknown>)?.[key], own?.parent ?? spec);
  return { path: `${own?.at ?? 'spec'}.${path}`, allowed, value };
}

/** Returns a field of the Pod's `securityContext` if that is at fault, or else of the first container's. */
export function contextField(
  spec: PodSpec,
  at: { readonly pod: boolean; readonly names: readonly string[] },
  path: string,
  ...allowed: string[]
): BadField {
  return fieldOf(spec, at.pod ? undefined : at.names[0], `securityContext.${path}`, ...allowed);
}

/** Returns the source of a volume as a field. */
export function volumeField(spec: PodSpec, name: string, type: string): BadField {
  const index = (spec.volumes ?? []).findIndex((v) => (v.name ?? '') === name);
  const value = spec.volumes?.[index]?.hostPath?.path ?? name;
  return { path: `spec.volumes[${index}].${type}`, allowed: [], value };
}

/** Lists where a forbidden value is set: the Pod, its containers, or both. */
export function settersOf(pod: boolean, containers: readonly string[]): readonly string[] {
  return [
    ...(pod ? ['pod'] : []),
    ...(containers.length > 0 ? [named('container', containers)] : []),
  ];
}

/** Whether the Pod runs in its own user namespace. Models: relaxPolicyForUserNamespacePod */
export function hasOwnUsers(spec: PodSpec): boolean {
  return spec.hostUsers === false;
}

/** Whether the Pod's OS is Windows. */
export function isWindows(spec: PodSpec): boolean {
  return spec.os?.name === 'windows';
}
