import { DraftFrame } from './DraftFrame.tsx';
import { DraftNumbers } from './DraftNumbers.tsx';
import { drawnDraft } from './drawnDraft.ts';
import { withEditorMarks } from './withEditorMarks.ts';
import './draft.css';

/** What the diagram needs only once the editor is used. It loads as one, so a draft never appears without its frame. */
export const draftCode = { DraftFrame, DraftNumbers, drawnDraft, withEditorMarks };
