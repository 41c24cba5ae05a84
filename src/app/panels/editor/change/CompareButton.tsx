import { useTranslation } from 'react-i18next';
import { useShallow } from 'zustand/react/shallow';
import { parseKey } from '../../../../protocol/keys.ts';
import { Button } from '../../../base/kit/Button.tsx';
import { RichText } from '../../../base/kit/RichText.tsx';
import { navigate } from '../../../base/screen/navigate.ts';
import { can } from '../../../base/stores/permissions.ts';
import { useApplication } from '../../../base/stores/applicationStore.ts';
import { comparing } from '../../../base/stores/comparing.ts';
import { activeFile, useEditor } from '../../../base/stores/editorStore.ts';
import { useView } from '../../../base/stores/viewStore.ts';
import { useApplying } from '../apply/applying.ts';
import { wantPicture } from '../apply/besideApply.ts';
import { workloadOf } from '../apply/subjectOf.ts';
import { wantComparison } from './comparisonWanted.ts';
import { appliedKeys, isPlainManifest } from './findObject.ts';
import { useDifferences } from './useDifferences.ts';
import './compareButton.css';

/** Offers Compare beside Apply, while an applied file differs from the cluster. An embed must show the view Application. */
export function CompareButton() {
  const { t } = useTranslation('compareButton');
  const { sent, pending } = useApplying();
  const isComparing = comparing();
  const showsTime = useApplication(({ shows }) => shows === 'time');
  const isInApplication = useView(({ view }) => view === 'application');
  const isInTime = isInApplication && showsTime;
  const keys = useEditor(useShallow((state) => appliedKeys(activeFile(state))));
  const isPlain = useEditor((state) => isPlainManifest(activeFile(state)));
  // After a reload, only the cluster tells whether a file has been edited.
  const differences = useDifferences();
  // A file whose objects are all deleted has no version to compare with.
  const differs = differences.some(
    ({ sort }) => sort !== 'object' || differences.length < keys.length,
  );
  // Another manifest is no edit. This does not parse the text, so the button stays while the user types.
  const isEdited = useEditor((state) => {
    const { id, text } = activeFile(state);
    return (sent[id] ?? text) !== text && keys.some((key) => text.includes(parseKey(key).name));
  });
  const isOffered =
    (differs || isEdited) && (isInApplication || can('switchViews')) && can('change');
  if (pending || !(isOffered || isComparing) || !isPlain) return null;
  const compare = (): void => {
    wantPicture();
    wantComparison(activeFile(useEditor.getState()));
    if (!isInTime)
      navigate({ view: 'application', show: 'time', subject: workloadOf(keys) ?? '', select: '' });
  };
  return (
    <>
      <p className="compare-edit-differs" data-id="compare/differs">
        {isComparing && <RichText text={t('differs')} />}
      </p>
      <Button
        className="apply-button compare-edit-button"
        data-id="button/compare-edit"
        title={t('about')}
        onClick={compare}
      >
        {t('compare')}
      </Button>
    </>
  );
}
