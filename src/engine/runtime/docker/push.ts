import { NotModelled, ToolError } from '../../shell/ToolError.ts';
import { parseImageName } from '../images/imageName.ts';
import { isLocalHost, isPrivateName } from '../images/registry.ts';
import { SYSTEM_CATALOGUE } from '../images/systemImages.ts';
import type { DockerRuntime } from './DockerRuntime.ts';
import type { PushedImage } from './DockerState.ts';
import { localRegistry, writeLocalRegistry } from './localRegistry.ts';

const PUSHES_MAX = 500;

/** Returns why a registry rejects a push even after a login, or undefined. */
export function pushError(docker: DockerRuntime, name: string): string | undefined {
  const { registry, repository, digest } = parseImageName(name);
  if (digest) return 'cannot push a digest reference';
  if (isLocalHost(registry) && !localRegistry(docker, registry))
    return `dial tcp ${registry}: connect: connection refused`;
  const isReserved =
    /^(?:docker\.io\/library|registry\.k8s\.io)\//.test(repository) ||
    SYSTEM_CATALOGUE.has(repository);
  return isReserved ? 'denied: requested access to the resource is denied' : undefined;
}

/** Stores an image in the registry of its name, and moves the tag to it. Throws `ToolError`. */
export function pushImage(
  docker: DockerRuntime,
  pushed: PushedImage,
  hasCredentials = false,
): void {
  const { name, image } = pushed;
  const { registry } = parseImageName(name);
  const error = pushError(docker, name);
  if (error) throw new ToolError(error);
  const fs = localRegistry(docker, registry);
  if (isPrivateName(name) && !hasCredentials)
    throw new ToolError('unauthorized: authentication required');
  const { state } = docker;
  const others = (state.docker.pushes ?? []).filter(
    (other) => other.name !== name || other.image.id !== image.id,
  );
  if (others.length >= PUSHES_MAX) throw new NotModelled(`more than ${PUSHES_MAX} pushed images`);
  if (fs) writeLocalRegistry(fs, pushed);
  state.docker = { ...state.docker, pushes: [pushed, ...others] };
}
