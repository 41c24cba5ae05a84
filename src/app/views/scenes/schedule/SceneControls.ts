import { type ComponentType, createContext } from 'react';
import type { Fix } from './fixesOf.ts';

/** What the page adds to the scene. A still picture has none of it. */
export const SceneControls = createContext<
  | {
      readonly select: (uid: string) => void;
      readonly FixButton: ComponentType<{ fix: Fix; main: boolean }>;
    }
  | undefined
>(undefined);
