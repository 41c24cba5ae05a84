import type { BuiltImage } from '../../api/DockerCall.ts';
import type { ImageDescription } from '../../api/core/pod/imageDescription.ts';
import type { Simulation } from '../../sim/Simulation.ts';
import type { PullCause } from '../Cri.ts';
import { digestOf } from '../images/imageDigest.ts';
import { parseImageName } from '../images/imageName.ts';
import type { Lookup } from '../images/registry.ts';
import { isLocalHost, isPrivateName, pullError, pullKind } from '../images/registry.ts';
import type { DockerRuntime } from './DockerRuntime.ts';
import { dockerOf, runtimeOf } from './DockerRuntime.ts';
import type { DockerState, PushedImage } from './DockerState.ts';
import { localRegistry, readLocalRegistry } from './localRegistry.ts';

/** What a registry has under a name. */
export interface RegistryEntry {
  /** The response to a client that has credentials. */
  readonly kind: Lookup['kind'] | 'unreachable';
  readonly isPrivate: boolean;
  /** The image, if the user has pushed it. */
  readonly built?: BuiltImage;
}

/** A request to a registry. `tag` is what the image's description says. */
export interface PullRequest {
  readonly image: string;
  readonly hasCredentials?: boolean;
  readonly tag?: ImageDescription['tag'];
}

/** The result of a pull. */
export interface Pulled extends RegistryEntry {
  readonly error?: NonNullable<ReturnType<typeof pullError>> & { readonly cause: PullCause };
}

const repositoryOf = (name: string): string => parseImageName(name).repository;

/** Returns the user's images in the repository of a name. Of several with one name, the first has the tag. */
export function pushedImages(docker: DockerRuntime, name: string): readonly PushedImage[] {
  const { registry, repository } = parseImageName(name);
  const fs = localRegistry(docker, registry);
  const remote = isLocalHost(registry) ? [] : (docker.state.docker.pushes ?? []);
  return (fs ? readLocalRegistry(fs, registry) : remote).filter(
    (pushed) => repositoryOf(pushed.name) === repository,
  );
}

/** Returns the full names that the user has given to images in the repository of a name. */
export function ownNames({ images, namings = [] }: DockerState, name: string): readonly string[] {
  const present = images.flatMap(({ tags, from }) => tags.filter((tag) => tag !== from));
  return [...present, ...namings.map((naming) => naming.name)].filter(
    (own) => repositoryOf(own) === repositoryOf(name),
  );
}

/** Returns whether a name has already been pulled as a published image, which must not vanish. */
function wasPublished(sim: Simulation, { images }: DockerState, full: string): boolean {
  return (
    images.some(({ from }) => from === full) ||
    sim.actors.some((actor) => {
      const state = runtimeOf(actor)?.state;
      return state?.images.has(full) && !state.builtImages[full];
    })
  );
}

/** Looks up a name. A repository in which the user builds images has only what was pushed. */
function findInRegistry(sim: Simulation, { image, tag }: PullRequest): RegistryEntry {
  if (tag === 'missing') return { kind: 'noTag', isPrivate: false };
  const kind = pullKind(image, tag);
  const published = { kind, isPrivate: kind === 'private' };
  const docker = dockerOf(sim);
  if (!docker) return published;
  const { registry, full, digest } = parseImageName(image);
  const isPrivate = isPrivateName(image);
  const pushed = pushedImages(docker, image);
  const built = pushed.find((p) => (digest ? digestOf(p.image) === digest : p.name === full));
  if (built) return { kind: 'known', isPrivate, built: built.image };
  if (localRegistry(docker, registry)) return { kind: 'noTag', isPrivate };
  const own = ownNames(docker.state.docker, image);
  if (kind === 'known' || own.length === 0) return published;
  if (!own.includes(full) && (tag || wasPublished(sim, docker.state.docker, full)))
    return published;
  if (isLocalHost(registry)) return { kind: 'unreachable', isPrivate };
  return { kind: pushed.length > 0 || isPrivate ? 'noTag' : 'missing', isPrivate };
}

/** Returns what a pull would get now, and changes nothing. */
export function pullFromRegistry(sim: Simulation, request: PullRequest): Pulled {
  const { image, hasCredentials = false } = request;
  const entry = findInRegistry(sim, request);
  const absent = pullError(image, true, entry.kind);
  // A registry does not tell strangers what it has, so the text can hide the cause.
  const error = entry.isPrivate && !hasCredentials ? pullError(image, false, 'private') : absent;
  if (!error) return entry;
  const cause = entry.kind === 'unreachable' ? entry.kind : absent ? 'missing' : 'secret';
  return { ...entry, error: { ...error, cause } };
}
