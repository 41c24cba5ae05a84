import { useTranslation } from 'react-i18next';
import { Button } from '../../base/kit/Button.tsx';
import { can } from '../../base/stores/realStore.ts';
import { useApplying } from '../../panels/editor/applying.ts';
import { useLessonOpen } from '../../base/stores/lessonStore.ts';
import { runShop } from './runShop.ts';

/** The outline of an entrance, a Service and a workload with two Pods. */
function Sketch() {
  return (
    <svg width="300" height="92" viewBox="0 0 300 92" aria-hidden="true">
      <g className="nothing-wires">
        <path d="M72 46h28M172 46h14q6 0 6-6v-3q0-6 6-6h22M186 46q6 0 6 6v3q0 6 6 6h22" />
      </g>
      <rect x="2" y="28" width="70" height="36" rx="8" />
      <rect x="100" y="28" width="72" height="36" rx="18" />
      <rect x="208" y="6" width="90" height="80" rx="10" className="nothing-card" />
      <rect x="220" y="19" width="66" height="24" rx="6" />
      <rect x="220" y="49" width="66" height="24" rx="6" />
      <text x="37" y="50">
        Ingress
      </text>
      <text x="136" y="50">
        Service
      </text>
      <text x="253" y="35">
        Pod
      </text>
      <text x="253" y="65">
        Pod
      </text>
    </svg>
  );
}

/** What the view shows before the user has applied anything, and during the first Apply. */
export function NothingApplied() {
  const { t } = useTranslation('application');
  const inLesson = useLessonOpen();
  const idle = can('change') ? 'empty' : 'none';
  const state = useApplying((s) => (s.pending ? 'applying' : idle));
  return (
    <div className="nothing-applied empty-state">
      <Sketch />
      <h2>{t(`${state}.title`)}</h2>
      <p>{t(`${state}.text`)}</p>
      {!inLesson && state === 'empty' && (
        <Button
          look="primary"
          size="large"
          data-id="button/run-shop"
          onClick={() => void runShop()}
        >
          {t('empty.shop')}
        </Button>
      )}
    </div>
  );
}
