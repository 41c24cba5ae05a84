import type { Container } from '../api/core/pod/containerFields.ts';
import type { Pod } from '../api/core/pod/fields.ts';
import { standInText } from '../api/core/pod/standIn.ts';
import type { BuiltImage } from '../api/DockerCall.ts';
import type { KubeObject } from '../api/meta/ObjectMeta.ts';
import type { WebhookProgram } from '../apiserver/Task.ts';
import { dockerConfigOf } from '../kubelet/references.ts';
import { describedTag, isPulledByNodes } from '../runtime/described/describedImages.ts';
import { runtimeOf } from '../runtime/docker/DockerRuntime.ts';
import { pullFromRegistry } from '../runtime/docker/registries.ts';
import { fullImageName, imageNameError } from '../runtime/images/imageName.ts';
import { imageOf } from '../runtime/images/imageOf.ts';
import { hasCredentialsFor } from '../runtime/images/registry.ts';
import { webhookProgramOf } from '../runtime/images/webhookPrograms.ts';
import { isPlayed } from '../runtime/isPlayed.ts';
import { hasOnlyPorts } from '../runtime/unknownFiles.ts';
import type { Simulation } from '../sim/Simulation.ts';

/** The image that a container gets: one that the user has built, or else a published one. */
interface Obtained {
  readonly built?: BuiltImage | undefined;
}

/** Returns undefined if no node can get the image of a container. */
function obtain(
  sim: Simulation,
  pod: Pod,
  { name = '', image = '', imagePullPolicy }: Container,
  pullSecrets: readonly KubeObject[],
): Obtained | undefined {
  if (imageNameError(image) !== undefined) return undefined;
  const full = fullImageName(image);
  const [built] = sim.actors.flatMap((actor) => runtimeOf(actor)?.state.builtImages[full] ?? []);
  const isLoaded = built?.isLoaded && imagePullPolicy !== 'Always';
  if (isLoaded || pod.status?.phase === 'Running') return { built };
  if (imagePullPolicy === 'Never') return undefined;
  const annotation = standInText(pod.metadata?.annotations, name);
  const hasCredentials =
    pullSecrets.flatMap(dockerConfigOf).some((config) => hasCredentialsFor(image, config)) ||
    isPulledByNodes(sim, image, annotation);
  const tag = describedTag(sim, image, annotation);
  const pulled = pullFromRegistry(sim, { image, hasCredentials, tag });
  return pulled.error ? undefined : pulled;
}

function isSimulated(container: Container, pod: Pod, { built }: Obtained): boolean {
  const image = imageOf(built?.from ?? container.image ?? '');
  return !isPlayed(container, pod, built) && !hasOnlyPorts(image);
}

/**
 * Returns the program that answers AdmissionReviews in a Pod or template. Any program that is not
 * simulated may be one, unless the Pod cannot get its images.
 */
export function webhookProgramIn(
  sim: Simulation,
  pod: Pod,
  pullSecrets: readonly KubeObject[],
): WebhookProgram | undefined {
  const { containers = [], initContainers = [] } = pod.spec ?? {};
  const known = containers.map(webhookProgramOf).find(Boolean);
  if (known?.isSimulated) return known;
  const images = [...containers, ...initContainers].map((c) => obtain(sim, pod, c, pullSecrets));
  if (images.includes(undefined)) return undefined;
  const mayAnswer = known ?? containers.some((c, i) => !isSimulated(c, pod, images[i]!));
  return mayAnswer ? { isSimulated: false, hasCertificate: false } : undefined;
}
