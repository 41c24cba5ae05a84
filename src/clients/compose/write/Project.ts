import type { Worded } from '../../../protocol/problems.ts';
import type { Lines } from '../Conversion.ts';
import type { ComposeFile } from '../read/ComposeFile.ts';
import type { Item } from '../read/Item.ts';
import type { Names } from './Names.ts';

/** An object of the manifests. */
export interface Made {
  readonly object: {
    readonly apiVersion: string;
    readonly kind: string;
    readonly metadata: { readonly name: string };
    readonly [field: string]: unknown;
  };
  readonly purpose: Worded;
}

/** A service that is converted. */
export interface Member {
  readonly item: Item;
  /** The name of its workload and its Service. */
  readonly name: string;
  /** The services that depend on it or name it as a host. */
  readonly callers: Set<Member>;
  /** The ports with which they name it. */
  readonly calledPorts: Set<number>;
  /** The claims, ConfigMaps and Secrets that it uses, with the lines that ask for each. */
  readonly uses: Map<Made, readonly Lines[]>;
}

/** What the services of one file share while they are converted. */
export interface Project {
  readonly file: ComposeFile;
  readonly members: readonly Member[];
  /** The services by every name under which Compose reaches them. */
  readonly hosts: ReadonlyMap<string, Member>;
  readonly serviceNames: Names;
  /** The names of claims, ConfigMaps and Secrets, which are also those of their volumes. */
  readonly dataNames: Names;
  /** Objects that several services can use, by what they were made from. */
  readonly shared: Map<string, Made>;
}

/** Returns the shared object with this id, made at its first use, and ties it to lines of a service. */
export function useShared(
  { shared }: Project,
  member: Member,
  { id, from }: { readonly id: string; readonly from: readonly Lines[] },
  make: () => Made,
): Made {
  const made = shared.get(id) ?? make();
  shared.set(id, made);
  member.uses.set(made, [...(member.uses.get(made) ?? []), ...from]);
  return made;
}
