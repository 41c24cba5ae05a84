import { base64ErrorAt, base64Length } from '../../go/base64.ts';
import { isMap } from '../../go/json/jsonValue.ts';
import { parseGoYaml } from '../../go/yaml/parseGoYaml.ts';
import type { FieldError } from '../../api/meta/FieldError.ts';
import { aggregate, invalid, required } from '../../api/meta/FieldError.ts';
import { absolutePath, dirName } from '../../shell/paths.ts';
import { hashHex, hashString } from '../../sim/hash.ts';
import type { ServerStart } from '../../startup/ServerStart.ts';
import type { SecurityConfig } from '../podsecurity/policyOf.ts';
import { defaultPolicy } from '../podsecurity/policyOf.ts';
import type { Encryption } from './ServerSettings.ts';

type Fields = Readonly<Record<string, unknown>>;

/** The sizes of keys in bytes, by provider. */
const KEY_SIZES = new Map([
  ['aescbc', [16, 24, 32]],
  ['aesgcm', [16, 24, 32]],
  ['secretbox', [32]],
]);
const PROVIDERS = [...KEY_SIZES.keys(), 'identity', 'kms'];

const fieldsOf = (value: unknown): Fields => (isMap(value) ? value : {});
const itemsOf = (value: unknown): readonly unknown[] => (Array.isArray(value) ? value : []);
const textOf = (value: unknown): string => (typeof value === 'string' ? value : '');
const textsOf = (value: unknown): readonly string[] => itemsOf(value).map(textOf);

/** Returns the fields of a file of one kind, or why it is none. */
function decoded(text: string, kind: string): Fields | string {
  const file = parseGoYaml(text);
  if ('error' in file) return file.error;
  const fields = fieldsOf(file.value);
  const [given, version] = [textOf(fields['kind']), textOf(fields['apiVersion'])];
  if (given === '' || version === '')
    return `Object '${given ? 'apiVersion' : 'Kind'}' is missing in '${text}'`;
  const isKnown = given === kind && /^(?:.+\.k8s\.io\/)?v1/.test(version);
  return isKnown ? fields : `no kind "${given}" is registered for version "${version}"`;
}

function keySeal(provider: string, key: Fields, at: string, errors: FieldError[]): string {
  const [name, secret, sizes] = [
    textOf(key['name']),
    textOf(key['secret']),
    KEY_SIZES.get(provider)!,
  ];
  const lacks = (field: string) =>
    required(`${at}.${field}`, `${field} is a mandatory field for a key`);
  const wrong = (why: string) => invalid(`${at}.secret`, 'REDACTED', why);
  if (name === '') errors.push(lacks('name'));
  if (secret === '') errors.push(lacks('secret'));
  else if (base64ErrorAt(secret) !== undefined)
    errors.push(wrong('secrets must be base64 encoded'));
  else if (!sizes.includes(base64Length(secret))) {
    const got = `got ${base64Length(secret)}, expected one of [${sizes.join(' ')}]`;
    errors.push(wrong(`secret is not of the expected length, ${got}`));
  }
  return `k8s:enc:${provider}:v1:${name}:${hashHex(hashString(secret)).slice(0, 8)}`;
}

function providerSeals(provider: Fields, at: string, errors: FieldError[]): readonly string[] {
  const name = [...KEY_SIZES.keys()].find((known) => provider[known]);
  if (name === undefined) {
    if (!provider['identity'] && !provider['kms'])
      errors.push(
        required(
          at,
          'provider does not contain any of the expected providers: KMS, AESGCM, AESCBC, Secretbox, Identity',
        ),
      );
    return [''];
  }
  const keys = itemsOf(fieldsOf(provider[name])['keys']);
  if (keys.length === 0)
    errors.push(required(`${at}.${name}.keys`, 'at least one keys is required'));
  return keys.map((key, i) => keySeal(name, fieldsOf(key), `${at}.${name}.keys[${i}]`, errors));
}

/** Reads the file of `--encryption-provider-config`. Reduced: the names of resources are not checked. */
export function readEncryption(start: ServerStart): readonly Encryption[] | undefined {
  const flag = 'encryption-provider-config';
  const path = start.flags.text(flag);
  if (path === '') return undefined;
  const fail = (why: string): never => start.fail(flag, 'file', `error while parsing file: ${why}`);
  const wording =
    'error while parsing file: error while loading file: error reading encryption provider configuration file "@": %';
  const undecoded = (why: string): never =>
    fail(`error decoding encryption provider configuration file "${path}": ${why}`);
  const config = decoded(start.file(flag, wording), 'EncryptionConfiguration');
  if (typeof config === 'string') return undecoded(config);
  const errors: FieldError[] = [];
  const nonEmpty = (value: unknown, at: string): readonly unknown[] => {
    if (itemsOf(value).length === 0) errors.push(required(at, `at least one ${at} is required`));
    return itemsOf(value);
  };
  const entries = nonEmpty(config['resources'], 'resources').map((entry, i) => {
    const at = `resources[${i}]`;
    const resources = textsOf(nonEmpty(fieldsOf(entry)['resources'], `${at}.resources`));
    const providers = nonEmpty(fieldsOf(entry)['providers'], `${at}.providers`).map(fieldsOf);
    for (const [j, provider] of providers.entries())
      for (const name of Object.keys(provider).filter((key) => !PROVIDERS.includes(key)))
        undecoded(`strict decoding error: unknown field "${at}.providers[${j}].${name}"`);
    if (providers.some((provider) => provider['kms']))
      start.container.notModelled('the encryption provider kms; it stores plain text');
    const seals = providers.flatMap((p, j) => providerSeals(p, `${at}.providers[${j}]`, errors));
    return { resources, seals };
  });
  return errors.length > 0 ? fail(aggregate(errors)) : entries;
}

/** Reads PodSecurity's part of `--admission-control-config-file`, and names those of other plugins. */
export function readAdmission(start: ServerStart): SecurityConfig | undefined {
  const flag = 'admission-control-config-file';
  const path = start.flags.text(flag);
  if (path === '') return undefined;
  const fail = (why: string): never =>
    start.fail(flag, 'file', `failed to apply admission: ${why}`);
  const wording =
    'failed to apply admission: failed to read plugin config: unable to read admission control configuration from "@" [%]';
  const file = decoded(start.file(flag, wording), 'AdmissionConfiguration');
  if (typeof file === 'string') return fail(`failed to read plugin config: ${file}`);
  const plugins = itemsOf(file['plugins']).map(fieldsOf);
  const own = plugins.find(({ name }) => name === 'PodSecurity');
  for (const { name } of plugins.filter((plugin) => plugin !== own))
    start.container.notModelled(`the configuration of the admission plugin ${textOf(name)}`);
  if (!own?.['configuration'] && !own?.['path']) return undefined;
  const ownPath = absolutePath(dirName(path), textOf(own['path']));
  const text = own['configuration']
    ? JSON.stringify(own['configuration'])
    : start.container.read(ownPath);
  if (text === undefined) return fail(`open ${ownPath}: no such file or directory`);
  const refuse = (why: string): never =>
    fail(
      `failed to initialize admission plugin "PodSecurity": PodSecurity configuration error: ${why}`,
    );
  const config = decoded(text, 'PodSecurityConfiguration');
  if (typeof config === 'string') return refuse(config);
  const defaults = defaultPolicy(fieldsOf(config['defaults']));
  if (typeof defaults === 'string') return refuse(defaults);
  const { namespaces, usernames, runtimeClasses } = fieldsOf(config['exemptions']);
  return {
    defaults,
    namespaces: textsOf(namespaces),
    usernames: textsOf(usernames),
    runtimeClasses: textsOf(runtimeClasses),
  };
}
