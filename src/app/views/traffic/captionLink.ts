import { create } from 'zustand';
import type { Scene } from '../../base/stores/Scene.ts';

/** The link at the end of the view's captions, until the view is left. */
export const useCaptionLink = create<Pick<Scene, 'link'>>(() => ({}));
