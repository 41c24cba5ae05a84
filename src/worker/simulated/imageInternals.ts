import { uidOnNode } from '../../engine/api/core/pod/mirror.ts';
import { statusNamed } from '../../engine/kubelet/status/statusNamed.ts';
import { describedTag, isPulledByNodes } from '../../engine/runtime/described/describedImages.ts';
import type { DockerRuntime } from '../../engine/runtime/docker/DockerRuntime.ts';
import { dockerOf } from '../../engine/runtime/docker/DockerRuntime.ts';
import type { DockerState } from '../../engine/runtime/docker/DockerState.ts';
import { cachedDigest } from '../../engine/runtime/docker/nodeCache.ts';
import { pushError } from '../../engine/runtime/docker/push.ts';
import {
  ownNames,
  pullFromRegistry,
  pushedImages,
} from '../../engine/runtime/docker/registries.ts';
import { digestOf, publishedDigest } from '../../engine/runtime/images/imageDigest.ts';
import {
  fullImageName,
  parseImageName,
  pinnedName,
} from '../../engine/runtime/images/imageName.ts';
import { isLocalHost, isPrivateName } from '../../engine/runtime/images/registry.ts';
import { shellWord } from '../../engine/shell/text/quoting.ts';
import type { Simulation } from '../../engine/sim/Simulation.ts';
import type { OriginComputer, OriginRegistry } from '../../protocol/imageOrigin.ts';
import type { ImageInternals, ImagePlaces } from '../read/Internals.ts';
import type { Worksite } from '../rows/podWait.ts';

const withoutDigest = (image: string): string => image.replace(/@.*/, '');

/** A build that read its standard input cannot be repeated, so the label is added to its result. */
function buildLine({ namings = [] }: DockerState, name: string, isPresent: boolean) {
  const same = namings.filter((naming) => naming.name === fullImageName(name));
  const label = `revision=${same.length + 1}`;
  const args = same[0]?.buildArgs;
  if (args) return `docker build -t ${name} --label ${label} ${args.map(shellWord).join(' ')}`;
  if (!isPresent) return undefined;
  return `printf 'FROM ${name}\\nLABEL ${label}\\n' | docker build -t ${name} -`;
}

function pushLine(docker: DockerRuntime, name: string): string | undefined {
  if (pushError(docker, name)) return undefined;
  const login = `docker login -u me -p example ${parseImageName(name).registry} && `;
  return `${isPrivateName(name) ? login : ''}docker push ${name}`;
}

function computerOf(docker: DockerRuntime, image: string): OriginComputer | undefined {
  const state = docker.state.docker;
  const own = new Set(ownNames(state, image));
  if (own.size === 0) return undefined;
  const { tag, digest } = parseImageName(image);
  const name = withoutDigest(image);
  const stored = state.images.find((i) =>
    tag ? i.tags.includes(fullImageName(name)) : digestOf(i) === digest,
  );
  const hasName = stored !== undefined && tag !== '';
  const names = state.images.flatMap(({ tags }) => tags.filter((other) => own.has(other)));
  return {
    digest: stored && digestOf(stored),
    otherTags: names.map((other) => parseImageName(other).tag).filter((t) => t && t !== tag),
    commands: {
      build: tag ? buildLine(state, name, hasName) : undefined,
      push: hasName ? pushLine(docker, name) : undefined,
      load: hasName && !digest ? `minikube image load ${name}` : undefined,
    },
  };
}

function otherImages(docker: DockerRuntime, image: string, current: string | undefined) {
  const { full } = parseImageName(image);
  const held = pushedImages(docker, image);
  const earlier = (docker.state.docker.pushes ?? [])
    .filter((push) => push.name === full && held.some((h) => h.image.id === push.image.id))
    .map((push) => digestOf(push.image))
    .filter((digest) => current && digest !== current);
  const otherTags = held
    .filter(({ name }, i) => name !== full && held.findIndex((h) => h.name === name) === i)
    .map((push) => ({ tag: parseImageName(push.name).tag, digest: digestOf(push.image) }))
    .filter(({ tag }) => tag !== '');
  return { earlier, otherTags };
}

function registryOf(sim: Simulation, image: string, annotation?: string): OriginRegistry {
  const tag = describedTag(sim, image, annotation);
  const pulled = pullFromRegistry(sim, { image, hasCredentials: true, tag });
  const { error, built } = pulled;
  // The cached copies of a private image still need a Secret after its tag is removed.
  const { isPrivate } = tag === 'missing' ? pullFromRegistry(sim, { image }) : pulled;
  const digest = error ? undefined : built ? digestOf(built) : publishedDigest(image);
  let state: OriginRegistry['state'] = built ? 'pushed' : 'published';
  if (error) state = error.cause === 'unreachable' ? 'unreachable' : 'missing';
  if (tag === 'missing') state = 'removed';
  const docker = dockerOf(sim);
  const others = docker ? otherImages(docker, image, digest) : { earlier: [], otherTags: [] };
  const needsSecret = isPrivate && !isPulledByNodes(sim, image, annotation);
  return { host: parseImageName(image).registry, state, digest, isPrivate: needsSecret, ...others };
}

function placesOf(sim: Simulation, image: string, annotation?: string): ImagePlaces {
  const docker = dockerOf(sim);
  const { full, repository } = parseImageName(withoutDigest(image));
  const namings = (docker?.state.docker.namings ?? []).filter(
    ({ name }) => parseImageName(name).repository === repository,
  );
  const named = namings
    .toSorted((a, b) => Number(b.name === full) - Number(a.name === full))
    .map(({ digest }) => digest);
  const lastTag = namings[0] && parseImageName(namings[0].name).tag;
  const registry = registryOf(sim, image, annotation);
  const computer = docker && computerOf(docker, image);
  const isForeign =
    registry.state === 'published' && (computer?.digest ?? registry.digest) === registry.digest;
  return { computer: isForeign ? undefined : computer, registry, named, lastTag };
}

/** Reads the images of `docker`, of the registries and of the nodes. Names must be valid. */
export function imageInternals(
  sim: Simulation,
  siteOf: (node: string | undefined) => Worksite | undefined,
): ImageInternals {
  return {
    placesOf: (image, annotation) => placesOf(sim, image, annotation),
    cacheOf(node, image) {
      const runtime = siteOf(node)?.runtime;
      const digest = runtime && cachedDigest(runtime, image);
      if (!digest) return undefined;
      const { full, registry } = parseImageName(image);
      const built = runtime.state.builtImages[full];
      // 1.1.0 could pull a built image only from a local registry.
      return { digest, isLoaded: built ? (built.isLoaded ?? !isLocalHost(registry)) : false };
    },
    builtOf(image, node) {
      const [full, state] = [fullImageName(image), dockerOf(sim)?.state.docker];
      const cached = siteOf(node)?.runtime.state.builtImages[full];
      if (cached || !state || ownNames(state, image).length === 0) return cached;
      const { built } = pullFromRegistry(sim, { image });
      return built ?? state.images.find(({ tags }) => tags.includes(full));
    },
    statusOf(pod, container) {
      const status = statusNamed(pod.status, container);
      const state = siteOf(pod.spec?.nodeName)?.runtime.state;
      const built = state?.specs.get(status?.containerID?.split('//')[1] ?? '')?.built;
      if (!state || !built || built.digest) return status;
      const image = state.builtImages[fullImageName(built.name)];
      const isSame = image && JSON.stringify(image.files) === JSON.stringify(built.files);
      return isSame ? { ...status, imageID: pinnedName(built.name, digestOf(image)) } : status;
    },
    lastPull: (pod, image) =>
      siteOf(pod.spec?.nodeName)?.kubelet.kubelet.images.lastPull(uidOnNode(pod), image),
  };
}
