import { Tabs } from 'radix-ui';
import { useMemo } from 'react';
import { useTranslation } from 'react-i18next';
import { CloseButton } from '../../../base/kit/Button.tsx';
import { Dialog } from '../../../base/kit/Dialog.tsx';
import type { ExperimentEntry } from '../../../base/experimentFiles/ExperimentEntry.ts';
import {
  isCourseExperiment,
  isPrivateExperiment,
} from '../../../base/experimentFiles/experimentNames.ts';
import { encodeText } from '../../../base/link/shareCode.ts';
import { usePacked } from '../../../panels/share/usePacked.ts';
import { LinkResult } from '../../../panels/share/LinkResult.tsx';
import { LoopbackNote } from '../../../panels/share/LoopbackNote.tsx';
import { pageAddress } from '../../../panels/share/makeShare.ts';
import type { LinkDraft } from '../../../panels/share/snippets.ts';
import { useSharedMaterial } from './useSharedMaterial.tsx';
import '../../../panels/share/share.css';

function draftOf(searchParams: URLSearchParams, experiment: string): LinkDraft {
  const names = experiment ? ['case', 'values'] : ['experiment', 'case', 'values'];
  return {
    page: pageAddress(),
    query: Object.fromEntries(names.map((name) => [name, searchParams.get(name) ?? ''])),
    steps: [],
    ...(experiment && { experiment }),
  };
}

interface Props {
  readonly entry: ExperimentEntry;
  readonly onClose: () => void;
}

/** Shares the open experiment with the chosen values, as a link or an embed. */
export function ExperimentShare({ entry: { name, source }, onClose }: Props) {
  const { t } = useTranslation('share');
  const isOwn = isPrivateExperiment(name) || isCourseExperiment(name);
  const { shared, fileList } = useSharedMaterial(
    useMemo(() => (isOwn ? [source] : []), [isOwn, source]),
  );
  const code = usePacked(shared?.[0] ?? '', encodeText);
  const query = new URLSearchParams(window.location.search);
  const draft = draftOf(query, code);
  const predict = query.get('predict') ?? '';
  return (
    <Dialog
      className="share"
      title={t('experiment.title')}
      about={t('experiment.about')}
      onClose={onClose}
    >
      {fileList}
      {(!isOwn || code !== '') && (
        <Tabs.Root className="share-column" defaultValue="link">
          <Tabs.List className="tabs">
            <Tabs.Trigger value="link">{t('experiment.link')}</Tabs.Trigger>
            <Tabs.Trigger value="embed" data-id="tab/share-embed">
              {t('tab.embed')}
            </Tabs.Trigger>
          </Tabs.List>
          <Tabs.Content value="link">
            <LinkResult
              draft={{ ...draft, query: { ...draft.query, predict } }}
              panels={undefined}
            />
          </Tabs.Content>
          <Tabs.Content value="embed">
            <LinkResult draft={draft} panels="experiment" />
          </Tabs.Content>
        </Tabs.Root>
      )}
      <LoopbackNote />
      <CloseButton className="dialog-corner" onClick={onClose} />
    </Dialog>
  );
}
