import type { Taint } from '../../api/core/node/fields.ts';
import { labelValue, qualifiedName } from '../../api/meta/names.ts';
import { separatorOf } from './configFile.ts';
import { KUBELET_SETTINGS } from './kubeletTable.ts';
import { sloppyIP } from '../../../go/ip.ts';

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

/** Returns the error of a flag that has a parser of its own. */
export function flagError(name: string, value: string): string | undefined {
  const items = value.split(',').filter(Boolean);
  if (name === 'register-with-taints')
    return items.map(parseTaint).find((taint) => typeof taint === 'string');
  if (name.endsWith('address') && value !== '' && !sloppyIP(value))
    return `"${value}" is not a valid IP address`;
  const setting = KUBELET_SETTINGS.find(({ flag }) => flag === name);
  if (setting?.type !== 'm') return undefined;
  const separator = separatorOf(setting.key);
  if (items.every((pair) => pair.includes(separator))) return undefined;
  return `malformed pair, expect string${separator}${name === 'feature-gates' ? 'bool' : 'string'}`;
}
