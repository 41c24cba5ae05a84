import { useMemo } from 'react';
import { useTranslation } from 'react-i18next';
import type { KubeObject } from '../../../engine/api/meta/ObjectMeta.ts';
import { manifestYaml, objectYaml } from '../../../engine/kubectl/print/objectYaml.ts';
import { Button } from '../../base/kit/Button.tsx';
import { CopyButton } from '../../base/kit/CopyButton.tsx';
import { openFile } from '../../base/stores/editorStore.ts';
import { Verbatim } from '../../base/kit/Verbatim.tsx';
import { can } from '../../base/stores/permissions.ts';

/** The object's YAML, with buttons that copy it and open it in the editor. */
export function YamlTab({ name, object }: { name: string; object: unknown }) {
  const { t } = useTranslation('inspector');
  const text = useMemo(() => (object ? objectYaml(object) : ''), [object]);
  if (text === '') return <p className="dim">{t('loading')}</p>;
  return (
    <>
      <p className="flex-row">
        {can('change') && (
          <Button onClick={() => openFile(name, manifestYaml(object as KubeObject))}>
            {t('openInEditor')}
          </Button>
        )}
        <CopyButton text={text}>{(copied) => t(copied ? 'copied' : 'copy')}</CopyButton>
      </p>
      <Verbatim className="subject-yaml code-block">{text}</Verbatim>
    </>
  );
}
