import { KubectlError, quoted } from '../client/errors.ts';
import { textAt } from '../print/read.ts';
import { checkServer } from './checkServer.ts';
import type { Env, Invocation } from './Command.ts';
import type { FlagTable } from './flags.ts';
import { configPath, loadConfig, ownPath } from './kubeconfig.ts';
import type { CertificateUser } from '../pki/certificateUser.ts';
import { certificateUser } from '../pki/certificateUser.ts';

/** Verbs that need no API server and no context. */
const LOCAL = /^(?:config|completion|options|kustomize|help|plugin)\b/;

/** Verbs that read the context's namespace first and so fail with a different message. */
const NAMESPACE_FIRST =
  /^(?:get|describe|delete|edit|label|annotate|patch|scale|rollout|attach|exec|logs|port-forward|cp|top pods?|taint|events|debug|create token|set (?:image|resources)|apply (?:view|set)-last-applied)\b/;

/** What the chosen context means for a command. */
interface Connection {
  readonly namespace: string;
  /** Is absent for the administrator, who has a client certificate. */
  readonly token?: string;
  /** The user of another client certificate. */
  readonly user?: CertificateUser;
}

/** Checks the address and the certificates in `admin.conf`, or in a copy of it. */
async function checkOwnFile(env: Env, path: string): Promise<void> {
  const text = env.readFile?.(path) ?? '';
  const fields = [...text.matchAll(/^ +(client-(?:certificate|key)-data): (\S+)/gm)];
  if (fields.length !== 2) return;
  checkServer(path, env.readFile!);
  await certificateUser(env, Object.fromEntries(fields.map(([, name, data]) => [name!, data])));
}

/** Resolves context, cluster and user as kubectl does before it dials, with its refusals. */
export async function checkConfig(
  c: Pick<Invocation, 'verb' | 'flags' | 'env'>,
  own: FlagTable,
): Promise<Connection> {
  const { verb, flags, env } = c;
  const { config } = env;
  // A verb's own flag of the same name means something else: create rolebinding --user.
  const given = (name: string): string => (Object.hasOwn(own, name) ? '' : flags.text(name));
  const path = configPath(c);
  const chooses =
    path ||
    config.added?.current ||
    ['context', 'cluster', 'user', 'server', 'client-certificate'].some(given);
  if (LOCAL.test(verb) || flags.bool('client')) return { namespace: config.namespace };
  if (!chooses) {
    await checkOwnFile(env, ownPath(c));
    return { namespace: config.namespace };
  }
  if (/^[^:]+$/.test(path) && env.readFile?.(path) === undefined)
    throw new KubectlError(`stat ${path}: no such file or directory`);
  const file = await loadConfig(c);
  const name = given('context') || file.current;
  const context = file.context.get(name);
  if (!context) {
    throw new KubectlError(
      NAMESPACE_FIRST.test(verb)
        ? `Error in configuration: context was not found for specified context: ${name}`
        : `context ${quoted(name)} does not exist`,
    );
  }
  const [cluster = '', user = ''] = ['cluster', 'user'].map((f) => given(f) || textAt(context, f));
  if (!file.cluster.has(cluster))
    throw new KubectlError(`cluster ${quoted(cluster)} does not exist`);
  if (!file.user.has(user)) throw new KubectlError(`auth info ${quoted(user)} does not exist`);
  if (cluster !== config.cluster && (await config.others?.names())?.includes(cluster)) {
    throw new KubectlError(
      `not modelled: a command for a paused profile; first "kubectl config use-context ${cluster}"`,
    );
  }
  const isCurrent = !['context', 'cluster', 'server'].some(given);
  if (isCurrent && env.readFile) checkServer(path, env.readFile);
  if ((given('server') || textAt(file.cluster.get(cluster), 'server')) !== config.server) {
    throw new KubectlError(`not modelled: another server than ${config.server}`);
  }
  const namespace = textAt(context, 'namespace') || 'default';
  const entry = given('client-certificate')
    ? { 'client-certificate': given('client-certificate'), 'client-key': given('client-key') }
    : file.user.get(user)!;
  const certified = await certificateUser(env, entry);
  if (certified) return { namespace, user: certified };
  if (user === config.user && !given('client-certificate')) return { namespace };
  const token = given('token') || textAt(file.user.get(user), 'token');
  if (token !== '') return { namespace, token };
  throw new KubectlError(
    `not modelled: credentials other than a token or a certificate from this terminal's openssl; use --as=${user} as the administrator`,
  );
}
