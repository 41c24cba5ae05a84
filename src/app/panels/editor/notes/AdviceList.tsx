import { Lightbulb } from 'lucide-react';
import { useMemo } from 'react';
import { useTranslation } from 'react-i18next';
import { Button } from '../../../base/kit/Button.tsx';
import { computedKey } from '../../../base/kit/translate.ts';
import { Mark } from '../../../base/kit/Mark.tsx';
import { useCluster } from '../../../base/stores/clusterStore.ts';
import type { EditorFile } from '../../../base/stores/editorStore.ts';
import { activeVerdicts, revealLine, useEditor } from '../../../base/stores/editorStore.ts';
import { useScene } from '../../../base/stores/sceneStore.ts';
import { applyFix } from '../applyFix.ts';
import type { Advice } from './advice.ts';
import { adviceFor } from './advice.ts';
import { hasEnded, podsOf } from './podsOf.ts';
import { takeFix } from './takeFix.ts';

function Note({ file, advice }: { file: EditorFile; advice: Advice }) {
  const { t } = useTranslation('editor');
  const { code, line, params, fixed, about } = advice;
  const verdicts = useEditor(activeVerdicts);
  const loops = useCluster(
    (cluster) =>
      about !== undefined &&
      podsOf(verdicts, cluster).some((pod) => hasEnded(pod) && pod.workload === about),
  );
  // The restart loop is explained once it has begun, by this note or by its scene on the map.
  const hasScene = useScene((s) => s.scene?.kind === 'offers');
  if (code === 'shell' && (!loops || hasScene)) return null;
  const fix = (text: string): void =>
    code === 'shell' ? void applyFix(file.name, text) : takeFix(file, text);
  return (
    <li className={loops ? 'editor-note fail' : 'editor-note'}>
      {loops ? <Mark name="crashloop" /> : <Lightbulb size={16} aria-hidden />}
      <div>
        {loops && <b>{t('loops', { name: about })} </b>}
        <Button look="link" onClick={() => revealLine(line)}>
          {t('line', { line })}
        </Button>{' '}
        {t(`advice.${code}`, params)}{' '}
        {fixed !== undefined && (
          <Button
            look={loops ? 'primary' : 'outlined'}
            size="multiline"
            className="fix"
            data-id={`fix/${code}`}
            onClick={() => fix(fixed)}
          >
            {t(computedKey(`editor:fix.${code}`), params)}
          </Button>
        )}
      </div>
    </li>
  );
}

/** Short notes about the manifest, with a fix in one press where there is one. */
export function AdviceList({ file }: { file: EditorFile }) {
  const { t } = useTranslation('editor');
  const advice = useMemo(() => adviceFor(file.text).slice(0, 3), [file.text]);
  if (advice.length === 0) return null;
  return (
    <ul aria-label={t('notes')}>
      {advice.map((a, i) => (
        <Note key={`${a.code} ${i}`} file={file} advice={a} />
      ))}
    </ul>
  );
}
