import type { ToolContext } from '../../../engine/shell/Tool.ts';
import { ToolError } from '../../../engine/shell/ToolError.ts';
import { readLine } from '../../../engine/shell/tools/input.ts';
import type { Config, Section } from './Config.ts';

/** The attributes of a subject: short name, long name, question. */
const ATTRIBUTES = [
  ['C', 'countryName', 'Country Name (2 letter code)'],
  ['ST', 'stateOrProvinceName', 'State or Province Name'],
  ['L', 'localityName', 'Locality Name'],
  ['O', 'organizationName', 'Organization Name'],
  ['OU', 'organizationalUnitName', 'Organizational Unit Name'],
  ['CN', 'commonName', 'Common Name'],
  ['emailAddress', 'emailAddress', 'Email Address'],
] as const;

const RARE = /^(?:DC|UID|SN|GN|serialNumber|street|title|postalCode)$/;
const COMMON_NAME_MAX = 64;

/** Returns the short name of an attribute. A file may number them: `0.organizationName`. */
function shortName(name: string): string | undefined {
  const own = name.replace(/^\d+\./, '');
  return (
    ATTRIBUTES.find(([short, long]) => own === short || own === long)?.[0] ?? RARE.exec(own)?.[0]
  );
}

function subjectOf(c: ToolContext, parts: Section): string {
  const texts = parts.map(([name, value]) => {
    const type = shortName(name);
    if (!type) c.err(`req warning: Skipping unknown subject name attribute "${name}"\n`);
    if (!type || value === '') return '';
    if (type === 'C' ? value.length !== 2 : type === 'CN' && value.length > COMMON_NAME_MAX)
      throw new ToolError(`req: Error adding subject name attribute "/${name}=${value}"`);
    return `/${type}=${value}`;
  });
  return texts.join('');
}

/** Checks the value of `-subj`. */
export function givenSubject(c: ToolContext, text: string): string {
  if (!text.startsWith('/')) {
    const format = '/type0=value0/type1=value1/type2=... where characters may be escaped by \\.';
    throw new ToolError(
      `req: subject name is expected to be in the format ${format} This name is not in that format: '${text}'`,
    );
  }
  const parts = (text.match(/(?:\\.|[^/])+/g) ?? []).map((part) => {
    const [name = '', value] = part.split(/=(.*)/s);
    if (value === undefined)
      throw new ToolError(
        `req: Missing '=' after RDN type string '${name}' in subject name string`,
      );
    return [name, value.replace(/\\(.)/g, '$1')] as const;
  });
  return subjectOf(c, parts);
}

/** Returns the subject from a configuration, or asks for its parts. Is undefined until all are there. */
export function askSubject(
  c: ToolContext,
  config: Config | undefined,
  isBatch: boolean,
): string | undefined {
  const section = config
    ? (config.section(config.value('req', 'distinguished_name') ?? '') ?? [])
    : ATTRIBUTES.map(([name, , question]) => [name, question] as const);
  const questions = section.filter(([name]) => !/_(?:default|min|max|value)$/.test(name));
  if (questions.length === 0) throw new ToolError('Error: No objects specified in config file');
  if (config?.value('req', 'prompt') === 'no') return subjectOf(c, section);
  const usual = (name: string) => section.find(([key]) => key === `${name}_default`)?.[1] ?? '';
  const before = c.state as readonly string[] | undefined;
  const answers = (c.state = before ? [...before, (readLine(c) ?? '').trim()] : []);
  const next = isBatch ? undefined : questions[answers.length];
  if (next) {
    c.err(`${next[1]} [${usual(next[0])}]:`);
    return undefined;
  }
  return subjectOf(
    c,
    questions.map(([name], i) => [name, answers[i] === '.' ? '' : answers[i] || usual(name)]),
  );
}
