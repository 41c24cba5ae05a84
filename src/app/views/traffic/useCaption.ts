import { useLayoutEffect } from 'react';
import { director } from '../../base/stores/Director.ts';
import type { Beat, Scene } from '../../base/stores/Scene.ts';
import { useCaptionLink } from './captionLink.ts';

/** Shows a beat as the caption of the view Traffic. A clicker's press calls `onNext`. */
export function useCaption(
  kind: 'race' | 'load',
  beat: Beat | undefined,
  onNext: () => void,
  link?: Scene['link'],
): void {
  useLayoutEffect(() => {
    if (!beat) return undefined;
    const scene = {
      kind,
      beats: [beat],
      onNext,
      ...(link && { link }),
      ...useCaptionLink.getState(),
    };
    return director.captions.claim(kind, scene);
  }, [kind, beat, onNext, link]);
}
