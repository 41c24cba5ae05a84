import { create } from 'zustand';
import type { Scene } from '../../base/stores/Scene.ts';

/** The link at the end of the view's captions, until the view is left. */
export const useCaptionLink = create<Pick<Scene, 'link'>>(() => ({}));

/** Ends the view's captions with a link, or with none. */
export function setCaptionLink(link: Scene['link']): void {
  useCaptionLink.setState(link ? { link } : {}, true);
}
