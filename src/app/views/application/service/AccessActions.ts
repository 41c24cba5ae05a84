import { type ComponentType, createContext } from 'react';
import type { CallerId } from '../../../../protocol/serviceAccess.ts';
import type { Rect } from '../../../base/kit/geometry.ts';

/** The types that add doors, from the innermost one. */
export const SERVICE_TYPES = ['ClusterIP', 'NodePort', 'LoadBalancer'] as const;

export type ServiceType = (typeof SERVICE_TYPES)[number];

/** The fields of a port that can be typed in the picture. */
export type PortField = 'port' | 'targetPort';

/** The props of the field for a port. */
export interface PortInputProps {
  readonly rect: Rect;
  readonly value: number | string;
  readonly size: number;
  readonly tone?: string;
  readonly field: PortField;
}

/** What the controls in the picture do. */
export interface AccessActions {
  readonly setType: (type: ServiceType) => void;
  readonly setPort: (field: PortField, value: number | string) => void;
  readonly add: (caller: 'client' | 'entrance' | 'forward') => void;
  readonly stopForward: () => void;
  readonly resend: (caller: CallerId) => void;
  /** Makes the client Pod call another port. */
  readonly callPort: (port: number) => void;
  readonly PortInput: ComponentType<PortInputProps>;
}

/** Without actions, as on a slide or for a real cluster, the picture has no controls. */
export const Actions = createContext<AccessActions | undefined>(undefined);
