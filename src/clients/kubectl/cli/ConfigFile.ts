import type { Json } from '../print/read.ts';
import { listAt, mapAt, textAt } from '../print/read.ts';
import { AUTHORITY_PEM } from '../../../engine/api/certificates/placeholders.ts';
import { ADMIN_CREDENTIALS, ADMINISTRATOR } from '../../../engine/api/kubeconfig/administrator.ts';
import { CLUSTER_ENDPOINT } from '../../../engine/api/kubeconfig/clusterEndpoint.ts';
import { parseKubeconfig } from '../../../engine/api/kubeconfig/loadKubeconfig.ts';
import { base64Encode } from '../../../engine/go/base64.ts';
import { equalJson } from '../../../engine/go/json/jsonValue.ts';
import { goYaml } from '../../../engine/go/yaml/goYaml.ts';
import type { KubeConfig } from './Command.ts';

/** The lists of a kubeconfig. */
export const SECTIONS = ['cluster', 'context', 'user'] as const;

/** One list of a kubeconfig. */
export type Section = (typeof SECTIONS)[number];

/** The content of a kubeconfig: the entries of each list by name, and the current context. */
export type ConfigFile = Readonly<Record<Section, Map<string, Json>>> & { current: string };

/** Returns a kubeconfig as the object of its file. */
export function configObject(file: ConfigFile): Json {
  const lists = SECTIONS.map((section) => {
    const entries = [...file[section].keys()]
      .sort()
      .map((name) => ({ name, [section]: file[section].get(name) }));
    return [`${section}s`, entries.length > 0 ? entries : null] as const;
  });
  return {
    apiVersion: 'v1',
    kind: 'Config',
    'current-context': file.current,
    ...Object.fromEntries(lists),
  };
}

/** Returns the text of a kubeconfig. */
export function configText(file: ConfigFile): string {
  return goYaml(configObject(file));
}

/**
 * Gives the administrator and the clusters their certificates, in a file that has none of them.
 * Earlier releases wrote it so.
 */
function withCredentials(file: ConfigFile): ConfigFile {
  const own = [...file.cluster].filter(([, entry]) => entry['server'] === CLUSTER_ENDPOINT);
  const bare = own.filter(([, entry]) => Object.keys(entry).length === 1);
  const isBare = bare.some(([name]) =>
    [...file.context.values()].some(
      (c) => c['cluster'] === name && c['user'] === ADMINISTRATOR.username,
    ),
  );
  if (!isBare || !equalJson(file.user.get(ADMINISTRATOR.username), {})) return file;
  for (const [name, entry] of bare)
    file.cluster.set(name, { 'certificate-authority-data': base64Encode(AUTHORITY_PEM), ...entry });
  file.user.set(ADMINISTRATOR.username, ADMIN_CREDENTIALS);
  return file;
}

/** Returns the kubeconfig with the one context of a profile. */
export function profileConfig({
  context,
  cluster,
  user,
  server,
  namespace,
}: KubeConfig): ConfigFile {
  return withCredentials({
    current: context,
    cluster: new Map([[cluster, { server }]]),
    context: new Map([[context, { cluster, namespace, user }]]),
    user: new Map([[user, {}]]),
  });
}

/** Each command reads its kubeconfig, which seldom changes. */
let last: { readonly key: string; readonly parsed: ReturnType<typeof parseKubeconfig> } | undefined;

/** Returns the content of a kubeconfig, or why it cannot be read. */
export function readConfig(path: string, text: string): ConfigFile | string {
  const key = `${path}\0${text}`;
  if (last?.key !== key) last = { key, parsed: parseKubeconfig(path, text) };
  const { parsed } = last;
  if ('error' in parsed) return parsed.error;
  const list = (s: Section): Map<string, Json> =>
    new Map(listAt(parsed.value, `${s}s`).map((e) => [textAt(e, 'name'), mapAt(e, s)]));
  return withCredentials({
    current: textAt(parsed.value, 'current-context'),
    cluster: list('cluster'),
    context: list('context'),
    user: list('user'),
  });
}
