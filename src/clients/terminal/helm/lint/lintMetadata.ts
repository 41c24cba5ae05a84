import { goQuote } from '../../../../engine/go/goQuote.ts';
import type { Dict } from '../../../../engine/go/template/templateValues.ts';
import { typeName } from '../../../../engine/go/template/templateValues.ts';
import type { Metadata } from '../chart/metadata.ts';
import { METADATA, readMetadata } from '../chart/metadata.ts';
import { isInRange, isVersion } from '../functions/semverCompare.ts';
import { YAML_TO_STRUCT } from '../readYaml.ts';
import { readMap } from '../values.ts';
import type { Finding } from './Finding.ts';
import { findings } from './Finding.ts';

const FILE = 'Chart.yaml';
const VALID = 'The value must be either "v1" or "v2"';
const STRICT_VERSION = /^(?:(?:0|[1-9]\d*)\.){2}(?:0|[1-9]\d*)(?:[-+]|$)/;
const REQUEST_URL = /^[a-z][a-z\d+.-]*:/i;

function maintainerMistake(
  maintainer: NonNullable<Metadata['maintainers']>[number],
): string | false {
  if (!maintainer) return 'a maintainer entry is empty';
  const { name, email, url } = maintainer;
  if (!name) return 'each maintainer requires a name';
  if (email && !/^[^\s@]+@[^\s@.]+(?:\.[^\s@.]+)+$/.test(email))
    return `invalid email '${email}' for maintainer '${name}'`;
  return (
    !!url &&
    !/^[^\s.]+(?:\.|:\/\/)\S+$/.test(url) &&
    `invalid url '${url}' for maintainer '${name}'`
  );
}

function versionMistake(version: string): string | false {
  if (version === '') return 'version is required';
  if (!isVersion(version)) return `version '${version}' is not a valid SemVer`;
  return (
    !isInRange('>0.0.0-0', version) && `version "${version}" is less than or equal to "0.0.0-0"`
  );
}

function rules(metadata: Metadata, raw: Dict): readonly Finding[] {
  const { name, version, apiVersion = '', icon, type, dependencies = [] } = metadata;
  const notText = (key: string): string | false =>
    key in raw &&
    typeof raw[key] !== 'string' &&
    `${key} should be of type string but it's of type ${typeName(raw[key])}`;
  const known = Object.keys(METADATA.fields).map((field) => field.toLowerCase());
  const unknown = Object.keys(raw)
    .sort()
    .find((key) => !known.includes(key.toLowerCase()));
  const source = metadata.sources?.find((url) => !REQUEST_URL.test(url));
  const isOld = apiVersion !== 'v2';
  return [
    ...findings(
      'WARNING',
      FILE,
      unknown &&
        `failed to strictly parse chart metadata file\n\t${YAML_TO_STRUCT}json: unknown field ${goQuote(unknown)}`,
    ),
    ...findings(
      'ERROR',
      FILE,
      name === ''
        ? 'name is required'
        : name.includes('/') && `chart name ${goQuote(name)} is invalid`,
      apiVersion === ''
        ? `apiVersion is required. ${VALID}`
        : isOld && apiVersion !== 'v1' && `apiVersion '${apiVersion}' is not valid. ${VALID}`,
      notText('version'),
      versionMistake(version),
      notText('appVersion'),
      metadata.maintainers?.map(maintainerMistake).find(Boolean),
      source !== undefined && `invalid source URL '${source}'`,
    ),
    ...findings('INFO', FILE, !icon && 'icon is recommended'),
    ...findings(
      'ERROR',
      FILE,
      icon && !REQUEST_URL.test(icon) && `invalid icon URL '${icon}'`,
      type &&
        isOld &&
        `chart type is not valid in apiVersion '${apiVersion}'. It is valid in apiVersion 'v2'`,
      dependencies.length > 0 &&
        isOld &&
        `dependencies are not valid in the Chart file with apiVersion '${apiVersion}'. They are valid in apiVersion 'v2'`,
    ),
    ...findings(
      'WARNING',
      FILE,
      !(STRICT_VERSION.test(version) && isVersion(version)) &&
        `version '${version}' is not a valid SemVerV2`,
    ),
  ];
}

/** Judges the text of Chart.yaml. Models: helm lint/rules chartfile.go */
export function lintMetadata(text: string): readonly Finding[] {
  try {
    return rules(readMetadata(text), readMap(text));
  } catch (error) {
    return findings('ERROR', FILE, `unable to parse YAML\n\t${(error as Error).message}`);
  }
}
