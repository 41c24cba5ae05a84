import { useEffect, useMemo } from 'react';
import { useTranslation } from 'react-i18next';
import type { KubeObject } from '../../../../engine/api/meta/ObjectMeta.ts';
import { editableText } from '../../../../engine/kubectl/apply/editableText.ts';
import type { ReachGate } from '../../../../protocol/reach.ts';
import { Button } from '../../../base/kit/Button.tsx';
import { useIsPinned } from '../../../base/kit/pinnable.ts';
import { YamlLine } from '../../../base/kit/YamlLine.tsx';
import { fileWith } from '../../../panels/editor/change/findObject.ts';
import { lightFields, showField } from '../../../panels/editor/text/showField.ts';
import { useAsked } from '../../../base/session/useAsked.ts';
import { namespaceOf, useContextOf } from '../../../base/stores/contextStore.ts';
import { unlightLines, useEditor } from '../../../base/stores/editorStore.ts';
import { excerptOf } from './excerptOf.ts';

interface Props {
  readonly lines: NonNullable<ReachGate['lines']>;
  /** They are lit in the editor too. */
  readonly decides: boolean;
  readonly drops: boolean;
}

/** The deciding lines of a policy, from an open file that has them or else from the cluster. */
export function PolicyLines({ lines, decides, drops }: Props) {
  const { t } = useTranslation('reach');
  const namespace = useContextOf(namespaceOf);
  const files = useEditor((s) => s.files);
  // A still shows another moment than the editor's files.
  const isStill = useIsPinned();
  const inFile = useMemo(() => {
    const file = files.length > 0 && !isStill ? fileWith(lines.policy) : undefined;
    const excerpt = file && excerptOf(file.text, lines, namespace);
    return excerpt && { file, excerpt };
  }, [files, lines, namespace, isStill]);
  const stored = useAsked(inFile ? undefined : { ask: 'object', key: lines.policy }, lines).value
    ?.object as KubeObject | undefined;
  const excerpt = useMemo(
    () => inFile?.excerpt ?? (stored && excerptOf(editableText(stored), lines, namespace)),
    [inFile, stored, lines, namespace],
  );
  useEffect(() => {
    const file = decides && !isStill ? fileWith(lines.policy) : undefined;
    if (!file) return undefined;
    // The editor scrolls to the first field: the rule, not the selector.
    lightFields(file, lines.policy, lines.lit.toReversed());
    const { lit } = useEditor.getState();
    return () => unlightLines(lit);
  }, [decides, lines, isStill]);
  if (!excerpt) return null;
  return (
    <Button
      look="row"
      className="reach-lines"
      data-refuses={(decides && drops) || undefined}
      title={t('showInEditor')}
      onClick={() => void showField(lines.policy, lines.lit.at(-1)!)}
    >
      <span className="sr">{t('showInEditor')}</span>
      {excerpt.map(({ number, text, lit }, i) => {
        const isAfterGap = i > 0 && excerpt[i - 1]!.number < number - 1;
        return (
          <span
            key={number}
            data-lit={lit}
            translate="no"
            data-gap={isAfterGap}
            data-line={inFile && number}
          >
            <span>
              <YamlLine text={text} />
            </span>
          </span>
        );
      })}
    </Button>
  );
}
