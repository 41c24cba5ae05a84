import type { CommandLine } from '../cli/CommandLine.ts';
import type { FlagTable } from '../cli/flags.ts';
import { FILE_FLAGS, PRINT_FLAGS, SELECT_FLAGS } from '../cli/flagTables.ts';
import type { Targets } from '../targets.ts';

/** The flags of `kubectl get` that choose objects and say how to print them. */
export const GET_FLAGS: FlagTable = {
  ...SELECT_FLAGS,
  ...FILE_FLAGS,
  ...PRINT_FLAGS,
  'ignore-not-found': { type: 'bool' },
  'label-columns': { type: 'list', short: 'L' },
  'no-headers': { type: 'bool' },
  'output-watch-events': { type: 'bool' },
  'show-kind': { type: 'bool' },
  'show-labels': { type: 'bool' },
  'sort-by': { type: 'string' },
  subresource: { type: 'string' },
  watch: { type: 'bool', short: 'w' },
  'watch-only': { type: 'bool' },
};

export const NO_RESOURCE = `You must specify the type of resource to get. Use "kubectl api-resources" for a complete list of supported resources.

error: Required resource not specified.
Use "kubectl explain <resource>" for a detailed description of that resource (e.g. kubectl explain pods).
See 'kubectl get -h' for help and examples
`;

/** Says that the tables of some targets are empty. */
export function noneFound(c: CommandLine, t: Targets): void {
  const namespaced = !c.flags.bool('all-namespaces') && t.targets.every((x) => x.kind.namespaced);
  c.env.err(
    namespaced ? `No resources found in ${c.namespace} namespace.\n` : 'No resources found\n',
  );
}
