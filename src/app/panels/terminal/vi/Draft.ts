import type { ChangeSet, Extension, StateEffect, TransactionSpec } from '@codemirror/state';
import { EditorState, Transaction } from '@codemirror/state';
import type { EditorView, ViewUpdate } from '@codemirror/view';
import type { CodeMirror } from '@replit/codemirror-vim';

/** Joins changes in halves. Joining them one by one would take quadratic time. */
function composed(changes: readonly ChangeSet[]): ChangeSet {
  if (changes.length === 1) return changes[0]!;
  const half = changes.length >> 1;
  return composed(changes.slice(0, half)).compose(composed(changes.slice(half)));
}

/**
 * Collects the edits of one Vim command on a state without a view or a history, and gives them to
 * the view as one transaction. The library makes several transactions for each line that it edits.
 */
export class Draft {
  /** Takes the place of the view in the library. What only the view knows is read after a commit. */
  readonly asView: EditorView;
  /** The number of transactions that the command has made. */
  steps = 0;
  readonly #cm: CodeMirror;
  readonly #view: EditorView;
  readonly #extensions: () => Extension;
  #state: EditorState | undefined;
  #changes: ChangeSet[] = [];
  #effects: StateEffect<unknown>[] = [];
  #hasMoved = false;
  #scrolls = false;

  /** `extensions` returns those that editing needs, such as the indentation. */
  constructor(cm: CodeMirror, extensions: () => Extension) {
    const view = cm.cm6;
    this.#cm = cm;
    this.#view = view;
    this.#extensions = extensions;
    const own: Readonly<Record<string | symbol, unknown>> = {
      contentDOM: view.contentDOM,
      focus: () => view.hasFocus || view.focus(),
      dispatch: (spec: TransactionSpec | Transaction) =>
        this.#apply(spec instanceof Transaction ? spec : this.#current.update(spec)),
    };
    this.asView = new Proxy(view, {
      get: (_, name) => {
        if (name === 'state') return this.#current;
        if (Object.hasOwn(own, name)) return own[name];
        this.commit();
        const value: unknown = Reflect.get(view, name);
        return typeof value === 'function' ? (value.bind(view) as unknown) : value;
      },
    });
  }

  /** Lets the next commit scroll to the cursor. */
  scrollToCursor(): void {
    this.#scrolls = true;
  }

  /** Gives the view what has happened so far. The draft goes on from the view's state. */
  commit(): void {
    const spec: TransactionSpec = {
      ...(this.#changes.length > 0 && { changes: composed(this.#changes) }),
      ...(this.#hasMoved && { selection: this.#current.selection }),
      effects: this.#effects,
      scrollIntoView: this.#scrolls,
    };
    const isDue = spec.changes ?? (this.#hasMoved || this.#scrolls || this.#effects.length > 0);
    this.#state = undefined;
    this.#changes = [];
    this.#effects = [];
    this.#hasMoved = this.#scrolls = false;
    if (!isDue) return;
    // The library has moved its marks with each change already.
    // oxlint-disable-next-line typescript/unbound-method -- it is put back on the same object
    const { onChange } = this.#cm;
    this.#cm.onChange = () => undefined;
    try {
      this.#view.dispatch(spec);
    } finally {
      this.#cm.onChange = onChange;
    }
  }

  /** Runs work that needs the view itself or its history. */
  withView(work: () => void): void {
    this.commit();
    this.#cm.cm6 = this.#view;
    try {
      work();
    } finally {
      this.#cm.cm6 = this.asView;
    }
  }

  get #current(): EditorState {
    const { doc, selection } = this.#view.state;
    return (this.#state ??= EditorState.create({ doc, selection, extensions: this.#extensions() }));
  }

  #apply(transaction: Transaction): void {
    const { state, changes, selection, effects, docChanged, scrollIntoView } = transaction;
    this.steps++;
    this.#state = state;
    this.#effects.push(...effects);
    this.#scrolls ||= scrollIntoView;
    this.#hasMoved ||= selection !== undefined;
    if (docChanged) {
      this.#changes.push(changes);
      this.#cm.onChange({ changes } as ViewUpdate);
    }
    if (selection) this.#cm.onSelectionChange();
  }
}
