import { POD_KIND } from '../../../../engine/api/core/pod/pod.ts';
import type { KubeObject } from '../../../../engine/api/meta/ObjectMeta.ts';
import type { Invocation } from '../../cli/Command.ts';
import { dryRunOf } from '../../../../engine/kubectl/cli/dryRun.ts';
import { ExitError, KubectlError, quoted, usageError } from '../../../../engine/kubectl/errors.ts';
import { follow } from '../../client/follow.ts';
import { apiPath } from '../../../../engine/api/apiPath.ts';
import type { Json } from '../../print/read.ts';
import { listAt, maybeMap, numberAt, textAt } from '../../print/read.ts';
import { runSession } from './session.ts';
import type { ContainerTarget } from './target.ts';

/** Finds a container's entry in the lists of a Pod's spec or status. */
function entryOf({ pod, container }: ContainerTarget, part: 'spec' | 'status'): Json | undefined {
  const lists = ['container', 'initContainer', 'ephemeralContainer'].map(
    (l) => `${part}.${l}${part === 'spec' ? 's' : 'Statuses'}`,
  );
  return lists.flatMap((path) => listAt(pod, path)).find((x) => x['name'] === container);
}

const endOf = (status: unknown): Json | undefined =>
  maybeMap(status, 'lastState.terminated') ?? maybeMap(status, 'state.terminated');

/** Connects to the main process of a container until it ends. */
export async function attach(
  c: Invocation,
  target: ContainerTarget,
  replay = false,
): Promise<void> {
  const spec = entryOf(target, 'spec');
  const [stdin = false, tty = false] = ['stdin', 'tty'].map(
    (f) => c.flags.bool(f) && spec?.[f] === true,
  );
  if (c.flags.bool('tty') && !tty)
    c.env.err(`error: Unable to use a TTY - container ${target.container} did not allocate one\n`);
  const greeting = c.flags.bool('quiet')
    ? ''
    : "All commands and output from this session will be recorded in container logs, including credentials and sensitive information passed through the command prompt.\nIf you don't see a command prompt, try pressing enter.\n";
  if (!replay) c.env.err(greeting);
  await runSession(c, target, { stdin, tty, replay, ...(replay && { greeting }) });
}

async function waitFor(
  c: Invocation,
  name: string,
  done: (pod: KubeObject) => unknown,
): Promise<KubeObject> {
  let last: KubeObject | undefined;
  const place = { kind: POD_KIND, namespace: c.namespace, name };
  const met = await follow(
    c,
    place,
    c.flags.duration('pod-running-timeout'),
    (pod) => !(last = pod) || Boolean(done(pod!)),
  );
  if (!met) throw new KubectlError('timed out waiting for the condition');
  return last ?? c.client.get(POD_KIND, c.namespace, name);
}

/** Waits for a new container and attaches to it. Its output is shown from the beginning. */
export async function attachNew(c: Invocation, name: string, container: string): Promise<void> {
  const statusIn = (pod: KubeObject): unknown => entryOf({ pod, container }, 'status');
  const pod = await waitFor(
    c,
    name,
    (p) => endOf(statusIn(p)) ?? maybeMap(statusIn(p), 'state.running'),
  );
  if (!endOf(statusIn(pod))) return attach(c, { pod, container }, true);
  const query = {
    container,
    previous: String(maybeMap(statusIn(pod), 'lastState.terminated') !== undefined),
  };
  c.env.out(
    String(
      await c.client.ask({
        method: 'GET',
        path: apiPath(POD_KIND, c.namespace, name, 'log'),
        query,
      }),
    ),
  );
}

/** Returns whether to attach to a new container; refuses flags that do not go together. */
export function attaches({ flags, verb }: Invocation): boolean {
  const wanted = flags.bool(flags.has('attach') ? 'attach' : 'stdin');
  if (flags.bool('tty') && !flags.bool('stdin'))
    throw new KubectlError('-i/--stdin is required for containers with -t/--tty=true');
  if (flags.bool('rm') && !wanted)
    throw usageError(verb, '--rm should only be used for attached containers');
  if (dryRunOf(flags) !== 'none' && wanted) {
    throw usageError(
      verb,
      "--dry-run=[server|client] can't be used with attached containers options (--attach, --stdin, or --tty)",
    );
  }
  return wanted;
}

/** Waits until the Pod is gone, so that the next command can use its name. */
async function remove(c: Invocation, name: string): Promise<void> {
  for (const resource of c.flags.bool('expose') ? ['service', 'pod'] : ['pod']) {
    await c.client.ask({
      method: 'DELETE',
      path: `/api/v1/namespaces/${c.namespace}/${resource}s/${name}`,
    });
    if (!c.flags.bool('quiet'))
      c.env.out(`${resource} ${quoted(name)} deleted from ${c.namespace} namespace\n`);
  }
  await follow(
    c,
    { kind: POD_KIND, namespace: c.namespace, name },
    c.flags.duration('pod-running-timeout'),
    (pod) => !pod,
  );
}

/** Attaches to the Pod of `kubectl run` and ends as its container did. Models: kubectl pkg/cmd/run */
export async function attachRun(c: Invocation, made: KubeObject): Promise<void> {
  const name = textAt(made, 'metadata.name');
  const container = textAt(listAt(made, 'spec.containers')[0], 'name');
  let ended: Json | undefined;
  try {
    await attachNew(c, name, container);
    if (textAt(made, 'spec.restartPolicy') === 'Never') {
      const pod = await waitFor(c, name, (p) => /Succeeded|Failed/.test(textAt(p, 'status.phase')));
      ended = endOf(entryOf({ pod, container }, 'status'));
    }
  } finally {
    if (c.flags.bool('rm')) await remove(c, name);
  }
  const code = numberAt(ended, 'exitCode') ?? 0;
  if (code === 0) return;
  const why = `${textAt(ended, 'reason')})\n${textAt(ended, 'message')}`.trimEnd();
  throw new ExitError(code, `pod ${c.namespace}/${name} terminated (${why}\n`);
}
