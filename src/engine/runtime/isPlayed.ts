import type { Container } from '../api/core/pod/containerFields.ts';
import { ownCodeOf } from '../api/core/pod/ownCode.ts';
import { standInText } from '../api/core/pod/standIn.ts';
import { asksForStandIn } from '../api/core/pod/imageDescription.ts';
import type { BuiltImage } from '../api/DockerCall.ts';
import type { PodTemplate } from '../api/helpers/podTemplate.ts';
import { startsOwnCode } from './build/startsOwnCode.ts';
import { imageOf } from './images/imageOf.ts';

/** Returns whether a container's spec shows that a stand-in plays its program. */
export function isPlayed(
  container: Container,
  { metadata }: PodTemplate,
  built?: BuiltImage,
): boolean {
  if (asksForStandIn(standInText(metadata?.annotations, container.name ?? ''))) return true;
  if (built) return startsOwnCode(container, built);
  const { base, sockets } = imageOf(container.image ?? '');
  return base === 'unknown' || (typeof sockets !== 'object' && ownCodeOf(container) !== undefined);
}
