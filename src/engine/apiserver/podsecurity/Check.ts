import type { Container } from '../../api/core/pod/containerFields.ts';
import type { PodSpec } from '../../api/core/pod/fields.ts';
import type { ObjectMeta } from '../../api/meta/ObjectMeta.ts';
import type { Level } from './policyOf.ts';

/** A Pod's violation of a level. */
export interface Violation {
  readonly reason: string;
  readonly detail: string;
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
