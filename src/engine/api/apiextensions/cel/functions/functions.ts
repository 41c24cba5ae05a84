import type { CelValue } from '../CelValue.ts';
import { CelOpaque, compare, equals } from '../CelValue.ts';
import { ADDRESSES } from './addresses.ts';
import { AUTHORIZATION } from './authorization.ts';
import { CONVERSIONS } from './conversions.ts';
import { FORMATS } from './formats.ts';
import { formatText } from './formatText.ts';
import { LISTS } from './lists.ts';
import { NUMBERS } from './numbers.ts';
import { OPTIONALS } from './optionals.ts';
import { compareQuantities, QUANTITIES } from './quantities.ts';
import { REGULAR_EXPRESSIONS } from './regularExpressions.ts';
import { STRINGS } from './strings.ts';
import { TIMES } from './times.ts';
import { URLS } from './urls.ts';
import { compareVersions, VERSIONS } from './versions.ts';

/** Gets arguments of the types that an overload names, a method's receiver first. */
type CelFunction = (...args: readonly never[]) => CelValue;

/** Orders quantities and versions, which share the names of their functions. */
function order(x: CelOpaque, y: CelOpaque): bigint {
  return x.type === 'kubernetes.Semver'
    ? compareVersions(x as never, y as never)
    : compareQuantities(x as never, y as never);
}

/** Functions by name. Those that `overloads.ts` declares but are missing here are not modelled. */
export const FUNCTIONS: Readonly<Record<string, CelFunction>> = {
  ...NUMBERS,
  ...CONVERSIONS,
  ...STRINGS,
  ...LISTS,
  ...OPTIONALS,
  ...REGULAR_EXPRESSIONS,
  ...TIMES,
  ...URLS,
  ...ADDRESSES,
  ...QUANTITIES,
  ...VERSIONS,
  ...FORMATS,
  ...AUTHORIZATION,
  '_==_': equals,
  '_!=_': (x: CelValue, y: CelValue) => !equals(x, y),
  '_<_': (x: CelValue, y: CelValue) => compare(x, y) < 0,
  '_<=_': (x: CelValue, y: CelValue) => compare(x, y) <= 0,
  '_>_': (x: CelValue, y: CelValue) => compare(x, y) > 0,
  '_>=_': (x: CelValue, y: CelValue) => compare(x, y) >= 0,
  '!_': (x: boolean) => !x,
  'jsonpatch.escapeKey': (key: string) => key.replaceAll('~', '~0').replaceAll('/', '~1'),
  compareTo: order,
  format: formatText,
  isGreaterThan: (x: CelOpaque, y: CelOpaque) => order(x, y) > 0n,
  isLessThan: (x: CelOpaque, y: CelOpaque) => order(x, y) < 0n,
};
