import { wordsByKey } from '../../api/core/pod/descriptionText.ts';
import type { ImageDescription } from '../../api/core/pod/imageDescription.ts';
import { parseDescription } from '../../api/core/pod/imageDescription.ts';
import type { Actor } from '../../sim/Actor.ts';
import type { Simulation } from '../../sim/Simulation.ts';
import type { NewContainer } from '../Cri.ts';
import { fullImageName, parseImageName } from '../images/imageName.ts';

/** Descriptions by the full names of their images. */
export type DescribedImages = Readonly<Record<string, string>>;

/** No machine owns the descriptions, so the client outside the cluster keeps them. */
export interface DescriptionKeeper extends Actor {
  readonly state: { readonly described: DescribedImages | undefined };
}

/** Returns all descriptions of a cluster. */
export function describedImages(sim: Simulation): DescribedImages {
  return (sim.find('client/kubectl') as DescriptionKeeper | undefined)?.state.described ?? {};
}

/** Returns the full name whose description `NAME:TAG@DIGEST` inherits; undefined for other names. */
function inheritedName(image: string): string | undefined {
  const { repository, tag, digest } = parseImageName(image);
  return tag && digest ? `${repository}:${tag}` : undefined;
}

/** Returns whether the description of a full name can apply to an image. */
export function isDescribedBy(image: string, full: string): boolean {
  return fullImageName(image) === full || inheritedName(image) === full;
}

/** Returns the description of an image under any spelling of its name, or undefined. */
export function describedImage(
  sim: Simulation,
  image: string,
  all = describedImages(sim),
): string | undefined {
  const [own, tagged] = [all[fullImageName(image)], inheritedName(image)];
  if (own || !tagged) return own;
  const words = wordsByKey(all[tagged] ?? '');
  words.delete('tag');
  return [...words.values()].join(' ') || undefined;
}

/** Adds its image's description to a container, which keeps it for its whole life. */
export function withDescription(sim: Simulation, spec: NewContainer): NewContainer {
  const description = describedImage(sim, spec.built?.name ?? spec.image);
  return description ? { ...spec, description } : spec;
}

/** Returns what the user says about a tag. An image that is described exists, unless a word denies it. */
export function describedTag(
  sim: Simulation,
  image: string,
  annotation = '',
): ImageDescription['tag'] {
  // An inherited description does not make a digest exist.
  const description = describedImages(sim)[fullImageName(image)];
  if (!description && !annotation) return undefined;
  const parsed = parseDescription(
    `${description ? `tag=exists ${description}` : ''} ${annotation}`,
  );
  return 'invalid' in parsed ? undefined : parsed.tag;
}

/** Returns whether the user says that nodes can pull a private image without a Secret. */
export function isPulledByNodes(sim: Simulation, image: string, annotation = ''): boolean {
  return (
    wordsByKey(`${describedImage(sim, image) ?? ''} ${annotation}`).get('pull') === 'pull=node'
  );
}
