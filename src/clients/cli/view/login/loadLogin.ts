import { existsSync } from 'node:fs';
import { homedir } from 'node:os';
import { delimiter, join, resolve } from 'node:path';
import { parseProxyUrl } from '../../network/parseProxyUrl.ts';
import { proxyFromEnvironment } from '../../network/proxyFromEnvironment.ts';
import type { Entry } from './Kubeconfig.ts';
import { Kubeconfig } from './Kubeconfig.ts';
import { readDataOrFile } from './readLoginFile.ts';

/** The chosen context of a kubeconfig, with its cluster and user. */
export interface Login {
  readonly context: string;
  readonly namespace: string;
  readonly server: URL;
  readonly proxy: URL | undefined;
  /** The certificates that the server's certificate must be signed by, as PEM. */
  readonly authority: Buffer | undefined;
  readonly cluster: Entry<'cluster'>;
  readonly user: Entry<'user'> | undefined;
  /** The file that another terminal must name to mean the same cluster; '' for the usual one, or several. */
  readonly file: string;
}

const usualFile = (): string => join(homedir(), '.kube', 'config');

/** Returns the files that kubectl would read. */
function configFiles(given: string | undefined): readonly string[] {
  const listed = process.env['KUBECONFIG']?.split(delimiter).filter(Boolean) ?? [];
  const usual = listed.length > 0 ? listed : [usualFile()];
  const wanted = given ? [given] : usual;
  const files = wanted.filter((file) => existsSync(file));
  if (files.length > 0) return files;
  throw new Error(`there is no kubeconfig at ${wanted.join(', ')}; name one with --kubeconfig`);
}

function isUrlOf(protocols: RegExp, url: URL | undefined): url is URL {
  return url !== undefined && url.host !== '' && protocols.test(url.protocol);
}

/** Returns the URLs of a cluster's server and proxy. The errors do not quote them, as they may contain passwords. */
function routeTo(name: string, cluster: Entry<'cluster'>): Pick<Login, 'server' | 'proxy'> {
  const { server: given, 'proxy-url': proxyUrl } = cluster;
  if (given === '') throw new Error(`the cluster "${name}" has no server`);
  const address = given.includes('://') ? given : `http://${given}`;
  const server = URL.canParse(address) ? new URL(address) : undefined;
  if (!isUrlOf(/^https?:$/, server))
    throw new Error(`the server of the cluster "${name}" is not an http or https URL`);
  if (proxyUrl === '') return { server, proxy: proxyFromEnvironment(server) };
  const proxy = parseProxyUrl(proxyUrl);
  if (isUrlOf(/^(?:https?|socks(?:4a?|5h?)?):$/, proxy)) return { server, proxy };
  throw new Error(`the proxy-url of the cluster "${name}" is not an http, https or socks5 URL`);
}

/**
 * Loads the kubeconfig with a context. As in kubectl, the first file that has a name decides, and only
 * the entries of that context must be complete. It opens no connection.
 */
export function loadLogin(file: string | undefined, chosen: string | undefined): Login {
  const files = configFiles(file);
  const parts = files.map((path) => new Kubeconfig(path));
  const find: Kubeconfig['find'] = (kind, name) => {
    for (const part of parts) {
      const entry = part.find(kind, name);
      if (entry) return entry;
    }
    return undefined;
  };
  const name = chosen || parts.find((part) => part.currentContext)?.currentContext;
  if (!name)
    throw new Error(`${files.join(', ')} has no current context; choose one with --context`);
  const context = find('context', name);
  if (!context) {
    const known = parts.flatMap((part) => part.contextNames).join(', ') || 'none';
    throw new Error(`there is no context "${name}"; the kubeconfig has ${known}`);
  }
  const cluster = find('cluster', context.cluster);
  if (!cluster) throw new Error(`the context "${name}" names no cluster of the kubeconfig`);
  const route = routeTo(context.cluster, cluster);
  // kubectl sends no credentials over plain HTTP. Here, insecure-skip-tls-verify allows it,
  // unless the URL has no scheme: the user may have meant HTTPS.
  const allowsPlain = cluster['insecure-skip-tls-verify'] && cluster.server.startsWith('http://');
  const mayLogIn = route.server.protocol === 'https:' || allowsPlain;
  const only = files.length === 1 ? resolve(files[0]!) : '';
  return {
    ...route,
    context: name,
    namespace: context.namespace || 'default',
    authority: readDataOrFile(
      cluster['certificate-authority-data'],
      cluster['certificate-authority'],
    ),
    cluster,
    user: mayLogIn ? find('user', context.user) : undefined,
    file: only === usualFile() ? '' : only,
  };
}
