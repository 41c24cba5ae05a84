import { rfc3339Micro } from '../../sim/rfc3339.ts';
import type { FailureCause } from '../../startup/ProgramFailure.ts';

/** The lines with which etcd starts, ends or reports a fault, as `level|caller|msg`. */
const LINES = {
  flags: 'warn|etcdmain/etcd.go:66|failed to verify flags',
  shadowed:
    'fatal|flags/flag.go:86|conflicting environment variable is shadowed by corresponding command-line flag (either unset environment variable or disable flag))',
  initialized: 'info|etcdmain/etcd.go:107|server has already been initialized',
  empty: 'info|etcdmain/etcd.go:124|Initialize and start etcd server',
  start: 'fatal|etcdmain/etcd.go:183|discovery failed',
  listener: 'fatal|etcdmain/etcd.go:198|listener failed',
  server: 'warn|etcdserver/server.go:860|server error',
  database: 'panic|backend/backend.go:226|failed to open database',
  client: 'warn|embed/config_logging.go:188|rejected connection on client endpoint',
  peer: 'warn|embed/config_logging.go:188|rejected connection on peer endpoint',
  mismatch:
    'warn|rafthttp/stream.go:653|request sent was ignored by remote peer due to cluster ID mismatch',
} as const;

/** The name of one of etcd's lines. */
export type EtcdLine = keyof typeof LINES;

/** Formats a line of etcd's log with its error, or with other fields. */
export function etcdLine(
  now: number,
  line: EtcdLine,
  error: string | Readonly<Record<string, string>>,
): string {
  const [level, caller, msg] = LINES[line].split('|');
  return JSON.stringify({
    level,
    ts: rfc3339Micro(now),
    caller,
    msg,
    ...(typeof error === 'string' ? { error } : error),
  });
}

/** The end of a running member. */
export interface EtcdExit {
  readonly cause: FailureCause;
  readonly code: number;
}

/** Returns the end of a member that was removed. */
export function removedExit(now: number): EtcdExit {
  const log = etcdLine(now, 'server', 'the member has been permanently removed from the cluster');
  return { cause: { kind: 'value', log, setting: '--data-dir' }, code: 0 };
}

/** Returns the end of a member that has started without the entries that it once acknowledged. */
export function lostLogExit(commit: number, last: number): EtcdExit {
  const log = `panic: tocommit(${commit}) is out of range [lastIndex(${last})]. Was the raft log corrupted, truncated, or lost?`;
  return { cause: { kind: 'file', log, setting: '--data-dir' }, code: 2 };
}
