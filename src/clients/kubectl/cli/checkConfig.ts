import { KubectlError, quoted } from '../../../engine/kubectl/errors.ts';
import type { Json } from '../print/read.ts';
import { textAt } from '../print/read.ts';
import type { Invocation } from './Command.ts';
import type { Connection } from './connect.ts';
import { connect } from './connect.ts';
import type { FlagTable } from '../../../engine/kubectl/cli/flags.ts';
import { FILE_FIELDS, Kubeconfigs } from './Kubeconfigs.ts';

/** Verbs that need no API server and no context. */
const LOCAL = /^(?:config|completion|options|kustomize|help|plugin)\b/;

/** Verbs that read the context's namespace first and so fail with a different message. */
const NAMESPACE_FIRST =
  /^(?:get|describe|delete|edit|label|annotate|patch|scale|rollout|attach|exec|logs|port-forward|cp|top pods?|taint|events|debug|create token|set (?:image|resources)|apply (?:view|set)-last-applied)\b/;

/** Where kubectl dials when its kubeconfig names no server. */
const DEFAULT_SERVER = 'http://localhost:8080';

type Caller = Pick<Invocation, 'verb' | 'flags' | 'env'>;

/** Returns the value of a flag of all verbs. */
type Given = (name: string) => string;

/** Returns the names of the context's cluster and user, and its namespace. */
function chosenContext({ merged }: Kubeconfigs, verb: string, given: Given) {
  const name = given('context') || merged.current;
  const context = merged.context.get(name);
  if (name !== '' && !context) {
    throw new KubectlError(
      NAMESPACE_FIRST.test(verb) || !given('context')
        ? `Error in configuration: context was not found for specified context: ${name}`
        : `context ${quoted(name)} does not exist`,
    );
  }
  const [cluster = '', user = ''] = ['cluster', 'user'].map((f) => given(f) || textAt(context, f));
  if (given('cluster') && !merged.cluster.has(cluster))
    throw new KubectlError(`cluster ${quoted(cluster)} does not exist`);
  if (given('user') && !merged.user.has(user))
    throw new KubectlError(`auth info ${quoted(user)} does not exist`);
  return { cluster, user, namespace: textAt(context, 'namespace') || 'default' };
}

/** Returns an entry with the values of flags. A file replaces the embedded data. */
function overridden(entry: Json, names: readonly string[], given: Given): Json {
  const own = names.filter(given).flatMap((name) => {
    const cleared = FILE_FIELDS.includes(name) ? [[`${name}-data`, '']] : [];
    return [[name, given(name)], ...cleared];
  });
  return { ...entry, ...Object.fromEntries(own) };
}

function clusterFields(entry: Json, given: Given): Json {
  const isInsecure = given('insecure-skip-tls-verify') === 'true';
  const trust = (isInsecure || given('certificate-authority') !== '') && {
    'insecure-skip-tls-verify': isInsecure,
    'certificate-authority': '',
    'certificate-authority-data': '',
  };
  const server = textAt(entry, 'server') || DEFAULT_SERVER;
  return overridden({ ...entry, server, ...trust }, ['server', 'certificate-authority'], given);
}

/**
 * Resolves the context in use, its cluster and its user as kubectl does before it dials, with its
 * refusals. Nothing else in the kubeconfig counts. Models: clientcmd DirectClientConfig
 */
export async function checkConfig(c: Caller, own: FlagTable): Promise<Connection> {
  const { verb, flags, env } = c;
  const { config } = env;
  if (LOCAL.test(verb) || flags.bool('client')) return { namespace: config.namespace };
  // A verb's own flag of the same name means something else: create rolebinding --user.
  const given: Given = (name) => (Object.hasOwn(own, name) ? '' : flags.text(name));
  const files = new Kubeconfigs(c);
  if (given('kubeconfig') && !files.exists)
    throw new KubectlError(`stat ${given('kubeconfig')}: no such file or directory`);
  const { cluster, user, namespace } = chosenContext(files, verb, given);
  if (cluster !== config.cluster && (await config.others?.names())?.includes(cluster)) {
    throw new KubectlError(
      `not modelled: commands for a paused profile. To switch to it, run "kubectl config use-context ${cluster}"`,
    );
  }
  // Without files, the transport is the connection.
  if (!env.files && !given('kubeconfig') && !given('server')) return { namespace };
  const credentials = ['token', 'client-certificate', 'client-key'];
  const connection = await connect(
    env,
    { name: cluster, fields: clusterFields(files.resolved('cluster', cluster), given) },
    { name: user, fields: overridden(files.resolved('user', user), credentials, given) },
  );
  return { ...connection, namespace };
}
