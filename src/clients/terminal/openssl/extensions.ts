import type { Placeholder } from '../../../engine/api/certificates/placeholders.ts';
import { NotModelled, ToolError } from '../../../engine/shell/ToolError.ts';
import type { Config, Section } from './Config.ts';

/** The extensions that a placeholder keeps. */
export type Extensions = Pick<Placeholder, 'names' | 'isCA'>;

/** Extensions that are accepted and dropped. */
const DROPPED =
  /^(?:(?:extendedK|k)eyUsage|(?:subject|authority)KeyIdentifier|nsCertType|nsComment)$/;

const ADDRESS = /^(?:(?:25[0-5]|2[0-4]\d|1?\d?\d)(?:\.(?!$)|$)){4}$|^[\da-f]*:[\da-f:]+$/i;

/** Splits `a:b, c:d`, or returns the section that `@name` refers to. */
function pairsOf(value: string, config: Config): Section {
  const list = value.replace(/^critical\s*,\s*/, '');
  if (list.startsWith('@')) return config.section(list.slice(1)) ?? [['', '']];
  return list.split(',').map((item) => {
    const [name = '', rest = ''] = item.split(/:(.*)/s);
    return [name.trim(), rest.trim()];
  });
}

function alternativeName([name, value]: Section[number]): string | undefined {
  const type = name.replace(/\..*/, '');
  const isValid = type === 'IP' ? ADDRESS.test(value) : /^(?:DNS|email|URI)$/.test(type);
  return isValid && value !== '' ? `${type}:${value}` : undefined;
}

/** Reads lines such as `subjectAltName = DNS:a`. `failure` begins the message of an error. */
export function readExtensions(lines: Section, config: Config, failure: string): Extensions {
  let out: Extensions = {};
  for (const [name, value] of lines) {
    const invalid = new ToolError(`${failure}\nerror in extension: name=${name}, value=${value}`);
    const pairs = pairsOf(value, config);
    if (name === 'subjectAltName') {
      const names = pairs.flatMap((pair) => alternativeName(pair) ?? []);
      if (names.length < pairs.length) throw invalid;
      out = { ...out, names };
    } else if (name === 'basicConstraints') {
      if (pairs.some(([key]) => !/^(?:CA|pathlen|critical)$/.test(key))) throw invalid;
      out = {
        ...out,
        isCA: pairs.some(([key, is]) => key === 'CA' && /^(?:true|y|yes)$/i.test(is)),
      };
    } else if (!DROPPED.test(name)) throw new NotModelled(`the extension ${name}`);
  }
  return out;
}

/** Reads the extensions in a section of a file; none without its name. */
export function sectionExtensions(config: Config, name: string | undefined): Extensions {
  const lines = name === undefined ? [] : config.section(name);
  const failure = `Error checking extension section ${name}`;
  if (!lines) throw new ToolError(failure);
  return readExtensions(lines, config, failure);
}
