import type { LabSetting, ModeWay } from '../lab/ModeLab.ts';
import type { TrafficFrom } from '../engine/api/ClusterCommand.ts';

/** A request that the traffic lab compares. */
export interface LabQuestion extends LabSetting {
  readonly from: TrafficFrom;
  /** A Service, `default/web`; its first TCP port is used. */
  readonly to: string;
  /** Which of the Service's addresses is used. */
  readonly by: 'clusterIP' | 'nodePort' | 'loadBalancer';
  readonly nth: number;
}

/** The request's path in each mode. */
export interface LabAnswer {
  /** `10.96.41.7:80` */
  readonly address: string;
  /** Ready endpoints. */
  readonly endpoints: number;
  readonly modes: readonly ModeWay[];
}
