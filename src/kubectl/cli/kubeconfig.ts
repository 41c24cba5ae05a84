import { equalJson } from '../../go/json/jsonValue.ts';
import { KubectlError, quoted } from '../client/errors.ts';
import { decodeFile } from '../manifest/decodeFile.ts';
import { readManifest } from '../manifest/readManifest.ts';
import { goYaml } from '../../go/yaml/goYaml.ts';
import type { Json } from '../print/read.ts';
import { listAt, mapAt, textAt } from '../print/read.ts';
import type { Env, Invocation, KubeConfig } from './Command.ts';
import type { ConfigFile, Section } from './ConfigFile.ts';
import { configObject, SECTIONS } from './ConfigFile.ts';

type Caller = Pick<Invocation, 'flags' | 'env'>;

const OWN_FILE = /^(?:(?:~|\$HOME|\/root)\/\.kube\/config|\/etc\/kubernetes\/admin\.conf)$/;

/** Returns the path of the administrator's own kubeconfig when that is in use. */
export function ownPath({ flags, env }: Caller): string {
  const path = flags.text('kubeconfig') || env.variables?.['KUBECONFIG'];
  return path?.startsWith('/etc/') ? path : '/root/.kube/config';
}

/** Returns the paths in `--kubeconfig` or `$KUBECONFIG`; '' for the administrator's own. */
export function configPath({ flags, env }: Caller): string {
  const listed = env.variables?.['KUBECONFIG']?.match(/[^:]+/g) ?? [];
  const path = flags.text('kubeconfig') || listed.join(':');
  return OWN_FILE.test(path) ? '' : path;
}

function profileEntries(config: KubeConfig, profiles: readonly string[]): ConfigFile {
  const { context, cluster, user, server, namespace } = config;
  return {
    current: context,
    cluster: new Map(profiles.map((n) => [n === context ? cluster : n, { server }])),
    context: new Map(
      profiles.map((n) => [n, n === context ? { cluster, namespace, user } : { cluster: n, user }]),
    ),
    user: new Map([[user, {}]]),
  };
}

/** Returns the administrator's kubeconfig: a context for each profile, and the added entries. */
export function ownConfig(
  config: KubeConfig,
  profiles: readonly string[] = [config.context],
): ConfigFile {
  const own = profileEntries(config, profiles);
  const both = (s: Section): Map<string, Json> =>
    new Map([...(config.added?.[s] ?? []), ...own[s]]);
  return {
    current: config.added?.current || own.current,
    cluster: both('cluster'),
    context: both('context'),
    user: both('user'),
  };
}

/** Reads the kubeconfig of a command. Of several files, the first that has an entry wins. */
export async function loadConfig(c: Caller): Promise<ConfigFile> {
  const files = await Promise.all(
    configPath(c)
      .split(':')
      .map((path) => loadFile(c, path)),
  );
  const merged = (s: Section): Map<string, Json> =>
    new Map(files.toReversed().flatMap((f) => [...f[s]]));
  const current = files.find((f) => f.current !== '')?.current ?? '';
  return { current, cluster: merged('cluster'), context: merged('context'), user: merged('user') };
}

/** A file that does not exist is empty. */
async function loadFile(c: Caller, path: string): Promise<ConfigFile> {
  if (path === '' || OWN_FILE.test(path))
    return ownConfig(c.env.config, await c.env.config.others?.names());
  const [doc] = readManifest(decodeFile(path, c.env.readFile?.(path) ?? ''));
  if (doc && typeof doc.value !== 'object') {
    throw new KubectlError(
      `error loading config file ${quoted(path)}: ${doc.mistake?.message ?? "couldn't get version/kind"}`,
    );
  }
  const list = (s: Section): Map<string, Json> =>
    new Map(listAt(doc?.value, `${s}s`).map((e) => [textAt(e, 'name'), mapAt(e, s)]));
  return {
    current: textAt(doc?.value, 'current-context'),
    cluster: list('cluster'),
    context: list('context'),
    user: list('user'),
  };
}

/** Of a profile's entries only the namespace of the open one can change. */
async function saveOwn({ config }: Env, file: ConfigFile): Promise<void> {
  const profiles = (await config.others?.names()) ?? [config.context];
  const namespace = textAt(file.context.get(config.context), 'namespace');
  const fixed = profileEntries({ ...config, namespace }, profiles);
  for (const section of SECTIONS) {
    for (const [name, entry] of fixed[section]) {
      if (!equalJson(entry, file[section].get(name))) {
        throw new KubectlError(
          `not modelled: changing the ${section} ${quoted(name)} of a minikube profile`,
        );
      }
      file[section].delete(name);
    }
  }
  if (file.current === '') throw new KubectlError('not modelled: no current context');
  config.namespace = namespace || 'default';
  const isProfile = profiles.includes(file.current);
  config.added = { ...file, current: isProfile ? '' : file.current };
  if (isProfile && file.current !== config.context) await config.others?.use(file.current);
}

/** Writes the kubeconfig of a command. */
export async function saveConfig(c: Caller, file: ConfigFile): Promise<void> {
  const path = configPath(c);
  if (path.includes(':'))
    throw new KubectlError('not modelled: changing several files in KUBECONFIG');
  if (path === '') await saveOwn(c.env, file);
  else if (c.env.writeFile) c.env.writeFile(path, goYaml(configObject(file)));
  else throw new KubectlError(`open ${path}: read-only file system`);
}
