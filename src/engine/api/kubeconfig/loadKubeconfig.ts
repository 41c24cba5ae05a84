import { base64Decode, base64ErrorAt } from '../../go/base64.ts';
import { isMap } from '../../go/json/jsonValue.ts';
import type { YamlFile } from '../../go/yaml/parseGoYaml.ts';
import { parseGoYaml } from '../../go/yaml/parseGoYaml.ts';
import type { Placeholder } from '../certificates/placeholders.ts';
import { AUTHORITY, CLUSTER_CA, fromPem } from '../certificates/placeholders.ts';
import { keyPairError } from '../certificates/keyPair.ts';
import { isNumericHost } from '../../go/ip.ts';
import { pemBlocks, readCertificates } from '../certificates/readPem.ts';
import { PLACEHOLDER_CERTIFICATE } from '../core/serviceaccount/token.ts';

/** The current context of a kubeconfig. Plain data. */
export interface Kubeconfig {
  readonly path: string;
  /** The URL, and its line in the file. */
  readonly server: string;
  readonly line: number | undefined;
  readonly isHttps: boolean;
  readonly host: string;
  readonly port: number;
  /** The authority that the client trusts, and its line. */
  readonly authority: Placeholder | undefined;
  readonly authorityLine: number | undefined;
  readonly skipsVerification: boolean;
  /** The client's certificate, and its line. */
  readonly certificate: Placeholder | undefined;
  readonly certificateLine: number | undefined;
  readonly token: string | undefined;
}

/** Why a kubeconfig cannot be used, in the words of client-go. */
export interface KubeconfigError {
  readonly error: string;
  readonly path: string;
  readonly line?: number | undefined;
  /** The single mistakes of an invalid configuration. */
  readonly mistakes?: readonly string[];
}

/** Returns the text of a file, or undefined when it is missing. */
export type ReadFile = (path: string) => string | undefined;

/** One named cluster, user or context. */
export interface Entry {
  readonly name: string;
  readonly fields: Readonly<Record<string, unknown>>;
  lineOf(key: string): number | undefined;
}

/** A certificate or key, embedded or in a file. */
interface Pem {
  readonly text?: string;
  readonly error?: string | undefined;
  readonly line: number | undefined;
}

const EMPTY =
  'no configuration has been provided, try setting KUBERNETES_MASTER environment variable';
const SERVER = /^(?:(https?):\/\/)?([\w.-]+)(?::(\d+))?\/?$/;

const textOf = (value: unknown): string => (typeof value === 'string' ? value : '');

function entryOf({ value, lineOf }: YamlFile, kind: string, name: unknown): Entry | undefined {
  const list = isMap(value) ? value[`${kind}s`] : undefined;
  const items: readonly unknown[] = Array.isArray(list) ? list : [];
  const index = items.findIndex((item) => isMap(item) && item['name'] === name);
  const item = items[index];
  const fields = isMap(item) ? item[kind] : undefined;
  if (!isMap(fields)) return undefined;
  return { name: textOf(name), fields, lineOf: (key) => lineOf([`${kind}s`, index, kind, key]) };
}

/** Models: clientcmd/validation.go, whose punctuation differs for the key */
function pemOf(entry: Entry | undefined, key: string, label: string, read: ReadFile): Pem {
  const [data, path] = [textOf(entry?.fields[`${key}-data`]), textOf(entry?.fields[key])];
  if (data) {
    const [stop, end] = key === 'client-key' ? [';', ''] : ['.', '.'];
    const both = `${label}-data and ${label} are both specified for ${entry!.name}${stop} ${label}-data will override${end}`;
    return { text: base64Decode(data), line: entry!.lineOf(`${key}-data`), error: path && both };
  }
  if (!path) return { line: undefined };
  const [text, line] = [read(path), entry!.lineOf(key)];
  if (text !== undefined) return { text, line };
  const cause = `open ${path}: no such file or directory`;
  return { error: `unable to read ${label} ${path} for ${entry!.name} due to ${cause}`, line };
}

/** A key counts only beside a certificate, and is needed there. */
function keyOf(user: Entry | undefined, crt: Pem, read: ReadFile): Pem {
  if (crt.text === undefined && !crt.error) return { line: undefined };
  const key = pemOf(user, 'client-key', 'client-key', read);
  const error = `client-key-data or client-key must be specified for ${user!.name} to use the clientCert authentication method.`;
  return key.text === undefined && !key.error ? { error, line: crt.line } : key;
}

function invalid(messages: readonly string[]): string {
  return `invalid configuration: ${messages.length > 1 ? `[${messages.join(', ')}]` : messages[0]}`;
}

/** Returns the first certificate of a text. A real one has no issuer, because the cluster's authority has signed none. */
function firstCertificate(pem = ''): Placeholder | undefined {
  const [facts] = readCertificates(pem);
  return facts?.isReal
    ? { key: facts.key, until: facts.until }
    : facts && fromPem('CERTIFICATE', pem);
}

/**
 * Returns the cluster's authority if a bundle has it, or else the first one. The empty certificate
 * of earlier releases and the real authority of `kubarium serve` represent it.
 */
function trustedIn(pem = ''): Placeholder | undefined {
  const isOwn = pemBlocks(pem).some(({ text }) => {
    const { key, subject, isReal } = readCertificates(text)[0] ?? {};
    if (isReal) return subject === '/CN=kubarium-ca';
    return text === PLACEHOLDER_CERTIFICATE || (key === CLUSTER_CA && subject === CLUSTER_CA);
  });
  return isOwn ? AUTHORITY : firstCertificate(pem);
}

/** Returns why TLS cannot be set up with these files. */
function tlsError(
  { ca, crt, key }: Readonly<Record<'ca' | 'crt' | 'key', Pem>>,
  skipsVerification: boolean,
): Omit<KubeconfigError, 'path'> | undefined {
  if (ca.text !== undefined && skipsVerification) {
    const error = 'specifying a root certificates file with the insecure flag is not allowed';
    return { error, line: ca.line };
  }
  if (ca.text !== undefined && !trustedIn(ca.text)) {
    const error = 'unable to load root certificates: unable to parse bytes as PEM block';
    return { error, line: ca.line };
  }
  if (crt.text === undefined) return undefined;
  const error = keyPairError(crt.text, key.text ?? '');
  return error === undefined ? undefined : { error, line: (/key/.test(error) ? key : crt).line };
}

/** Returns the address on the machines' network that `/etc/hosts` has for a name, or else the name. */
export function resolvedHost(host: string, read: ReadFile): string {
  const text = isNumericHost(host) ? '' : (read('/etc/hosts') ?? '');
  const lines = text.split('\n').map((line) => line.replace(/#.*/, '').trim().split(/\s+/));
  return lines.find((words) => words[0]!.startsWith('10.') && words.includes(host))?.[0] ?? host;
}

/** Returns the connection that a cluster and a user of the file `path` describe. */
export function connectionOf(
  path: string,
  cluster: Entry,
  user: Entry | undefined,
  read: ReadFile,
): Kubeconfig | KubeconfigError {
  const server = textOf(cluster.fields['server']);
  const line = cluster.lineOf('server');
  if (!server) return { error: invalid([`no server found for cluster "${cluster.name}"`]), path };
  const ca = pemOf(cluster, 'certificate-authority', 'certificate-authority', read);
  const crt = pemOf(user, 'client-certificate', 'client-cert', read);
  const key = keyOf(user, crt, read);
  const unread = [crt, key, ca].filter((pem) => pem.error);
  const mistakes = unread.map((pem) => pem.error!);
  if (unread[0]) return { error: invalid(mistakes), path, line: unread[0].line, mistakes };
  const [, scheme = 'http', host, port] = SERVER.exec(server) ?? [];
  if (host === undefined)
    return { error: `host must be a URL or a host:port pair: "${server}"`, path, line };
  const skipsVerification = cluster.fields['insecure-skip-tls-verify'] === true;
  const failure = tlsError({ ca, crt, key }, skipsVerification);
  if (failure) return { ...failure, path };
  const isHttps = scheme === 'https';
  return {
    path,
    server: server.replace(/\/$/, ''),
    line,
    isHttps,
    host: resolvedHost(host, read),
    port: Number(port ?? (isHttps ? 443 : 80)),
    authority: trustedIn(ca.text),
    authorityLine: ca.line,
    skipsVerification,
    certificate: firstCertificate(crt.text),
    certificateLine: crt.line,
    token: textOf(user?.fields['token']) || undefined,
  };
}

/** Returns why a document is no kubeconfig. */
function kindError({ apiVersion = 'v1', kind = 'Config' }: Readonly<Record<string, unknown>>) {
  if (apiVersion === 'v1' && kind === 'Config') return undefined;
  const scheme = 'in scheme "pkg/runtime/scheme.go:111"';
  return `no kind "${textOf(kind)}" is registered for version "${textOf(apiVersion)}" ${scheme}`;
}

const LISTS = { cluster: 'Cluster', context: 'Context', user: 'AuthInfo' };

const goType = (value: unknown): string =>
  Array.isArray(value) ? 'array' : (typeof value).replace('boolean', 'bool');

/** Returns why the value of a file cannot be decoded as a kubeconfig, and where. */
function decodingError(value: unknown): readonly [string, (string | number)[]] | undefined {
  if (value === null || value === undefined) return undefined;
  if (!isMap(value)) {
    const type = String.raw`struct { APIVersion string "json:\"apiVersion,omitempty\""; Kind string "json:\"kind,omitempty\"" }`;
    const cause = `json: cannot unmarshal ${goType(value)} into Go value of type ${type}`;
    return [`couldn't get version/kind; json parse error: ${cause}`, []];
  }
  const wrongKind = kindError(value);
  if (wrongKind) return [wrongKind, ['kind']];
  for (const [kind, type] of Object.entries(LISTS)) {
    const [name, list] = [`${kind}s`, value[`${kind}s`] ?? []];
    const field = `Go struct field Config.${name} of type []v1.Named${type}`;
    if (!Array.isArray(list))
      return [`json: cannot unmarshal ${goType(list)} into ${field}`, [name]];
    for (const [index, item] of list.entries()) {
      for (const [key, data] of Object.entries(
        isMap(item) && isMap(item[kind]) ? item[kind] : {},
      )) {
        const at = key.endsWith('-data') ? base64ErrorAt(textOf(data)) : undefined;
        if (at !== undefined)
          return [`illegal base64 data at input byte ${at}`, [name, index, kind, key]];
      }
    }
  }
  return undefined;
}

/** Parses the text of a kubeconfig. Models: clientcmd/loader.go LoadFromFile */
export function parseKubeconfig(path: string, text: string): YamlFile | KubeconfigError {
  const file = parseGoYaml(text);
  const loading = `error loading config file "${path}": `;
  if ('error' in file) return { error: loading + file.error, path, line: file.line };
  const [error, at] = decodingError(file.value) ?? [];
  return at ? { error: loading + error!, path, line: at[0] ? file.lineOf(at) : 1 } : file;
}

/**
 * Reads a kubeconfig and the files that it names. An error is one that ends a program at its start.
 * Models: client-go tools/clientcmd loader.go, validation.go; transport/transport.go
 */
export function loadKubeconfig(path: string, read: ReadFile): Kubeconfig | KubeconfigError {
  const text = read(path);
  if (text === undefined) return { error: `stat ${path}: no such file or directory`, path };
  const file = parseKubeconfig(path, text);
  if ('error' in file) return file;
  const root = isMap(file.value) ? file.value : {};
  const current = textOf(root['current-context']);
  const context = entryOf(file, 'context', current);
  if (current && !context) {
    const missing = `context was not found for specified context: ${current}`;
    const error = invalid([missing, 'cluster has no server defined']);
    return { error, path, line: file.lineOf(['current-context']) };
  }
  const cluster = entryOf(file, 'cluster', context?.fields['cluster']);
  if (!cluster) return { error: invalid([EMPTY]), path, line: context?.lineOf('cluster') };
  const folder = path.slice(0, path.lastIndexOf('/') + 1);
  const user = entryOf(file, 'user', context?.fields['user']);
  return connectionOf(path, cluster, user, (name) => read(name[0] === '/' ? name : folder + name));
}
