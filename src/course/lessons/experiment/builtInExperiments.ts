/// <reference types="vite/client" />

const FILES = import.meta.glob<string>('../../scenarios/experiments/*.yaml', {
  query: '?raw',
  import: 'default',
});

const DOWNLOADS = new Map(
  Object.entries(FILES).map(([path, download]) => [path.replace(/^.*\/|\.yaml$/g, ''), download]),
);

/** The ids of the experiments that come with the page. */
export const BUILT_IN_EXPERIMENTS: readonly string[] = [...DOWNLOADS.keys()];

/** Downloads the file of a built-in experiment. Resolves to undefined if none has the id. */
export async function builtInSource(id: string): Promise<string | undefined> {
  return DOWNLOADS.get(id)?.();
}
