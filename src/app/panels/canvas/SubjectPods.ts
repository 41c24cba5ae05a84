import { createContext } from 'react';
import type { PodRow } from '../../../protocol/rows.ts';

/** Tells which Pods a slide is about. In a crowded node, the others are only counted. */
export const SubjectPods = createContext<((pod: PodRow) => boolean) | undefined>(undefined);

/** The other Pods are only counted in every node, however much room it has. */
export const FoldsOtherPods = createContext(false);
