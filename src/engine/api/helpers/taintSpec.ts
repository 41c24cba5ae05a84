import type { Taint } from '../core/node/fields.ts';
import { labelValue, qualifiedName } from '../meta/names.ts';

/** The taint of a cordoned node. */
export const CORDON_TAINT = {
  key: 'node.kubernetes.io/unschedulable',
  effect: 'NoSchedule',
} as const;

/** Parses `key=value:Effect`. Returns the error of an invalid one. Models: pkg/util/taints ParseTaints */
export function parseTaint(spec: string): Taint | string {
  const [, key, value, effect = ''] = /^([^=:]*)(?:=([^=:]*))?:([^:]*)$/.exec(spec) ?? [];
  if (key === undefined) return `invalid taint spec: ${spec}`;
  if (!/^(?:(?:Prefer)?NoSchedule|NoExecute)$/.test(effect))
    return `invalid taint effect: ${effect}, unsupported taint effect`;
  const mistakes = [...labelValue(value ?? ''), ...qualifiedName(key)];
  if (mistakes.length > 0) return `invalid taint spec: ${spec}, ${mistakes.join('; ')}`;
  return { key, ...(value && { value }), effect } as Taint;
}

/** Returns a taint as `kubectl taint` takes it: `gpu=true:NoSchedule`. */
export function taintSpec({ key, value, effect }: Taint): string {
  return `${key}${value ? `=${value}` : ''}:${effect}`;
}

/** Taints that the node controller keeps as long as their reason lasts. */
const CONDITIONS = 'node.kubernetes.io/';

/** Whether a taint reflects a node condition, which a toleration would not fix. */
export function isCondition(t: Taint): boolean {
  return t.key?.startsWith(CONDITIONS) === true;
}
