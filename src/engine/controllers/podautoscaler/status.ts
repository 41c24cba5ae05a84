import type {
  HorizontalPodAutoscaler,
  HorizontalPodAutoscalerCondition,
  HorizontalPodAutoscalerStatus,
} from '../../api/autoscaling/horizontalpodautoscaler/fields.ts';
import { rfc3339 } from '../../sim/rfc3339.ts';
import type { SimTime } from '../../sim/time.ts';

type Wording = readonly [type: string, status: 'True' | 'False', message: string];

const CONTROLLER = 'the HPA controller';
const COUNT = 'the desired replica count is';

/** Conditions by reason. */
const WORDINGS: Readonly<Record<string, Wording>> = {
  SucceededGetScale: [
    'AbleToScale',
    'True',
    `${CONTROLLER} was able to get the target's current scale`,
  ],
  FailedGetScale: [
    'AbleToScale',
    'False',
    `${CONTROLLER} was unable to get the target's current scale: `,
  ],
  SucceededRescale: [
    'AbleToScale',
    'True',
    `${CONTROLLER} was able to update the target scale to `,
  ],
  FailedUpdateScale: [
    'AbleToScale',
    'False',
    `${CONTROLLER} was unable to update the target scale: `,
  ],
  ReadyForNewScale: ['AbleToScale', 'True', 'recommended size matches current size'],
  ScaleUpStabilized: [
    'AbleToScale',
    'True',
    'recent recommendations were lower than current one, applying the lowest recent recommendation',
  ],
  ScaleDownStabilized: [
    'AbleToScale',
    'True',
    'recent recommendations were higher than current one, applying the highest recent recommendation',
  ],
  ValidMetricFound: [
    'ScalingActive',
    'True',
    'the HPA was able to successfully calculate a replica count from ',
  ],
  ScalingDisabled: [
    'ScalingActive',
    'False',
    'scaling is disabled since the replica count of the target is zero',
  ],
  InvalidSelector: ['ScalingActive', 'False', "the HPA target's scale is missing a selector"],
  AmbiguousSelector: ['ScalingActive', 'False', ''],
  DesiredWithinRange: [
    'ScalingLimited',
    'False',
    'the desired count is within the acceptable range',
  ],
  TooFewReplicas: ['ScalingLimited', 'True', `${COUNT} less than the minimum replica count`],
  TooManyReplicas: ['ScalingLimited', 'True', `${COUNT} more than the maximum replica count`],
  ScaleUpLimit: [
    'ScalingLimited',
    'True',
    `${COUNT} increasing faster than the maximum scale rate`,
  ],
  ScaleDownLimit: [
    'ScalingLimited',
    'True',
    `${COUNT} decreasing faster than the maximum scale rate`,
  ],
  ScaledToZero: ['ScaledToZero', 'True', `${CONTROLLER} scaled the workload to zero`],
  NotScaledToZero: ['ScaledToZero', 'False', `${CONTROLLER} did not scale the workload to zero`],
};
const FAILED_METRIC: Wording = [
  'ScalingActive',
  'False',
  'the HPA was unable to compute the replica count: ',
];

/**
 * Sets the condition of a reason and appends `detail` to its message. The transition time changes
 * only with the status. Models: setCondition
 */
export function withCondition(
  hpa: HorizontalPodAutoscaler,
  reason: string,
  now: SimTime,
  detail = '',
): HorizontalPodAutoscaler {
  const [type, status, message] = WORDINGS[reason] ?? FAILED_METRIC;
  const old = hpa.status?.conditions ?? [];
  const was = old.find((c) => c.type === type);
  const since = was?.status === status ? was.lastTransitionTime! : rfc3339(now);
  const c: HorizontalPodAutoscalerCondition = {
    type,
    status,
    lastTransitionTime: since,
    reason,
    message: message + detail,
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
