import type {
  ClusterCommand,
  FileRead,
  RecordedCommand,
} from '../../../engine/api/ClusterCommand.ts';
import { isDockerCall } from '../../../engine/api/DockerCall.ts';

/** What is known about the files whose content recorded commands may carry. */
export interface History {
  /** The first read of each file. */
  readonly reads: readonly FileRead[];
  /** Some commands have no record of their reads, like all those of 1.2.0. */
  readonly isIncomplete: boolean;
  /** One of these has copied files into a container, as a build does. */
  readonly hasUnknownFiles: boolean;
  /** The files whose content may be shared even if the history is left out. */
  readonly required?: ReadonlySet<string>;
}

/** Something that may carry the content of files. Only a recorded command has `command`. */
export interface Sender {
  readonly command?: ClusterCommand | undefined;
  readonly reads?: readonly FileRead[] | undefined;
}

function copiesFiles({ command }: Sender): boolean {
  if (command?.do !== 'request' || !isDockerCall(command)) return false;
  const { call } = (command.body ?? {}) as { readonly call?: unknown };
  return call === 'write' || call === 'load';
}

/** Returns what commands say about their files. */
export function historyOf(senders: readonly Sender[]): History {
  const first = new Map<string, FileRead>();
  for (const read of senders.flatMap(({ reads }) => reads ?? []))
    if (!first.has(read.name)) first.set(read.name, read);
  // The worker itself ends streams, and sends nothing with that.
  const unknown = senders.filter(({ command, reads }) => !reads && command?.do !== 'cancel');
  return {
    reads: [...first.values()],
    isIncomplete: unknown.length > 0,
    hasUnknownFiles: unknown.some(copiesFiles),
  };
}

/** Returns commands whose reads have no command lines, and other names. */
export function withBareReads(
  commands: readonly RecordedCommand[],
  rename: (name: string) => readonly string[],
): readonly RecordedCommand[] {
  return commands.map((one) =>
    one.reads
      ? { ...one, reads: one.reads.flatMap((read) => rename(read.name)).map((name) => ({ name })) }
      : one,
  );
}
