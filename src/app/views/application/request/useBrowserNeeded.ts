import { use } from 'react';
import type { Application } from '../../../../protocol/application.ts';
import { PicturePlace } from '../../../base/draw/Place.ts';
import { useBrowserRequested } from '../../../base/stores/browserRequested.ts';
import { useHasOwnPage } from '../../../base/stores/lessonStore.ts';
import { ownNamespaces } from '../applicationStatus.ts';
import { useApplication } from '../../../base/stores/applicationStore.ts';
import { isOpenToOutside } from '../diagram/layout/units.ts';
import { useRequest } from './requestStore.ts';

/**
 * Returns whether the simulated browser is shown. A lesson or a low view needs the space for its diagram,
 * so it hides the browser until that has something to open or to show, or the user asks for it.
 */
export function useBrowserNeeded(isLow: boolean, draft: Application | undefined): boolean {
  const hasSpace = !use(PicturePlace).isCrowded && !isLow;
  // The diagram also draws a wire from the browser to an entrance that has no address yet.
  const hasEntrance = useApplication(({ facts }) =>
    [facts, draft]
      .flatMap((state) => (state ? ownNamespaces(state) : []))
      .some(
        (ns) =>
          ns.entrances.length > 0 ||
          ns.gatewayApi !== undefined ||
          ns.services.some(isOpenToOutside),
      ),
  );
  const isInUse = useRequest(
    (s) =>
      s.addresses.length > 0 || s.sending === 'browser' || (s.visited ?? s.repeated) !== undefined,
  );
  // In a writing lesson, it must not push the draft down when the first entrance is typed.
  const isAwaited = useHasOwnPage();
  return useBrowserRequested() || hasSpace || hasEntrance || isInUse || isAwaited;
}
