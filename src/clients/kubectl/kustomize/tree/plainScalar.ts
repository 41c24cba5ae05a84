import { yamlTimestamp } from '../../../../engine/go/yaml/yamlTimestamp.ts';

/** The YAML type of a scalar. */
export type Tag = 'str' | 'int' | 'float' | 'bool' | 'null' | 'timestamp';

const INTEGER = /^([-+]?)(0[xX][\da-fA-F]+|0[oO]?[0-7]+|0[bB][01]+|0|[1-9]\d*)$/;
const FLOAT = /^[-+]?(?:\.\d+|\d+(?:\.\d*)?)(?:[eE][-+]?\d+)?$/;

function integer(digits: string): number | bigint | undefined {
  const [, sign, size] = INTEGER.exec(digits) ?? [];
  if (size === undefined || size.length > 70) return undefined;
  const value = BigInt(size.replace(/^0(?=\d)/, '0o')) * (sign === '-' ? -1n : 1n);
  if (value < -(2n ** 63n) || value >= 2n ** 64n) return undefined;
  return Number.isSafeInteger(Number(value)) ? Number(value) : value;
}

/**
 * Returns the type and value of unquoted text. Unlike in kubectl's manifests, `yes` is a string and
 * a date is a timestamp. Models: go.yaml.in/yaml/v3 resolve.go
 */
export function plainScalar(text: string): readonly [Tag, unknown] {
  if (/^(?:|~|null|Null|NULL)$/.test(text)) return ['null', null];
  if (/^(?:true|True|TRUE|false|False|FALSE)$/.test(text)) return ['bool', /^t/i.test(text)];
  if (!/^[-+.\d]/.test(text)) return ['str', text];
  const time = yamlTimestamp(text);
  if (time !== undefined) return ['timestamp', time];
  const digits = text.replaceAll('_', '');
  const whole = integer(digits);
  if (whole !== undefined) return ['int', whole];
  const isFloat = FLOAT.test(digits) && Number.isFinite(Number(digits));
  return isFloat ? ['float', Number(digits)] : ['str', text];
}
