import { pullPolicy } from '../../../engine/api/core/pod/defaultContainer.ts';
import { MIRROR } from '../../../engine/api/core/pod/mirror.ts';
import { standInText } from '../../../engine/api/core/pod/standIn.ts';
import { templateOf, templatePath } from '../../../engine/api/helpers/podTemplate.ts';
import { containersOf } from '../../../engine/runtime/calls/podSources.ts';
import { imageNameError, parseImageName } from '../../../engine/runtime/images/imageName.ts';
import { LAST_APPLIED } from '../../../engine/api/meta/lastApplied.ts';
import type { ImageOrigin, OriginQuestion, OriginRegistry } from '../../../protocol/imageOrigin.ts';
import { ClusterIndex } from '../../read/ClusterIndex.ts';
import type { ImageInternals, Source } from '../../read/Internals.ts';
import type { Stored } from '../../read/ObjectSource.ts';
import type { StoredObjects } from '../../read/StoredObjects.ts';
import { objectKey } from '../../read/StoredObjects.ts';
import { newerBuild } from './newerBuild.ts';
import { originNodes } from './originNodes.ts';
import type { OriginSubject } from './originSubject.ts';
import { originSubject } from './originSubject.ts';
import { everyContainer, imageIn, newestFirst, runningDigest } from './podImage.ts';
import { pullSecretOf, workingSecretOf } from './pullSecret.ts';
import { noPlaces, reportedImages } from './reportedImages.ts';

/** The stored object always has a policy, so only the applied manifest shows whether one was written. */
function hasWrittenPolicy({ owner, container }: OriginSubject): boolean {
  try {
    const applied = JSON.parse(owner.metadata?.annotations?.[LAST_APPLIED] ?? '{}') as Stored;
    return everyContainer(templateOf(applied)?.spec).some(
      ({ name, imagePullPolicy }) => name === container.name && imagePullPolicy,
    );
  } catch {
    // The annotation can hold any text.
    return false;
  }
}

/** Returns what the manifest asks for. */
function requestOf(subject: OriginSubject) {
  const { owner, template, containers, container } = subject;
  const { image = '', imagePullPolicy = pullPolicy(image) } = container;
  const { tag, digest } = parseImageName(image);
  // A static Pod cannot be changed through its mirror.
  const path = owner.metadata?.annotations?.[MIRROR] ? undefined : templatePath(owner.kind ?? '');
  const field = containersOf(template.spec ?? {}).find((c) => c.container === container)?.field;
  return {
    owner: objectKey(owner),
    replicas: path && (owner.spec as { readonly replicas?: number } | undefined)?.replicas,
    containers: containers.map((c) => ({ name: c.name ?? '', image: c.image ?? '' })),
    container: container.name ?? '',
    fields: path && field && { spec: [...path, 'spec'], container: [...path, 'spec', ...field] },
    image,
    repository: image.replace(/@.*/, '').replace(/:[^/:]*$/, ''),
    tag,
    pinned: digest || undefined,
    isValidName: imageNameError(image) === undefined,
    policy: imagePullPolicy as ImageOrigin['policy'],
    isDefaultPolicy: imagePullPolicy === pullPolicy(image) && !hasWrittenPolicy(subject),
  };
}

function secretsOf(objects: StoredObjects, { owner, template, container, pods }: OriginSubject) {
  const { name = '', image = '' } = container;
  const namespace = owner.metadata?.namespace ?? '';
  const secrets = {
    namespace,
    own: objects.list('secrets', namespace),
    named: (wanted: string) =>
      objects
        .list('namespaces')
        .flatMap((n) => objects.get(`Secret/${n.metadata?.name}/${wanted}`) ?? []),
  };
  // A Pod also has the Secrets of its ServiceAccount.
  const { spec = {} } = pods.find((pod) => imageIn(pod, name) === image) ?? template;
  const secret = pullSecretOf(image, spec, secrets);
  return { secret, workingSecret: workingSecretOf(image, secret, secrets) };
}

function withTagsInUse(
  registry: OriginRegistry,
  images: ImageInternals,
  { container: { name = '', image = '' }, pods }: OriginSubject,
): OriginRegistry {
  const asked = parseImageName(image);
  const inUse = [...new Set(pods.map((pod) => imageIn(pod, name)!))].flatMap((other) => {
    const { repository, full, tag, digest: pinned } = parseImageName(other);
    if (repository !== asked.repository || full === asked.full || pinned || imageNameError(other))
      return [];
    const { digest } = images.placesOf(other).registry;
    return digest ? { tag, digest } : [];
  });
  const byTag = new Map([...inUse, ...registry.otherTags].map((other) => [other.tag, other]));
  return { ...registry, otherTags: [...byTag.values()] };
}

/** Follows a container's image through the user's computer, the registry, the nodes and the Pods. */
export function imageOrigin(source: Source, q: OriginQuestion): ImageOrigin | undefined {
  const index = ClusterIndex.of(source);
  const subject = originSubject(index, q);
  if (!subject) return undefined;
  const { template, pods } = subject;
  const request = requestOf(subject);
  const { image, container } = request;
  const images = source.internals?.images ?? reportedImages(index.objects);
  const places = request.isValidName
    ? images.placesOf(image, standInText(template.metadata?.annotations, container))
    : noPlaces(image, 'missing');
  const registry = withTagsInUse(places.registry, images, subject);
  const nodes = originNodes(index, { images, container, image }, template.spec ?? {}, pods);
  const statuses = pods.map((pod) => images.statusOf(pod, container));
  const newer = newerBuild(images, { ...request, registry, nodes }, places.lastTag);
  const computer = newer ?? places.computer;
  const digests = [
    computer?.digest,
    registry.digest,
    ...registry.earlier,
    ...registry.otherTags.map(({ digest }) => digest),
    ...nodes.map(({ cache }) => cache?.digest),
    ...statuses.map(runningDigest),
    request.pinned,
  ];
  const named = [newer?.digest ?? [], places.named, registry.digest ?? []].flat();
  return {
    ...request,
    digests: newestFirst(digests, named, statuses),
    computer,
    registry,
    secret: undefined,
    workingSecret: undefined,
    ...(registry.isPrivate && secretsOf(index.objects, subject)),
    nodes,
    unscheduled: pods.filter((pod) => !pod.spec?.nodeName).length,
    isReal: !source.internals,
    now: source.now,
  };
}
