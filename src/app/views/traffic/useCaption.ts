import { useLayoutEffect } from 'react';
import { director } from '../../base/stores/Director.ts';
import type { Beat, Scene } from '../../base/stores/Scene.ts';
import { useCaptionLink } from './captionLink.ts';

/** Shows a beat as the caption of the tab Race. A clicker's press calls `onNext`. */
export function useCaption(beat: Beat | undefined, onNext: () => void, link?: Scene['link']): void {
  useLayoutEffect(() => {
    if (!beat) return undefined;
    const scene = {
      kind: 'race',
      beats: [beat],
      onNext,
      ...(link && { link }),
      ...useCaptionLink.getState(),
    };
    return director.captions.claim('race', scene);
  }, [beat, onNext, link]);
}
