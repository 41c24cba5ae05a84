import { useEffect, useRef } from 'react';
import { pageClock } from '../../../base/kit/pageClock.ts';
import { offerDraft, useDiagramOpen } from '../../../base/stores/draftStore.ts';
import { useEditor } from '../../../base/stores/editorStore.ts';
import { useProject } from '../../../base/stores/lessonStore.ts';
import { isPlainManifest } from '../change/findObject.ts';
import { useDifferences } from '../change/useDifferences.ts';
import type { CheckedText } from '../diagnostics/followText.ts';
import { useUnapplied } from '../text/unapplied.ts';
import { Changes } from './Changes.tsx';
import './draft.css';
import { DraftFollower } from './DraftFollower.ts';
import { TEXT_MAX } from './fileDocuments.ts';
import { followFiles } from './followFiles.ts';
import { settleAfterPause } from './settleAfterPause.ts';
import { useFindings, useRejectionNumbers } from './useFindings.ts';
import { can, onPermission } from '../../../base/stores/permissions.ts';

let stopFiles: (() => void) | undefined;

/** The marks on the diagram and the tabs must outlast the editor, which a phone's panels replace. */
function followFilesIfAllowed(): void {
  if (can('draft')) return void (stopFiles ??= followFiles());
  stopFiles?.();
  stopFiles = undefined;
}

onPermission('draft', followFilesIfAllowed);

function BesideDiagram({ checked }: { checked: CheckedText }) {
  const follower = useRef<DraftFollower>(undefined);
  useEffect(() => {
    const made = (follower.current = new DraftFollower(pageClock));
    return () => made.stop();
  }, []);
  useEffect(() => {
    follower.current!.take(checked);
  }, [checked]);
  useEffect(() => {
    return settleAfterPause();
  }, []);
  useFindings(checked);
  useRejectionNumbers();
  return <Changes />;
}

function OfManifest({ checked }: { checked: CheckedText }) {
  const { file } = checked;
  const isUnapplied = useUnapplied(({ files }) =>
    checked.sent.some((one) => files.includes(one.file.id)),
  );
  const differs = useDifferences().length > 0;
  const isOffered = isUnapplied || differs || file.text.length > TEXT_MAX;
  useEffect(() => {
    if (!isOffered) return undefined;
    offerDraft(true);
    return () => offerDraft(false);
  }, [isOffered]);
  return useDiagramOpen() && <BesideDiagram checked={checked} />;
}

/** Compares the files with the cluster and, beside the diagram, follows the active one with its draft. */
export function Drafting({ checked }: { checked: CheckedText | undefined }) {
  useEffect(() => {
    followFilesIfAllowed();
  }, []);
  const hasDraft = useEditor(
    ({ active }) => checked?.file.id === active && isPlainManifest(checked.file),
  );
  // The draft of a folder stays while its files take turns in front.
  if (useProject()) return checked && <OfManifest checked={checked} />;
  return hasDraft && <OfManifest key={checked!.file.id} checked={checked!} />;
}
