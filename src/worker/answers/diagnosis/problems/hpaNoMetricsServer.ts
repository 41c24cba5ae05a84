import type { Rule } from '../Rule.ts';
import { scaleTarget } from '../scaleTarget.ts';
import { kubectlFor, kubectlName } from '../symptomOf.ts';
import { conditionOf } from '../WorkloadSubject.ts';

const NO_METRICS_API = /could not find the requested resource \(get pods\.metrics/;

export const hpaNoMetricsServer: Rule<'autoscaler'> = {
  id: 'hpa-no-metrics-server',
  of: 'autoscaler',
  tone: 'amber',
  find(hpa) {
    const needsIt = hpa.object.spec?.metrics?.some(({ type }) => type?.endsWith('Resource'));
    const { evidence, object } = hpa;
    const isMissing = (): boolean =>
      evidence.hides('APIService')
        ? NO_METRICS_API.test(conditionOf(object, 'ScalingActive', 'False')?.message ?? '')
        : !evidence.get('APIService/v1beta1.metrics.k8s.io');
    const target = needsIt && isMissing() && scaleTarget(hpa);
    if (!target) return [];
    return [
      {
        field: ['spec', 'metrics'],
        at: target.key,
        other: hpa.key,
        identity: '',
        says: {
          en: '**The HPA needs metrics-server.**',
          ko: '**HPA에 metrics-server가 필요합니다.**',
        },
        symptom: kubectlFor(hpa.key, `describe ${kubectlName(hpa.key)}`),
        action: {
          button: { en: 'Install it', ko: '설치하기' },
          remedy: { do: 'install', addon: 'metrics-server' },
        },
        breaks: [],
      },
    ];
  },
};
