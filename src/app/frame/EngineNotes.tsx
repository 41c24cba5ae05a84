import { useTranslation } from 'react-i18next';
import { session } from '../session/session.ts';
import { useCluster } from '../stores/clusterStore.ts';

/** Goes back to the newest keyframe before the fault; the editor's files are the page's own. */
async function recover(): Promise<void> {
  await session.order({ ask: 'recover' });
  useCluster.setState({ crash: '' });
}

function CrashNote() {
  const { t } = useTranslation('frame');
  const crash = useCluster((s) => s.crash);
  if (crash === '') return null;
  return (
    <div role="alert" className="crash">
      <p>{t('crash')}</p>
      <pre>{crash}</pre>
      <button type="button" className="primary" onClick={() => void recover()}>
        {t('recover')}
      </button>
    </div>
  );
}

function SurvivedNote() {
  const { t } = useTranslation('faults');
  const survived = useCluster((s) => s.survived);
  if (survived === '') return null;
  return (
    <output className="crash survived">
      <p>{t('survived')}</p>
      <details>
        <summary>{t('survivedWhat')}</summary>
        <pre>{survived}</pre>
      </details>
      <button type="button" onClick={() => useCluster.setState({ survived: '' })}>
        {t('close')}
      </button>
    </output>
  );
}

/** Faults of the simulation: one that stopped it, and one that it survived. */
export function EngineNotes() {
  const crashed = useCluster((s) => s.crash !== '');
  return crashed ? <CrashNote /> : <SurvivedNote />;
}
