import type { Json } from '../print/read.ts';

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
