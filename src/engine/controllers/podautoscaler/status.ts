import type {
  HorizontalPodAutoscaler,
  HorizontalPodAutoscalerCondition,
  HorizontalPodAutoscalerStatus,
} from '../../api/autoscaling/horizontalpodautoscaler/fields.ts';
import { rfc3339 } from '../../sim/rfc3339.ts';
import type { SimTime } from '../../sim/time.ts';

/** Sets a condition; its transition time changes only with its status. Models: setCondition */
export function withHpaCondition(
  hpa: HorizontalPodAutoscaler,
  type: 'AbleToScale' | 'ScalingActive' | 'ScalingLimited',
  status: 'True' | 'False',
  {
    reason,
    message,
    now,
  }: { readonly reason: string; readonly message: string; readonly now: SimTime },
): HorizontalPodAutoscaler {
  const old = hpa.status?.conditions ?? [];
  const was = old.find((c) => c.type === type);
  const since = was?.status === status ? was.lastTransitionTime! : rfc3339(now);
  const c: HorizontalPodAutoscalerCondition = {
    type,
    status,
    lastTransitionTime: since,
    reason,
    message,
  };
  const conditions = was ? old.map((x) => (x === was ? c : x)) : [...old, c];
  return { ...hpa, status: { ...hpa.status, conditions } as HorizontalPodAutoscalerStatus };
}

interface WithFiguresInput {
  readonly metrics: HorizontalPodAutoscalerStatus['currentMetrics'];
  readonly scaledAt: SimTime | undefined;
}

/** Sets the replica counts and metrics in an autoscaler's status. Models: setStatus */
export function withFigures(
  hpa: HorizontalPodAutoscaler,
  current: number,
  desired: number,
  { metrics, scaledAt }: WithFiguresInput,
): HorizontalPodAutoscaler {
  const { lastScaleTime, conditions } = hpa.status ?? {};
  const at = scaledAt === undefined ? lastScaleTime : rfc3339(scaledAt);
  const status = {
    ...(at === undefined ? {} : { lastScaleTime: at }),
    ...(current === 0 ? {} : { currentReplicas: current }),
    desiredReplicas: desired,
    currentMetrics: metrics,
    ...(conditions ? { conditions } : {}),
  } as HorizontalPodAutoscalerStatus;
  return { ...hpa, status };
}
