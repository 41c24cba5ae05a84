import { Lightbulb } from 'lucide-react';
import { useTranslation } from 'react-i18next';
import { manifestAdvice } from '../../../../errors/manifestAdvice.ts';
import { useWorded } from '../../../base/i18n/useWorded.ts';
import { Button } from '../../../base/kit/Button.tsx';
import { Mark } from '../../../base/kit/Mark.tsx';
import { useCluster } from '../../../base/stores/clusterStore.ts';
import type { EditorFile } from '../../../base/stores/editorStore.ts';
import { activeVerdicts, revealLine, useEditor } from '../../../base/stores/editorStore.ts';
import { useRejections } from '../../../base/stores/rejections.ts';
import { useScene } from '../../../base/stores/sceneStore.ts';
import type { Advice } from './advice.ts';
import { adviceOn } from './advice.ts';
import { AdviceButton } from './AdviceButton.tsx';
import { hasEnded, podsOf } from './podsOf.ts';
import { useAdvice } from './useAdvice.ts';

function Note({ file, advice }: { file: EditorFile; advice: Advice }) {
  const { t } = useTranslation('editor');
  const worded = useWorded();
  const { code, line, about } = advice;
  const verdicts = useEditor(activeVerdicts);
  const loops = useCluster(
    (cluster) =>
      about !== undefined &&
      podsOf(
        verdicts.filter(({ object }) => object === advice.change?.object),
        cluster,
      ).some(hasEnded),
  );
  // The restart loop is explained once it has begun, by this note or by its scene on the map.
  const hasScene = useScene((s) => s.scene?.kind === 'offers');
  if (code === 'shell' && (!loops || hasScene)) return null;
  return (
    <li className={loops ? 'editor-note fail' : 'editor-note'}>
      {loops ? <Mark name="crashloop" /> : <Lightbulb size={16} aria-hidden />}
      <div>
        {loops && <b>{t('loops', { name: about })} </b>}
        <Button look="link" onClick={() => revealLine(line)}>
          {t('line', { line })}
        </Button>{' '}
        {worded(manifestAdvice(advice))}{' '}
        <AdviceButton file={file} advice={advice} isUrgent={loops} />
      </div>
    </li>
  );
}

/** Short notes about the manifest, with a fix in one press where there is one. */
export function AdviceList({ file }: { file: EditorFile }) {
  const { t } = useTranslation('editor');
  const all = useAdvice(file);
  const inErrors = new Set(useRejections().map((rejection) => adviceOn(rejection, file, all)));
  const advice = all.filter((one) => !inErrors.has(one)).slice(0, 3);
  if (advice.length === 0) return null;
  return (
    <ul aria-label={t('notes')}>
      {advice.map((a, i) => (
        <Note key={`${a.code} ${i}`} file={file} advice={a} />
      ))}
    </ul>
  );
}
