import type { Extension } from '@codemirror/state';
import { CodeMirror, Vim } from '@replit/codemirror-vim';
import { Draft } from './Draft.ts';

/** A command with more steps, or a longer vertical move, does not measure the screen any more. */
const MEASURED_MAX = 100;

/** The draft of each editor whose command is running. */
const drafts = new WeakMap<object, Draft>();

/** Runs work on the editor's real view, which then has the edits that the command has made so far. */
export function withView(cm: object, work: () => void): void {
  const draft = drafts.get(cm);
  if (draft) draft.withView(work);
  else work();
}

for (const [name, short] of [
  ['undo', 'u'],
  ['redo', 'red'],
] as const) {
  const run = CodeMirror.commands[name];
  const runOnView = (cm: object): void => withView(cm, () => run(cm as CodeMirror));
  CodeMirror.commands[name] = runOnView;
  Vim.defineEx(name, short, runOnView);
}

/** Makes each Vim command of an editor one transaction. `extensions` returns those that editing needs. */
export function draftCommands(cm: CodeMirror, extensions: () => Extension): void {
  const view = cm.cm6;
  const operation = cm.operation.bind(cm);
  const scroll = cm.scrollIntoView.bind(cm);
  const moveVertically = cm.findPosV.bind(cm);
  const measure = cm.charCoords.bind(cm);
  const isLong = (): boolean => (drafts.get(cm)?.steps ?? 0) > MEASURED_MAX;
  cm.operation = (work) =>
    operation(() => {
      if (drafts.has(cm)) return work();
      const draft = new Draft(cm, extensions);
      drafts.set(cm, draft);
      cm.cm6 = draft.asView;
      try {
        return work();
      } finally {
        drafts.delete(cm);
        cm.cm6 = view;
        draft.commit();
      }
    });
  cm.scrollIntoView = (position, margin) => {
    const draft = drafts.get(cm);
    if (draft) draft.scrollToCursor();
    else scroll(position, margin);
  };
  // The library measures for each line that `j` or `k` passes, which needs an updated view.
  cm.findPosV = (start, amount, unit, goalColumn) =>
    unit === 'line' && (isLong() || Math.abs(amount) > MEASURED_MAX)
      ? cm.clipPos({ line: start.line + amount, ch: start.ch })
      : moveVertically(start, amount, unit, goalColumn);
  cm.charCoords = (position, mode) => {
    if (!isLong()) return measure(position, mode);
    const top = position.line * view.defaultLineHeight;
    const left = position.ch * view.defaultCharacterWidth;
    return { left, top, bottom: top + view.defaultLineHeight };
  };
}
