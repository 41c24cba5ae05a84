import { base64Decode } from '../../../go/base64.ts';
import { isMap } from '../../../go/json/jsonValue.ts';
import type { YamlFile } from '../../../go/yaml/parseGoYaml.ts';
import { parseGoYaml } from '../../../go/yaml/parseGoYaml.ts';
import type { Placeholder } from '../certificates/placeholders.ts';
import { fromPem } from '../certificates/placeholders.ts';
import { keyPairError } from '../certificates/keyPair.ts';
import { isNumericHost } from '../../../go/ip.ts';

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
}

/** Returns the text of a file, or undefined when it is missing. */
export type ReadFile = (path: string) => string | undefined;

/** One named cluster, user or context. */
interface Entry {
  readonly name: string;
  readonly fields: Readonly<Record<string, unknown>>;
  lineOf(key: string): number | undefined;
}

/** A certificate or key, embedded or in a file. */
interface Pem {
  readonly text?: string;
  readonly error?: string;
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

function pemOf(entry: Entry | undefined, key: string, label: string, read: ReadFile): Pem {
  const data = textOf(entry?.fields[`${key}-data`]);
  if (data) return { text: base64Decode(data), line: entry!.lineOf(`${key}-data`) };
  const path = textOf(entry?.fields[key]);
  if (!path) return { line: undefined };
  const [text, line] = [read(path), entry!.lineOf(key)];
  if (text !== undefined) return { text, line };
  const cause = `open ${path}: no such file or directory`;
  return { error: `unable to read ${label} ${path} for ${entry!.name} due to ${cause}`, line };
}

function invalid(messages: readonly string[]): string {
  return `invalid configuration: ${messages.length > 1 ? `[${messages.join(', ')}]` : messages[0]}`;
}

/** Returns why TLS cannot be set up with these files. */
function tlsError(ca: Pem, crt: Pem, key: Pem): Omit<KubeconfigError, 'path'> | undefined {
  if (ca.text !== undefined && !fromPem('CERTIFICATE', ca.text)) {
    const error = 'unable to load root certificates: unable to parse bytes as PEM block';
    return { error, line: ca.line };
  }
  if (crt.text === undefined) return undefined;
  const error = keyPairError(crt.text, key.text ?? '');
  return error === undefined ? undefined : { error, line: (/key/.test(error) ? key : crt).line };
}

/** Returns the address on the machines' network that `/etc/hosts` has for a name, or else the name. */
function resolved(host: string, read: ReadFile): string {
  const text = isNumericHost(host) ? '' : (read('/etc/hosts') ?? '');
  const lines = text.split('\n').map((line) => line.replace(/#.*/, '').trim().split(/\s+/));
  return lines.find((words) => words[0]!.startsWith('10.') && words.includes(host))?.[0] ?? host;
}

function connectionOf(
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
  const key = pemOf(user, 'client-key', 'client-key', read);
  const unread = [crt, key, ca].filter((pem) => pem.error);
  if (unread[0])
    return { error: invalid(unread.map((pem) => pem.error!)), path, line: unread[0].line };
  const [, scheme = 'https', host, port] = SERVER.exec(server) ?? [];
  if (host === undefined)
    return { error: `host must be a URL or a host:port pair: "${server}"`, path, line };
  const failure = tlsError(ca, crt, key);
  if (failure) return { ...failure, path };
  const isHttps = scheme === 'https';
  return {
    path,
    server: server.replace(/\/$/, ''),
    line,
    isHttps,
    host: resolved(host, read),
    port: Number(port ?? (isHttps ? 443 : 80)),
    authority: fromPem('CERTIFICATE', ca.text ?? ''),
    authorityLine: ca.line,
    skipsVerification: cluster.fields['insecure-skip-tls-verify'] === true,
    certificate: fromPem('CERTIFICATE', crt.text ?? ''),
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

/**
 * Reads a kubeconfig and the files that it names. An error is one that ends a program at its start.
 * Models: client-go tools/clientcmd loader.go, validation.go; transport/transport.go
 */
export function loadKubeconfig(path: string, read: ReadFile): Kubeconfig | KubeconfigError {
  const text = read(path);
  if (text === undefined) return { error: `stat ${path}: no such file or directory`, path };
  const file = parseGoYaml(text);
  const loading = `error loading config file "${path}": `;
  if ('error' in file) return { error: loading + file.error, path, line: file.line };
  const root = isMap(file.value) ? file.value : {};
  const wrongKind = kindError(root);
  if (wrongKind) return { error: loading + wrongKind, path, line: file.lineOf(['kind']) };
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
