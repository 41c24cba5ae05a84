import { useEffect, useMemo } from 'react';
import { useTranslation } from 'react-i18next';
import type { KubeObject } from '../../../../engine/api/meta/ObjectMeta.ts';
import { editableText } from '../../../../engine/kubectl/apply/editableText.ts';
import { Button } from '../../../base/kit/Button.tsx';
import { fileWith } from '../../../panels/editor/change/findObject.ts';
import { lightFields, showField } from '../../../panels/editor/text/showField.ts';
import { useAsked } from '../../../base/session/useAsked.ts';
import { namespaceOf, useContextOf } from '../../../base/stores/contextStore.ts';
import { unlightLines, useEditor } from '../../../base/stores/editorStore.ts';
import { excerptOf } from './excerptOf.ts';
import { Controls } from '../../../base/draw/Controls.tsx';
import { ExcerptLines } from './ExcerptLines.tsx';
import type { LinesProps } from './CellPanel.tsx';

/** The deciding lines of a policy, from an open file that has them or else from the cluster. */
export function PolicyLines({ lines, decides, drops }: LinesProps) {
  const { t } = useTranslation('reach');
  const namespace = useContextOf(namespaceOf);
  const files = useEditor((s) => s.files);
  const inFile = useMemo(() => {
    const file = files.length > 0 ? fileWith(lines.policy) : undefined;
    const excerpt = file && excerptOf(file.text, lines, namespace);
    return excerpt && { file, excerpt };
  }, [files, lines, namespace]);
  const stored = useAsked(inFile ? undefined : { ask: 'object', key: lines.policy }, lines).value
    ?.object as KubeObject | undefined;
  const excerpt = useMemo(
    () => inFile?.excerpt ?? (stored && excerptOf(editableText(stored), lines, namespace)),
    [inFile, stored, lines, namespace],
  );
  useEffect(() => {
    const file = decides ? fileWith(lines.policy) : undefined;
    if (!file) return undefined;
    // The editor scrolls to the first field: the rule, not the selector.
    lightFields(file, lines.policy, lines.lit.toReversed());
    const { lit } = useEditor.getState();
    return () => unlightLines(lit);
  }, [decides, lines]);
  if (!excerpt) return null;
  const rows = <ExcerptLines excerpt={excerpt} isNumbered={!!inFile} />;
  const look = { className: 'reach-lines', 'data-refuses': (decides && drops) || undefined };
  return (
    <Controls instead={<div {...look}>{rows}</div>}>
      <Button
        look="row"
        {...look}
        title={t('showInEditor')}
        onClick={() => void showField(lines.policy, lines.lit.at(-1)!)}
      >
        <span className="sr">{t('showInEditor')}</span>
        {rows}
      </Button>
    </Controls>
  );
}
