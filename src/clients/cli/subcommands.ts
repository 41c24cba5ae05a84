import type { Subcommand } from './Subcommand.ts';

/** A row of the table of sub-commands. */
interface Entry {
  readonly name: string;
  /** One line for `kubarium --help`. */
  readonly summary: string;
  /** Imports the code, so that opening the page does not load the engine. */
  readonly load: () => Promise<Subcommand>;
}

/** The sub-commands of `kubarium`. The first one is the default. */
export const SUBCOMMANDS: readonly Entry[] = [
  {
    name: 'open',
    summary: 'Serve the page on loopback and open it (the default; takes --port N)',
    load: () => import('./open.ts'),
  },
  {
    name: 'run',
    summary: 'Apply manifests and check that their workloads become available',
    load: () => import('./run/run.ts'),
  },
  {
    name: 'convert',
    summary: 'Print the manifests for a Compose file',
    load: () => import('./convert/convert.ts'),
  },
  {
    name: 'shell',
    summary: "Use the page's terminal here, or run a script in it",
    load: () => import('./shell/shell.ts'),
  },
  {
    name: 'serve',
    summary: 'Serve a cluster to your own kubectl, Helm and client libraries',
    load: () => import('./serve/serve.ts'),
  },
  {
    name: 'view',
    summary: 'Show a real cluster in the page, read-only, or print its problems',
    load: () => import('./view/view.ts'),
  },
];
