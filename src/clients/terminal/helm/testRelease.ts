import type { Command, Invocation } from '../../kubectl/cli/Command.ts';
import { kindNamed } from '../../kubectl/resources/resourceTypes.ts';
import { checkArguments } from './flags.ts';
import { containerLog, executeHooks, hooksFor } from './hooks.ts';
import { prefixed } from './messages.ts';
import { historyOf, saveRelease } from './Release.ts';
import type { Manifest } from './render/manifests.ts';
import { manifestHead } from './render/manifests.ts';
import { statusText } from './statusText.ts';
import { listAt, textAt } from '../../kubectl/print/read.ts';

function isSelected({ flags }: Invocation, name: string): boolean {
  const filters = flags.list('filter').map((filter) => filter.replace(/^!\s/, '!'));
  if (filters.includes(`!name=${name}`)) return false;
  return filters.includes(`name=${name}`) || !filters.some((filter) => filter.startsWith('name='));
}

/** Models: helm 4.2.4 pkg/action GetPodLogs */
async function printLogs(c: Invocation, pods: readonly string[]): Promise<void> {
  c.env.out('\n');
  for (const name of pods) {
    const pod = await c.client.get(kindNamed('pods'), c.namespace, name).catch((error: unknown) => {
      throw prefixed(`unable to get pod ${name}: `, error);
    });
    const failures: string[] = [];
    for (const spec of [...listAt(pod, 'spec.initContainers'), ...listAt(pod, 'spec.containers')]) {
      const container = textAt(spec, 'name');
      try {
        c.env.out(`POD LOGS: ${name} (${container})\n${await containerLog(c, pod, container)}\n`);
      } catch (error) {
        failures.push(
          `unable to get logs for pod ${name}, container ${container}: ${(error as Error).message}`,
        );
      }
    }
    if (failures.length > 0) throw new Error(failures.join('\n'));
  }
}

async function test(c: Invocation): Promise<void> {
  checkArguments(c, 1);
  const release = (await historyOf(c, c.args[0]!)).at(-1)!;
  const tests = hooksFor(release, 'test').filter(({ name }) => isSelected(c, name));
  const { runs, error, cleanUp } = await executeHooks(c, tests, 'test');
  // Helm stores the skipped hooks first.
  const rank = (hook: Manifest): number => Number(isSelected(c, manifestHead(hook.manifest).name));
  const hooks = (release.hooks ?? [])
    .toSorted((a, b) => rank(a) - rank(b))
    .map((hook) => (runs.has(hook) ? { ...hook, last_run: runs.get(hook)! } : hook));
  c.env.out(statusText(c, await saveRelease(c, { ...release, hooks }, release.info.status)));
  const failures = error ? [error] : [];
  const pods = tests.filter(({ document }) => document.kind === 'Pod').map(({ name }) => name);
  if (c.flags.bool('logs'))
    await printLogs(c, pods).catch((failure: Error) => failures.push(failure));
  await cleanUp();
  if (failures.length > 0) throw new Error(failures.map(({ message }) => message).join('\n'));
}

/** `helm test`. */
export const TEST: Command = {
  flags: {
    filter: { type: 'list' },
    logs: { type: 'bool' },
    timeout: { type: 'duration', initial: '5m' },
  },
  run: test,
};
