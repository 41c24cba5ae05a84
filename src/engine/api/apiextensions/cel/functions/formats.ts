import {
  dns1035Label,
  dns1123Label,
  dns1123Subdomain,
  labelValue,
  maskTrailingDash,
  qualifiedName,
} from '../../../meta/names.ts';
import { failsFormat } from '../../schema/formats.ts';
import { CelOpaque, CelOptional } from '../CelValue.ts';
import { urlMistake } from './urls.ts';

/** Returns the errors of a string. */
type Check = (text: string) => readonly string[];

type Format = CelOpaque<Check>;

/** Returns a check for a format that schemas also support. */
function known(format: string, mistake: string): Check {
  return (text) => (failsFormat(text, format) ? [mistake] : []);
}

const masked =
  (check: Check): Check =>
  (text) =>
    check(maskTrailingDash(text));

/** Models: apiserver pkg/cel/library format.go ConstantFormats */
const CHECKS: Readonly<Record<string, Check>> = {
  byte: known('byte', 'invalid base64'),
  date: known('date', 'invalid date'),
  datetime: known('date-time', 'invalid datetime'),
  dns1035Label,
  dns1035LabelPrefix: masked(dns1035Label),
  dns1123Label,
  dns1123LabelPrefix: masked(dns1123Label),
  dns1123Subdomain,
  dns1123SubdomainPrefix: masked(dns1123Subdomain),
  labelValue,
  qualifiedName,
  uri: (text) => {
    const mistake = urlMistake(text);
    return mistake === undefined ? [] : [mistake];
  },
  uuid: known('uuid', 'does not match the UUID format'),
};

function formatOf(name: string): Format {
  return new CelOpaque('kubernetes.NamedFormat', name, CHECKS[name]!);
}

const BY_NAME = Object.fromEntries(
  Object.keys(CHECKS).map((name) => [`format.${name}`, () => formatOf(name)]),
);

export const FORMATS = {
  ...BY_NAME,
  'format.named': (name: string) =>
    new CelOptional(Object.hasOwn(CHECKS, name) ? formatOf(name) : undefined),
  validate: ({ value }: Format, text: string) => {
    const mistakes = value(text);
    return new CelOptional(mistakes.length > 0 ? mistakes : undefined);
  },
};
