import type { ImageOrigin, OriginComputer, OriginPod } from '../../../protocol/imageOrigin.ts';
import type { ImageInternals } from '../../read/Internals.ts';

type Places = Pick<ImageOrigin, 'image' | 'repository' | 'tag' | 'pinned' | 'registry' | 'nodes'>;

/**
 * Returns the build that the user has made under another tag since pushing the manifest's image.
 * It is left out while the Pods have something to explain, and once a node has it, as after a rollback.
 */
export function newerBuild(
  images: ImageInternals,
  { image, repository, tag, pinned, registry, nodes }: Places,
  newerTag: string | undefined,
): OriginComputer | undefined {
  if (!newerTag || newerTag === tag || pinned || registry.state !== 'pushed') return undefined;
  const name = `${repository}:${newerTag}`;
  const isSettled = ({ failure, digest = registry.digest, ...pod }: OriginPod): boolean =>
    !failure && pod.image === image && digest === registry.digest;
  if (nodes.some((node) => !node.pods.every(isSettled) || images.cacheOf(node.name, name)))
    return undefined;
  const { computer } = images.placesOf(name);
  // A second name for the same image is no new version.
  if (!computer?.digest || computer.digest === registry.digest) return undefined;
  return { ...computer, newerTag };
}
