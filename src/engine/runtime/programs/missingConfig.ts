import { failure, filesOf, flagOf } from './common.ts';
import { mountAt } from './mountAt.ts';
import type { Command, ProgramHost, Start } from './Program.ts';
import { NO_SUCH_FILE } from '../../shell/Files.ts';

const NOT_FOUND = 'open %: no such file or directory';

/** By program: the options that name its configuration file, its error without it, and its exit code. Model-written. */
const CONFIG_OPTIONS = new Map<string, readonly [readonly string[], string, number]>([
  [
    'haproxy',
    [['f'], '[ALERT] Cannot open configuration file/directory % : No such file or directory', 1],
  ],
  ['envoy', [['c', 'config-path'], 'Invalid path: %', 1]],
  ['caddy', [['config'], `Error: reading config from file: ${NOT_FOUND}`, 1]],
  ['prometheus', [['config.file'], `Error loading config: ${NOT_FOUND}`, 2]],
  ['alertmanager', [['config.file'], `Loading configuration file failed: ${NOT_FOUND}`, 1]],
]);

/** Returns the failure of a server whose configuration file is certain to be missing. */
export function missingConfig({ argv }: Command, host: ProgramHost): Start | undefined {
  const { main } = host.image;
  const [options = [], error = '', exit] = CONFIG_OPTIONS.get(main) ?? [];
  const path = flagOf(argv, ...options);
  if (!path?.startsWith('/') || /^\/(?:dev|proc)\//.test(path) || filesOf(host).find(path))
    return undefined;
  // HAProxy's image has no configuration. Other images may have files that the catalogue lacks.
  // Of all volumes, only those made from API objects have the same content on a real cluster.
  const mount = mountAt(host, path);
  const isCertain = mount ? mount.files !== undefined : main === 'haproxy' && !host.spec.built;
  return isCertain
    ? failure(
        error.replace('%', () => path),
        { is: 'fileFailed', path, error: NO_SUCH_FILE },
        exit,
      )
    : undefined;
}
