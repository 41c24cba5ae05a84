import type { ClusterCommand } from '../api/ClusterCommand.ts';
import { descriptionError, wordsByKey } from '../api/core/pod/descriptionText.ts';
import type { ContainerdActor } from '../runtime/ContainerdActor.ts';
import {
  describedImage,
  describedImages,
  isDescribedBy,
} from '../runtime/described/describedImages.ts';
import { fullImageName, imageNameError } from '../runtime/images/imageName.ts';
import { imageOf } from '../runtime/images/imageOf.ts';
import { isSystemImage } from '../runtime/Programs.ts';
import type { RuntimeContainer } from '../runtime/RuntimePod.ts';
import type { KubectlActor } from './KubectlActor.ts';

type Describe = Extract<ClusterCommand, { do: 'describeImage' }>;

const IMAGES_MAX = 200;
const NAME_MAX = 400;

/** Returns why an image cannot have a description, or undefined. */
export function imageRefusal(image: string): 'name' | 'system' | undefined {
  if (image.length > NAME_MAX || imageNameError(image) !== undefined) return 'name';
  const facts = imageOf(image);
  return isSystemImage(facts) && facts.main !== 'pause' ? 'system' : undefined;
}

/** Returns why a description is refused, or undefined. */
export function describeImageError(
  { state }: KubectlActor,
  { image, description }: Describe,
): string | undefined {
  if (typeof image !== 'string' || typeof description !== 'string')
    return 'the image and its description must be strings';
  const refusal = imageRefusal(image);
  if (refusal === 'name') return `${JSON.stringify(image.slice(0, 80))} is not a valid image name`;
  if (refusal) return `${image} is a component of the cluster and cannot be described`;
  const others = Object.keys(state.described ?? {}).filter((name) => name !== fullImageName(image));
  if (others.length >= IMAGES_MAX && description.trim() !== '')
    return `at most ${IMAGES_MAX} images can be described; remove a description first`;
  return descriptionError(description);
}

/** Returns a machine's containers of an image that have not exited. */
export function containersWith(
  { containerd }: ContainerdActor,
  image: string,
): readonly RuntimeContainer[] {
  const full = fullImageName(image);
  return containerd.state.pods
    .values()
    .flatMap((pod) => pod.containers)
    .filter((c) => c.state !== 'exited' && isDescribedBy(c.specImage, full));
}

/** The words `tag` and `pull` concern only the registry. */
function behaviour(description = '', annotation = ''): string {
  const words = wordsByKey(`${description} ${annotation}`);
  words.delete('tag');
  words.delete('pull');
  return [...words.values()].sort().join(' ');
}

/** Returns the containers that a new description would change, and that therefore restart. */
export function containersChangedBy(
  runtime: ContainerdActor,
  { image, description }: Omit<Describe, 'do'>,
): readonly RuntimeContainer[] {
  const { specs } = runtime.containerd.state;
  const { sim } = runtime;
  const all = { ...describedImages(sim), [fullImageName(image)]: description.trim() };
  return containersWith(runtime, image).filter(
    ({ id, standIn, specImage }) =>
      behaviour(specs.get(id)?.description, standIn) !==
      behaviour(describedImage(sim, specImage, all), standIn),
  );
}

/** Stores or removes a description, and has the kubelets restart the containers that it changes. */
export function describeImage(
  keeper: KubectlActor,
  runtimes: readonly ContainerdActor[],
  command: Describe,
): void {
  const { sim, state } = keeper;
  const full = fullImageName(command.image);
  const body = [...wordsByKey(command.description).values()].join(' ');
  const { [full]: old = '', ...others } = state.described ?? {};
  if (body === old) return;
  sim.changes(keeper);
  const described = body === '' ? others : { ...others, [full]: body };
  state.described = Object.keys(described).length > 0 ? described : undefined;
  const verb = body === '' ? 'ImageReset' : 'ImageDescribed';
  sim.note(keeper, { kind: 'work', verb, object: '', body: `${command.image} ${body}`.trim() });
  for (const runtime of runtimes) {
    for (const { id } of containersChangedBy(runtime, command)) {
      sim.changes(runtime);
      runtime.containerd.change(id, { isRedescribed: true });
    }
    const kubelet = sim.find(`${runtime.machine}/kubelet`);
    if (kubelet?.up) kubelet.after(0, 'kubelet.imageDescribed', full);
  }
}
