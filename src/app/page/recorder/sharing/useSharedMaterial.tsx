import { useMemo } from 'react';
import { useTranslation } from 'react-i18next';
import { SharedContents } from '../../../panels/share/SharedContents.tsx';
import { useChoice } from '../../../panels/share/useChoice.ts';
import { sharedMaterial } from './sharedMaterial.ts';

/**
 * Returns the list in which the user chooses the files of lessons, lectures or experiments, and their
 * texts once that is decided. `sources` must be the same array while nothing changes.
 */
export function useSharedMaterial(sources: readonly string[]) {
  const { t } = useTranslation('fileChoice');
  const material = useMemo(() => sharedMaterial(sources), [sources]);
  const choosing = useChoice(material.files, material.history);
  const { choice } = choosing;
  const hasPrivate = choice.files.some(
    ({ name, isPrivate, hasSecret }) => (isPrivate || hasSecret) && !choice.excluded.has(name),
  );
  return {
    shared: useMemo(() => material.share(choice), [material, choice]),
    fileList: (
      <>
        <SharedContents {...choosing} of="material" remains={() => true} />
        {hasPrivate && <p className="warning-note">{t('contained')}</p>}
        {material.hasRequests && <p className="warning-note">{t('requests')}</p>}
      </>
    ),
  };
}
