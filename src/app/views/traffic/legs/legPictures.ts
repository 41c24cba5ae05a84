import type { WholeRequest } from '../../../../protocol/wholeRequest.ts';
import { NamePicture } from './name/NamePicture.tsx';
import { nameSteps } from './name/nameSteps.ts';
import { NetworkPicture } from './network/NetworkPicture.tsx';
import { networkSteps } from './network/networkSteps.ts';

/** The legs before and after Service, for a request that has their picture. */
export const LEG_PICTURES = {
  name: {
    Picture: NamePicture,
    beatsOf: ({ lookup }: WholeRequest) => nameSteps(lookup!).map(({ beat }) => beat),
  },
  network: {
    Picture: NetworkPicture,
    beatsOf: (request: WholeRequest) => networkSteps(request).map(({ beat }) => beat),
  },
};
