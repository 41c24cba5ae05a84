import { goYaml } from '../../../engine/go/yaml/goYaml.ts';
import type { Invocation } from '../../kubectl/cli/Command.ts';
import { kubectl } from '../../kubectl/kubectl.ts';
import { labelsAt } from '../../kubectl/print/read.ts';
import { objectsOf } from './objects.ts';
import { kubectlWords } from './flags.ts';
import type { Release } from './Release.ts';
import { allValues, recordedTime } from './Release.ts';
import { joinManifests, manifestHead } from './render/manifests.ts';

const WORKLOAD = /^(?:Deployment|Job|(?:Replica|Daemon|Stateful)Set)$/;

/** Returns the tables of a revision's objects and of their Pods, as kubectl prints them. */
export async function resourcesText(c: Invocation, r: Release): Promise<string> {
  const tables = new Map<string, string>();
  const add = async (title: string, namespace: string, ...words: string[]): Promise<void> => {
    let text = '';
    const env = { ...c.env, out: (more: string) => void (text += more), err: () => {} };
    const headless = tables.has(title) ? ['--no-headers'] : [];
    await kubectl(
      ['get', ...words, ...headless, ...kubectlWords(c.flags, c.env), `--namespace=${namespace}`],
      env,
    );
    if (text) tables.set(title, (tables.get(title) ?? '') + text);
  };
  for (const { kind, namespace, name, object } of await objectsOf(c, r)) {
    await add(
      `${kind.version}/${kind.kind}`,
      namespace,
      kind.group ? `${kind.resource}.${kind.group}` : kind.resource,
      name,
    );
    const labels = Object.entries(labelsAt(object, 'spec.selector.matchLabels')).map((pair) =>
      pair.join('='),
    );
    if (WORKLOAD.test(kind.kind) && labels.length > 0)
      await add('v1/Pod(related)', namespace, 'pods', '-l', labels.join(','));
  }
  const text = [...tables].map(([title, table]) => `==> ${title}\n${table}\n`).join('');
  return text && `RESOURCES:\n${text}\n`;
}

function testsText({ hooks = [] }: Release): string {
  const tests = hooks.filter(({ events }) => events.includes('test'));
  if (tests.length === 0) return 'TEST SUITE: None\n';
  // The real Helm stores an empty run for a test that has not run.
  const lines = tests.flatMap(({ manifest, last_run: run }) =>
    run?.phase
      ? [
          `TEST SUITE:     ${manifestHead(manifest).name}\n`,
          `Last Started:   ${recordedTime(run.started_at)}\n`,
          `Last Completed: ${recordedTime(run.completed_at)}\n`,
          `Phase:          ${run.phase}\n`,
        ]
      : [],
  );
  return lines.join('');
}

/** Returns what `status`, `test`, `install` and `upgrade` print of a revision. */
export function statusText({ flags, verb }: Invocation, r: Release, resources = ''): string {
  const { status, description, notes = '' } = r.info;
  const isDebug = flags.bool('debug') && verb !== 'status';
  return [
    `NAME: ${r.name}\nLAST DEPLOYED: ${recordedTime(r.info.last_deployed)}\nNAMESPACE: ${r.namespace}\nSTATUS: ${status}\n`,
    `REVISION: ${r.version}\nDESCRIPTION: ${description}\n${resources}`,
    testsText(r),
    isDebug &&
      `USER-SUPPLIED VALUES:\n${goYaml(r.config ?? {})}\nCOMPUTED VALUES:\n${goYaml(allValues(r))}\n`,
    (isDebug || description === 'Dry run complete') &&
      `HOOKS:\n${joinManifests(r.hooks ?? [])}MANIFEST:\n${r.manifest}\n`,
    notes && verb !== 'test' && !flags.bool('hide-notes') && `NOTES:\n${notes.trim()}\n`,
  ]
    .filter(Boolean)
    .join('');
}
