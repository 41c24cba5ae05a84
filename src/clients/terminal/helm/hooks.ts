// Models: helm pkg/action hooks.go

import { rfc3339 } from '../../../engine/sim/rfc3339.ts';
import type { Invocation } from '../../kubectl/cli/Command.ts';
import { listAt, textAt } from '../../kubectl/print/read.ts';
import { kindNamed } from '../../kubectl/resources/resourceTypes.ts';
import { listObjects } from '../../kubectl/resources/targets.ts';
import { prefixed } from './messages.ts';
import { applyOnServer, objectsOf, remove, waitFor } from './objects.ts';
import { hookUnreadiness, stillExists } from './readiness.ts';
import type { HookRun, Release } from './Release.ts';
import type { Manifest } from './render/manifests.ts';
import { manifestHead } from './render/manifests.ts';

/** A hook with what its annotations say. */
interface Hook {
  readonly document: Manifest;
  readonly name: string;
  readonly weight: number;
  readonly deletePolicies: readonly string[];
  readonly logPolicies: readonly string[];
}

/** What has become of the hooks of an event. */
interface Outcome {
  readonly runs: ReadonlyMap<Manifest, HookRun>;
  readonly error?: Error;
  /** Applies the policies. It is a separate step, because `helm test` reads the logs first. */
  readonly cleanUp: () => Promise<void>;
}

function readHook(document: Manifest): Hook {
  const { name, annotations } = manifestHead(document.manifest);
  const words = (key: string) =>
    annotations[key]?.split(',').map((word) => word.trim().toLowerCase());
  const weight = annotations['helm.sh/hook-weight'] ?? '';
  return {
    document,
    name,
    weight: /^[-+]?\d+$/.test(weight) ? Number(weight) : 0,
    deletePolicies: words('helm.sh/hook-delete-policy') ?? ['before-hook-creation'],
    logPolicies: words('helm.sh/hook-output-log-policy') ?? [],
  };
}

/** Returns the hooks of an event in their order: by weight, then name, then kind. */
export function hooksFor({ hooks = [] }: Release, event: string): readonly Hook[] {
  return hooks
    .filter(({ events }) => events.includes(event))
    .map(readHook)
    .sort((a, b) => a.weight - b.weight || Number(a.name > b.name) - Number(a.name < b.name));
}

function hookObjects(c: Invocation, { document }: Hook, purpose: string) {
  const source = { manifest: document.manifest, namespace: c.namespace };
  return objectsOf(
    c,
    source,
    `unable to build kubernetes object for ${purpose} hook ${document.path}`,
  );
}

/** Returns the log of a container. */
export async function containerLog(
  c: Invocation,
  pod: unknown,
  container: string,
): Promise<string> {
  const path = `/api/v1/namespaces/${textAt(pod, 'metadata.namespace')}/pods/${textAt(pod, 'metadata.name')}/log`;
  return (await c.client.ask({ method: 'GET', path, query: { container } })) as string;
}

async function printLogs(c: Invocation, hook: Hook): Promise<void> {
  for (const { kind, namespace, name } of await hookObjects(c, hook, 'logging')) {
    if (kind.kind !== 'Job' && kind.kind !== 'Pod') continue;
    const selector: Record<string, string> =
      kind.kind === 'Job'
        ? { labelSelector: `job-name=${name}` }
        : { fieldSelector: `metadata.name=${name}` };
    for (const pod of await listObjects(c, kindNamed('pods'), namespace, selector))
      for (const container of listAt(pod, 'spec.containers'))
        c.env.err(await containerLog(c, pod, textAt(container, 'name')));
  }
}

async function applyPolicy(c: Invocation, hook: Hook, policy: string): Promise<void> {
  if (hook.logPolicies.includes(policy))
    await printLogs(c, hook).catch((error: Error) =>
      c.env.err(`error outputting logs for hook failure: ${error.message}\n`),
    );
  // Deleting a definition would delete all objects of its kind.
  if (hook.document.kind === 'CustomResourceDefinition' || !hook.deletePolicies.includes(policy))
    return;
  const infos = await hookObjects(c, hook, 'deleting');
  await remove(c, infos, 'background');
  await waitFor(c, infos, stillExists);
}

/** Creates hooks one after the other, and waits for each Job and Pod to end. The first failure stops them. */
export async function executeHooks(
  c: Invocation,
  hooks: readonly Hook[],
  event: string,
): Promise<Outcome> {
  const runs = new Map<Manifest, HookRun>();
  const now = (): string => rfc3339(c.client.transport.now());
  const cleaning = (succeeded: readonly Hook[], failed?: Hook) => async () => {
    if (failed) await applyPolicy(c, failed, 'hook-failed');
    for (const hook of succeeded) await applyPolicy(c, hook, 'hook-succeeded');
  };
  for (const [i, hook] of hooks.entries()) {
    await applyPolicy(c, hook, 'before-hook-creation');
    const infos = await hookObjects(c, hook, event);
    const started_at = now();
    const end = (phase: string) =>
      runs.set(hook.document, { started_at, completed_at: now(), phase });
    let isCreated = false;
    try {
      for (const info of infos) await applyOnServer(c, info, false);
      isCreated = true;
      await waitFor(
        c,
        infos.filter(({ kind }) => /^(?:Job|Pod)$/.test(kind.kind)),
        hookUnreadiness,
      );
      end('Succeeded');
    } catch (cause) {
      end('Failed');
      if (isCreated)
        return { runs, error: cause as Error, cleanUp: cleaning(hooks.slice(0, i), hook) };
      const error = prefixed(`warning: Hook ${event} ${hook.document.path} failed: `, cause);
      return { runs, error, cleanUp: cleaning([]) };
    }
  }
  return { runs, cleanUp: cleaning(hooks.toReversed()) };
}

/** Runs the hooks of an event, such as `pre-install`, unless `--no-hooks` is given. */
export async function runHooks(c: Invocation, release: Release, event: string): Promise<void> {
  if (c.flags.bool('no-hooks')) return;
  try {
    const { error, cleanUp } = await executeHooks(c, hooksFor(release, event), event);
    await cleanUp();
    if (error) throw error;
  } catch (error) {
    if (event.endsWith('install')) throw prefixed(`failed ${event}: `, error);
    throw event.endsWith('upgrade') ? prefixed(`${event} hooks failed: `, error) : error;
  }
}
