import { SECOND } from '../../../engine/sim/time.ts';
import type { AppCall, Application } from '../../../protocol/application.ts';
import { ClusterIndex } from '../../read/ClusterIndex.ts';
import type { Source } from '../../read/Internals.ts';
import { applicationOf } from './applicationOf.ts';
import { calledAddresses } from './calledAddresses.ts';
import { callFacts } from './callFacts.ts';

/** The parameters of the question `application`. */
export interface ApplicationQuestion {
  /** Namespaces that must be complete. */
  readonly open?: readonly string[];
  /** The version that the page has. */
  readonly known?: number;
}

interface ApplicationAnswer {
  readonly version: number;
  /** Absent when the page has their Namespaces. */
  readonly facts?: Application;
  /** Present when only the calls have changed, as they do every second under load. */
  readonly calls?: readonly AppCall[];
}

interface Part<T> {
  readonly value: T;
  /** Changes with everything that the value is read from. */
  readonly inputs: string;
  readonly text: string;
  /** The first version that has this text. */
  readonly since: number;
}

interface Computed {
  readonly objects: Part<ReturnType<typeof applicationOf>>;
  readonly calls: Part<readonly AppCall[]>;
}

const computed = new WeakMap<Source, Computed>();

/** Versions are unique among all clusters of a worker. */
let versions = 0;

/** Returns a part, which is read again only when its inputs have changed. */
function updated<T>(
  old: Part<T> | undefined,
  inputs: string,
  read: () => T,
  sent: (value: T) => unknown,
): Part<T> {
  if (old?.inputs === inputs) return old;
  const value = read();
  const text = JSON.stringify(sent(value));
  return { value, inputs, text, since: old?.text === text ? old.since : ++versions };
}

/** Answers the question `application` with what has changed since the page's version. */
export function applicationAnswer(source: Source, q: ApplicationQuestion): ApplicationAnswer {
  const { open = [], known = 0 } = q;
  const index = ClusterIndex.of(source);
  const { internals } = source;
  const last = computed.get(source);
  const called = calledAddresses(internals?.calls);
  const objects = updated(
    last?.objects,
    [index.version, source.gaps?.version, internals?.socketsVersion(), ...open, ...called].join(
      ' ',
    ),
    () => applicationOf(index, open),
    (value) => value.namespaces,
  );
  const { namespaces, callers } = objects.value;
  const { changes = 0, acceptedAt = 0 } = internals?.calls ?? {};
  // The time of the last call is shown in seconds.
  const second = Math.floor(acceptedAt / SECOND);
  const inputs = [objects.inputs, changes, internals?.tablesVersion(), second].join(' ');
  const calls = updated(
    last?.calls,
    inputs,
    () => callFacts(index, callers),
    (value) => value,
  );
  computed.set(source, { objects, calls });
  const version = Math.max(objects.since, calls.since);
  if (known === version) return { version };
  if (known >= objects.since && known < version) return { version, calls: calls.value };
  return { version, facts: { namespaces, calls: calls.value } };
}
