import { type ComponentType, createContext, type ReactNode } from 'react';
import type { InsideContainer, PodInside } from '../../../../protocol/podInside.ts';

/** The props of a container's parts. */
export interface ContainerProps {
  readonly pod: PodInside;
  readonly container: InsideContainer;
}

interface Controls {
  readonly PodButtons: ComponentType<{ readonly pod: PodInside }>;
  readonly ContainerButtons: ComponentType<ContainerProps>;
  readonly ImageLink: ComponentType<ContainerProps>;
  readonly RestartsLink: ComponentType<ContainerProps & { readonly children: ReactNode }>;
  /** Selects an object by its key. */
  readonly select: (key: string) => void;
  /** Is absent while the places of files are not explained. */
  readonly openStorage: ((pod: PodInside) => void) | undefined;
}

/** What the live view adds to the drawing of a Pod. */
export const PodControls = createContext<Controls | undefined>(undefined);
