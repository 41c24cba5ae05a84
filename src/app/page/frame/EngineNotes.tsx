import { useTranslation } from 'react-i18next';
import { obstacle } from '../../base/kit/drawn.ts';
import { Button } from '../../base/kit/Button.tsx';
import { ErrorDetails } from '../../base/kit/Fault.tsx';
import type { Settings } from '../../base/link/readSettings.ts';
import { session } from '../../base/session/session.ts';
import { setCrash, setSurvived, useCluster } from '../../base/stores/clusterStore.ts';
import { dismissFailure, useFailure } from '../../base/stores/failureStore.ts';
import { useVisit } from '../../base/stores/visitStore.ts';
import { restartCluster } from './startCluster.ts';

/** Goes back to the newest keyframe before the fault; the editor's files are the page's own. */
async function recover(): Promise<void> {
  await session.order({ ask: 'recover' });
  setCrash('');
}

function CrashNote() {
  const { t } = useTranslation('frame');
  const crash = useCluster((s) => s.crash);
  if (crash === '') return null;
  return (
    <div ref={obstacle} role="alert" className="crash surface">
      <p>{t('crash')}</p>
      <ErrorDetails text={crash} />
      <Button look="primary" onClick={() => void recover()}>
        {t('recover')}
      </Button>
    </div>
  );
}

function SilentNote({ settings }: { readonly settings: Settings }) {
  const { t } = useTranslation('frame');
  const isKept = useVisit((s) => s.resume !== undefined);
  return (
    <div ref={obstacle} role="alert" className="crash survived surface" data-id="notice/silent">
      <p>
        <b>{t('silent')}</b> {t(isKept ? 'silent.kept' : 'silent.unkept')}
      </p>
      <Button look="primary" onClick={() => void restartCluster(settings)}>
        {t(isKept ? 'recover' : 'silent.anew')}
      </Button>
    </div>
  );
}

interface ErrorNoteProps {
  readonly kind: 'survived' | 'failed';
  readonly error: string;
  readonly onClose: () => void;
}

function ErrorNote({ kind, error, onClose }: ErrorNoteProps) {
  const { t } = useTranslation('faults');
  if (error === '') return null;
  return (
    <output ref={obstacle} className="crash survived surface" data-id={`notice/${kind}`}>
      <p>{t(kind)}</p>
      <ErrorDetails text={error} />
      <Button onClick={onClose}>{t('close')}</Button>
    </output>
  );
}

/** Faults of the simulation: it hangs, it has stopped, it has survived one, or a question has failed. */
export function EngineNotes({ settings }: { readonly settings: Settings }) {
  const crashed = useCluster((s) => s.crash !== '');
  const silent = useCluster((s) => s.silent);
  const survived = useCluster((s) => s.survived);
  const failure = useFailure();
  if (silent) return <SilentNote settings={settings} />;
  if (crashed) return <CrashNote />;
  if (failure !== '') return <ErrorNote kind="failed" error={failure} onClose={dismissFailure} />;
  return <ErrorNote kind="survived" error={survived} onClose={() => setSurvived('')} />;
}
