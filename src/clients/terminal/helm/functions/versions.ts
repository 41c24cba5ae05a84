import type { Functions } from '../../../../engine/go/template/templateValues.ts';
import { Int, takes, typed } from '../../../../engine/go/template/templateValues.ts';
import type { Version } from './semverCompare.ts';
import { compareVersions, parseVersion, semverCompare } from './semverCompare.ts';

const TYPE = '*semver.Version';

function semver(original: string): Version {
  const version = parseVersion(original);
  const [pre, metadata] = [version.pre.join('.'), original.split('+')[1] ?? ''];
  const text = version.numbers.join('.') + (pre && `-${pre}`) + (metadata && `+${metadata}`);
  const constant = (v: unknown) => takes('', () => v);
  const comparing = (f: (order: number) => unknown) =>
    takes(TYPE, (other: Version) => f(compareVersions(version, other)));
  const methods = {
    Major: constant(version.numbers[0]),
    Minor: constant(version.numbers[1]),
    Patch: constant(version.numbers[2]),
    Prerelease: constant(pre),
    Metadata: constant(metadata),
    Original: constant(original),
    String: constant(text),
    Compare: comparing((order) => new Int(order)),
    Equal: comparing((order) => order === 0),
    LessThan: comparing((order) => order < 0),
    GreaterThan: comparing((order) => order > 0),
  };
  const lacks =
    'GreaterThanEqual IncMajor IncMinor IncPatch LessThanEqual SetMetadata SetPrerelease';
  return typed(version, { name: TYPE, kind: 'ptr', methods, lacks, text, json: text });
}

/** Functions for semantic versions. */
export const VERSION_FUNCTIONS: Functions = {
  semver: takes('string', semver),
  semverCompare: takes('string string', semverCompare),
};
