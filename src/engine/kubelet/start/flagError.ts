import { separatorOf } from './configFile.ts';
import { KUBELET_SETTINGS } from './kubeletTable.ts';
import { sloppyIP } from '../../go/ip.ts';
import { parseTaint } from '../../api/helpers/taintSpec.ts';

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
