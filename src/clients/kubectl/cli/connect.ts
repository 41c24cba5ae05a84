import {
  DIALLED_HEADER,
  INSECURE_HEADER,
  presenting,
  verifyError,
} from '../../../engine/api/certificates/goVerify.ts';
import { subjectValues } from '../../../engine/api/certificates/placeholders.ts';
import { placeholderCertificate } from '../../../engine/api/certificates/readPem.ts';
import { ADMINISTRATOR } from '../../../engine/api/kubeconfig/administrator.ts';
import { ENDPOINT_IP } from '../../../engine/api/kubeconfig/clusterEndpoint.ts';
import type { Entry, Kubeconfig } from '../../../engine/api/kubeconfig/loadKubeconfig.ts';
import { connectionOf } from '../../../engine/api/kubeconfig/loadKubeconfig.ts';
import { ANONYMOUS, reachServer } from '../../../engine/api/kubeconfig/reachServer.ts';
import { equalJson } from '../../../engine/go/json/jsonValue.ts';
import { failureOf } from '../../../engine/kubectl/responses.ts';
import { ConnectionError, KubectlError } from '../../../engine/kubectl/errors.ts';
import type { Transport } from '../client/Transport.ts';
import type { KubeRequest } from '../../../engine/kubectl/KubeRequest.ts';
import type { Json } from '../print/read.ts';
import { textAt } from '../print/read.ts';
import type { Env } from './Command.ts';
import { proxyError } from './proxyError.ts';

/** What the context in use means for a command. */
export interface Connection {
  readonly namespace: string;
  readonly server?: string;
  /** The user of a client certificate; absent for the administrator and for a token. */
  readonly user?: KubeRequest['user'];
  readonly headers?: Readonly<Record<string, string>>;
  /** Every request ends with it. Its `cause` is Go's error, if there is one. */
  readonly failure?: Error;
}

type Named = Pick<Entry, 'name' | 'fields'>;

const unable = (cause: string): Error =>
  new ConnectionError(`Unable to connect to the server: ${cause}`, { cause });

/** Returns why no request reaches an API server. */
async function failureToReach(env: Env, config: Kubeconfig): Promise<Error | undefined> {
  const { host, port, server } = config;
  if (/^(?:localhost$|127\.)/.test(host) && env.ports?.serverAt(port))
    return new KubectlError('not modelled: a server behind kubectl proxy or port-forward');
  const machine = host === ENDPOINT_IP ? undefined : await env.findMachine?.(host);
  const reach = reachServer({ ...config, certificate: undefined }, host, () => machine, 0);
  if (!('error' in reach)) return undefined;
  if (reach.stage === 'response') return failureOf({ code: 400, body: '' });
  if (!reach.error.endsWith('connection refused')) return unable(reach.error);
  return new ConnectionError(
    `The connection to the server ${server.replace(/.*\/\//, '')} was refused - did you specify the right host or port?`,
    { cause: reach.error },
  );
}

/** Without credentials kubectl asks for a password, which no API server reads. */
async function askPassword(env: Env): Promise<void> {
  for (const prompt of ['Please enter Username: ', 'Please enter Password: ']) {
    if (!env.ask) env.out(prompt);
    if ((await env.ask?.(prompt, env.signal)) === undefined) throw new KubectlError('EOF');
  }
}

/** A valid certificate wins over a token. The API server is shown one that it will refuse. */
async function identityOf(
  env: Env,
  { certificate, token, isHttps }: Kubeconfig,
  fields: Json,
): Promise<Pick<Connection, 'user' | 'headers'>> {
  const username = certificate && subjectValues(certificate, 'CN').at(-1);
  if (username && !verifyError(placeholderCertificate(certificate), env.transport.now())) {
    const user = { username, groups: [...subjectValues(certificate, 'O'), 'system:authenticated'] };
    return equalJson(user, ADMINISTRATOR) ? {} : { user };
  }
  if (token !== undefined) return { headers: { authorization: `Bearer ${token}` } };
  if (certificate)
    return { headers: presenting(username ? certificate : { ...certificate, issuer: '' }) };
  const other = ['exec', 'auth-provider', 'tokenFile'].find((name) => fields[name]);
  if (other) throw new KubectlError(`not modelled: ${other} in a kubeconfig`);
  if (isHttps && !fields['username']) await askPassword(env);
  return { user: ANONYMOUS };
}

function impersonation(fields: Json): Readonly<Record<string, string>> {
  const [as, groups] = [textAt(fields, 'as'), fields['as-groups']];
  return {
    ...(as && { 'impersonate-user': as }),
    ...(Array.isArray(groups) && { 'impersonate-group': groups.join('\n') }),
  };
}

/** Returns the connection of a cluster and a user. Throws for the mistakes that kubectl finds before it dials. */
export async function connect(
  env: Env,
  cluster: Named,
  user: Named,
): Promise<Omit<Connection, 'namespace'>> {
  const server = textAt(cluster.fields, 'server');
  const [, scheme = 'https', path] = /^(\w+):\/\/[^/]+(\/.+)?/.exec(server) ?? [];
  if (!/^https?$/.test(scheme))
    return { server, failure: unable(`unsupported protocol scheme "${scheme}"`) };
  if (path) return { server, failure: failureOf({ code: 404, body: '' }) };
  const entry = (named: Named): Entry => ({ ...named, lineOf: () => undefined });
  const config = connectionOf('', entry(cluster), entry(user), (name) => env.readFile?.(name));
  if ('error' in config) {
    const { error, mistakes = [error] } = config;
    const list = `Error in configuration: \n${mistakes.map((m) => `* ${m}`).join('\n')}`;
    throw new KubectlError(mistakes.length > 1 ? list : mistakes[0], { cause: error });
  }
  const identity = await identityOf(env, config, user.fields);
  const refused = await proxyError(env, config, textAt(cluster.fields, 'proxy-url'));
  const failure = refused ? unable(refused) : await failureToReach(env, config);
  const headers = {
    ...identity.headers,
    ...impersonation(user.fields),
    ...(config.skipsVerification && { [INSECURE_HEADER]: 'true' }),
    ...(config.host !== ENDPOINT_IP && { [DIALLED_HEADER]: config.host }),
  };
  return { ...identity, server: config.server, headers, ...(failure && { failure }) };
}

/** Returns a transport that sends as the user of a connection, or fails as it does. */
export function connected(transport: Transport, { user, failure }: Connection): Transport {
  if (!user && !failure) return transport;
  return {
    isPatient: transport.isPatient,
    now: () => transport.now(),
    sleep: (us, signal) => transport.sleep(us, signal),
    request: (r, signal) =>
      failure ? Promise.reject(failure) : transport.request({ ...r, user }, signal),
    watch: (r, onEvent, signal) =>
      failure ? Promise.reject(failure) : transport.watch({ ...r, user }, onEvent, signal),
  };
}
