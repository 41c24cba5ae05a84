import { type ComponentType, createContext, type ReactNode } from 'react';
import type { AppNamespace, AppWorkload } from '../../../../protocol/application.ts';
import type { Journey } from '../../../../protocol/journey.ts';
import type { Finding } from '../../../../protocol/problems.ts';
import type { Rollout } from '../../../../protocol/rollout.ts';
import type { Flow } from '../load/flows.ts';
import type { Strand } from '../../../panels/canvas/drops/Strand.ts';
import type { Places } from '../Places.ts';

/** The facts that are drawn on a diagram, but move nothing in it. */
export interface Activity {
  readonly namespaces: readonly AppNamespace[];
  readonly problems: readonly Finding[];
  readonly rollouts: readonly Rollout[];
  readonly flows: readonly Flow[];
  /** Each Pod's part of its Service's calls, in per cent. */
  readonly shares: Readonly<Record<string, number>>;
  /** The request that is drawn, and the index of its current stop. */
  readonly journey: Journey | undefined;
  readonly stop: number;
  /** The request is played stop by stop. */
  readonly isPlayed: boolean;
  /** A request shows only what its client saw. */
  readonly hidesCauses: boolean;
  /** Renders the time since a Service's last call. It is a function so that a running clock renders nothing else. */
  readonly renderAge: (service: string) => ReactNode;
}

/** Only the small parts that draw these facts read it, so a change of them renders no card and no wire. */
export const DiagramActivity = createContext<Activity>(undefined!);

/** What the live diagram adds to its drawing. */
interface Parts {
  readonly Send: ComponentType<{ readonly target: string }>;
  readonly Scaler: ComponentType<{ readonly workload: AppWorkload }>;
  /** The loads in motion. */
  readonly Ribbons: ComponentType<{ readonly strands: readonly Strand[]; readonly places: Places }>;
}

export const LiveParts = createContext<Partial<Parts>>({});
