import { goPattern } from '../../../../engine/go/regexp.ts';
import type { Command, Invocation } from '../../../kubectl/cli/Command.ts';
import { switches } from '../flags.ts';
import { semverCompare } from '../functions/semverCompare.ts';
import { prefixing } from '../messages.ts';
import { OUTPUT_FLAG, printRows } from '../printRows.ts';
import { BRING_CHART, chartsAt, readRepositories } from './repositories.ts';

async function search(c: Invocation): Promise<void> {
  const { env, flags } = c;
  const repositories = readRepositories(env);
  if (repositories.size === 0) throw new Error('no repositories configured');
  const term = c.args.join(' ');
  const matches = (text: string): boolean =>
    flags.bool('regexp')
      ? goPattern(term).test(text)
      : text.toLowerCase().includes(term.toLowerCase());
  const isWanted = (version: string): boolean =>
    prefixing('an invalid version/constraint format: ', () =>
      semverCompare(flags.text('version') || '*', version),
    );
  const rows = [...repositories.keys()].sort().flatMap((repository) =>
    chartsAt(repositories.get(repository)!)
      .filter(({ name, description }) => matches(`${name}\v${repository}/${name}\v${description}`))
      .flatMap(({ name, description, versions }) =>
        Object.entries(versions)
          .filter(([version]) => isWanted(version))
          .slice(0, flags.bool('versions') ? undefined : 1)
          .map(([version, app_version]) => ({
            name: `${repository}/${name}`,
            version,
            app_version,
            description,
          })),
      ),
  );
  const advice = rows.length > 0 ? '' : `. For any other chart, ${BRING_CHART}`;
  env.err(`note: only Kubarium's own small charts are listed${advice}\n`);
  if (rows.length === 0 && flags.bool('fail-on-no-result')) throw new Error('no results found');
  if (rows.length === 0 && flags.text('output') === 'table') env.out('No results found\n');
  else printRows(c, 'name chart_version app_version description', rows);
}

/** `helm search repo`. */
export const SEARCH: Command = {
  flags: {
    ...OUTPUT_FLAG,
    ...switches('devel fail-on-no-result'),
    regexp: { type: 'bool', short: 'r' },
    version: { type: 'string' },
    versions: { type: 'bool', short: 'l' },
  },
  run: search,
};
