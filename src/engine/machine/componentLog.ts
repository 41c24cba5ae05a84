import { LeaderElector } from '../client/LeaderElector.ts';
import { klogLine } from '../runtime/programs/common.ts';
import type { LogLine } from '../runtime/containerLog.ts';
import { KubeProxyActor } from '../kubeproxy/KubeProxyActor.ts';
import type { Actor } from '../sim/Actor.ts';
import { parseRfc3339 } from '../sim/rfc3339.ts';
import { asContained } from '../startup/OwnContainer.ts';

// The wording of these lines and their places in the source are model-written.

/** etcd formats its own lines. */
type Process = Actor & { log?(): readonly Pick<LogLine, 'at' | 'text'>[] };

const line = (at: number, text: string): LogLine => ({ at, stream: 'stderr', text });

const klog = (at: number, source: string, message: string): LogLine =>
  line(at, klogLine(at, source, message).trimEnd());

function electionLines({ state }: LeaderElector, startedAt: number): readonly LogLine[] {
  const { isOn, namespace, lease } = state.election;
  if (!isOn) return [];
  const lock = `lock="${namespace}/${lease}"`;
  const attempt = klog(
    startedAt,
    'leaderelection.go:258',
    `"Attempting to acquire leader lease..." ${lock}`,
  );
  const at = state.leading && parseRfc3339(state.observed?.spec?.acquireTime ?? '');
  return at
    ? [
        attempt,
        klog(
          Math.max(at, startedAt),
          'leaderelection.go:272',
          `"Successfully acquired lease" ${lock}`,
        ),
      ]
    : [attempt];
}

function ownLines(process: Process, startedAt: number): readonly LogLine[] {
  if (process.log) return process.log().map(({ at, text }) => line(at, text));
  if (process instanceof KubeProxyActor)
    return [
      klog(startedAt, 'server_linux.go:136', `"Using ${process.proxier.state.mode} Proxier"`),
    ];
  const program = asContained(process);
  const { host = '', port = 0 } = program?.socket ?? {};
  const target = { host: host.replace('0.0.0.0', '127.0.0.1'), port, path: '/healthz' };
  const isServing = port > 0 && program!.probe!(target) !== undefined;
  const address = isServing && `${host.replace('0.0.0.0', '[::]')}:${port}`;
  const elector = process.parts.get('elector');
  return [
    ...(address
      ? [klog(startedAt, 'secure_serving.go:214', `Serving securely on ${address}`)]
      : []),
    ...(elector instanceof LeaderElector ? electionLines(elector, startedAt) : []),
  ];
}

/** Returns the log of a process of Kubernetes. It is derived from the state and not stored. */
export function componentLog(process: Actor, startedAt: number): readonly LogLine[] {
  const { program } = process;
  const lines = ownLines(process, startedAt);
  const note = `not modelled: the log of ${program}${lines.length > 0 ? ', except for these lines' : ''}`;
  return [line(Math.min(lines[0]?.at ?? startedAt, startedAt), note), ...lines];
}
