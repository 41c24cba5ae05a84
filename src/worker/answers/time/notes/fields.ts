// Finds the settings that notes name.

import { valueAt } from '../../../../engine/api/apiextensions/valueAt.ts';
import { wordsByKey } from '../../../../engine/api/core/pod/descriptionText.ts';
import {
  STAND_IN_ANNOTATION,
  standInKey,
  standInText,
} from '../../../../engine/api/core/pod/standIn.ts';
import { templatePath } from '../../../../engine/api/helpers/podTemplate.ts';
import type { KubeObject } from '../../../../engine/api/meta/ObjectMeta.ts';
import { containerNamed } from '../../../../engine/kubelet/podSpec.ts';
import { imageOf } from '../../../../engine/runtime/images/imageOf.ts';
import { parseKey } from '../../../../protocol/keys.ts';
import type { TimePod } from '../../../../protocol/overTime.ts';
import type { FieldPath, ObjectField } from '../../../../protocol/problems.ts';
import type { NoteField, ProgramTrait, TimeNote } from '../../../../protocol/timeNotes.ts';
import { lastApplied } from '../../rulings/Judged.ts';
import type { Facts, PodContainer, PodRun } from './Rule.ts';

const VALUE_MAX = 40;

/** Names that say too little alone are shown from one of these on. */
const CONTEXTS = new Set(['env', 'httpGet', 'limits', 'requests', 'preStop', 'postStart']);

type Usual = string | number;

function pathOf(dotted: string): FieldPath {
  return dotted.split('.').map((part) => (/^\d+$/.test(part) ? Number(part) : part));
}

function valueText(value: unknown): string {
  if (Array.isArray(value)) return value.map(valueText).join(' ');
  return typeof value === 'string' || typeof value === 'number' || typeof value === 'boolean'
    ? String(value)
    : '';
}

function fieldText(path: string, value: unknown): string {
  const names = path.split('.').filter((part) => !/^\d+$/.test(part));
  const name = names.slice(names.findIndex((part) => CONTEXTS.has(part))).join('.');
  const text = valueText(value).replace(/\s+/g, ' ').trim();
  if (!text) return name;
  return `${name}: ${text.length > VALUE_MAX ? `${text.slice(0, VALUE_MAX - 1)}…` : text}`;
}

/** The API server fills in defaults, so only the applied text tells whether the user wrote one. */
function isWritten(object: KubeObject | undefined, path: string): boolean {
  return valueAt(lastApplied(object), path) !== undefined;
}

/** Returns a field of a workload, a Service, an autoscaler or a budget. `usual` is its default. */
export function objectField(
  { reasons }: Facts,
  key: string,
  path: string,
  usual?: Usual,
): NoteField | undefined {
  const object = reasons.object(key);
  const value = valueAt(object, path) ?? usual;
  if (!object || value === undefined) return undefined;
  const origin = value === usual && !isWritten(object, path) ? 'default' : 'manifest';
  return { text: fieldText(path, value), origin, object: key, path: pathOf(path) };
}

/** Returns the field that a recorded reason names, without its value, which may be a Secret's. */
export function statedField({ object, field: path }: ObjectField): NoteField | undefined {
  const text = path.findLast((step) => typeof step === 'string');
  return text ? { text, origin: 'manifest', object, path } : undefined;
}

/** Returns a field with the value that a Pod has, at its place in the workload's template. */
export function podField(
  { reasons }: Facts,
  pod: TimePod,
  path: string,
  usual?: Usual,
): NoteField | undefined {
  const own = reasons.pod(pod.uid);
  const value = valueAt(own, path) ?? usual;
  if (value === undefined) return undefined;
  const workload = pod.workload === pod.key ? own : reasons.object(pod.workload);
  const whole = [...(templatePath(parseKey(pod.workload).kind) ?? []), path].join('.');
  const isCurrent = JSON.stringify(valueAt(workload, whole) ?? usual) === JSON.stringify(value);
  const origin =
    value === usual && !(isCurrent && isWritten(workload, whole)) ? 'default' : 'manifest';
  return {
    text: fieldText(path, value),
    origin,
    object: pod.workload,
    ...(isCurrent && { path: pathOf(whole) }),
  };
}

/** Returns the field behind the failure of a Pod's container. */
export function failureField(
  facts: Facts,
  pod: TimePod,
  place: ObjectField,
): NoteField | undefined {
  return place.object === pod.key
    ? podField(facts, pod, place.field.join('.'))
    : statedField(place);
}

/** Like `podField`, for a path inside a container. */
export function containerField(
  facts: Facts,
  { pod, container }: PodContainer,
  path: string,
  usual?: Usual,
): NoteField | undefined {
  const list = container.role === 'main' ? 'containers' : 'initContainers';
  const index = facts.reasons
    .pod(pod.uid)
    .spec?.[list]?.findIndex((c) => c.name === container.name);
  return podField(facts, pod, `spec.${list}.${index}.${path}`, usual);
}

/** Returns the field that says what a container runs. */
export function commandField(facts: Facts, of: PodContainer): NoteField | undefined {
  return (
    containerField(facts, of, 'args') ??
    containerField(facts, of, 'command') ??
    containerField(facts, of, 'image')
  );
}

/** Returns a container's part of its Pod's spec. */
export function specOf({ reasons }: Facts, { pod, container }: PodContainer) {
  return containerNamed(reasons.pod(pod.uid), container.name) ?? {};
}

/** Returns the first of these words that the user has said about a run's program. */
export function describedField(
  { reasons }: Facts,
  { pod, container, run }: PodRun,
  ...keys: readonly ProgramTrait[]
): NoteField | undefined {
  const { annotations = {}, description = '' } = reasons.started(pod.uid, run.id) ?? {};
  const annotated = wordsByKey(standInText(annotations, container.name) ?? '');
  const words = new Map([...wordsByKey(description), ...annotated]);
  const key = keys.find((each) => words.has(each));
  if (!key) return undefined;
  const field = { text: words.get(key)!, origin: 'described', trait: key } as const;
  if (!annotated.has(key)) return field;
  const own = standInKey(container.name);
  const template = templatePath(parseKey(pod.workload).kind) ?? [];
  const path = [
    ...template,
    'metadata',
    'annotations',
    own in annotations ? own : STAND_IN_ANNOTATION,
  ];
  return { ...field, object: pod.workload, path };
}

/** Returns whether a stand-in plays the program of a run. */
export function isStandIn(facts: Facts, of: PodRun): boolean {
  const spec = facts.reasons.started(of.pod.uid, of.run.id);
  return spec !== undefined && imageOf(spec.image).base === 'unknown';
}

/** Returns the first of these traits that the user has described, or else the first as an assumption. */
export function basisOf(
  facts: Facts,
  of: PodRun,
  traits: readonly ProgramTrait[],
  isAssumed = false,
): TimeNote['basis'] {
  const trait = describedField(facts, of, ...traits)?.trait;
  if (trait) return { origin: 'described', trait };
  return isAssumed ? { origin: 'assumed', trait: traits[0]! } : undefined;
}

/** Returns on what the length and the exit code of a run rest. */
export function exitBasis(facts: Facts, of: PodRun): TimeNote['basis'] {
  return basisOf(facts, of, ['after', 'exit'], isStandIn(facts, of));
}
