import { useTranslation } from 'react-i18next';
import { Segmented } from '../../../base/kit/choices.tsx';
import { showNow, useDiagramOpen, useDraft, wantDraft } from '../../../base/stores/draftStore.ts';
import './draftSwitch.css';

const PICTURES = ['now', 'draft'] as const;

/** Switches the diagram between the cluster and the draft of the open file. */
export function DraftSwitch() {
  const { t } = useTranslation('editor');
  const isOffered = useDraft((state) => state.isOffered || state.draft !== undefined);
  const chosen = useDraft(({ wanted, shows, isUpdating }) =>
    wanted === 'button' || isUpdating ? 'draft' : shows,
  );
  if (!useDiagramOpen() || !isOffered) return null;
  return (
    <Segmented
      className="draft-switch"
      label={t('picture')}
      idPrefix="picture"
      values={PICTURES}
      value={chosen}
      textOf={(picture) => t(`picture.${picture}`)}
      onChoose={(picture) => (picture === 'draft' ? wantDraft() : showNow())}
    />
  );
}
