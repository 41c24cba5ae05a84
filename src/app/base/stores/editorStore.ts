import { create } from 'zustand';
import { normalizeFileName } from '../../../engine/shell/fileNames.ts';
import { Timer } from '../kit/Timer.ts';
import { pageClock } from '../kit/pageClock.ts';
import { storage } from '../kit/storage.ts';
import NGINX from '../../../course/scenarios/firstPod.yaml?raw';
import UBUNTU from '../../../course/scenarios/templates/ubuntu.yaml?raw';
import { can } from './permissions.ts';
import type { Finding } from '../../../protocol/problems.ts';

/** A manifest in the editor. */
export interface EditorFile {
  readonly id: number;
  /** `ubuntu.yaml` */
  readonly name: string;
  /** The name that the page has chosen. While the file has it, a paste over the whole text renames the file. */
  readonly autoName?: string | undefined;
  readonly text: string;
  /** What the terminal reads until the text is edited, if that differs: a mark, UTF-16, mixed line ends, comments that are not UTF-8. */
  readonly content?: string | undefined;
  /** It has no tab. The active file is never closed. */
  readonly isClosed?: true | undefined;
  /** It belongs to a lecture's live demo, and is not stored. An edit makes it the user's own. */
  readonly isLent?: true | undefined;
  /** For converted manifests: the name of their Compose file, and their text before any edit. */
  readonly converted?: { readonly from: string; readonly text: string } | undefined;
}

/** The result for one document or problem, with its line and original message. */
export interface Verdict {
  /** It is the first refusal of a kind that the add-on gateway would define. */
  readonly needsGateway?: boolean;
  readonly ok: boolean;
  readonly line: number;
  /** The file that has the line, if a kustomization has read it from another one. */
  readonly file?: string;
  /** The text in which the line was counted. */
  readonly text?: string | undefined;
  readonly column?: number;
  readonly message: string;
  /** The result for its object. Warnings and an object's further problems have none. */
  readonly verb?: 'created' | 'configured' | 'unchanged' | 'failed';
  /** The key of an accepted object: `Pod/default/nginx`. */
  readonly object?: string;
  /** The key of a rejected object, if its document names one. */
  readonly rejected?: string;
  /** Returns whether a problem only follows from this error. Its code is loaded with that of Apply. */
  readonly causes?: (problem: Finding) => boolean;
  /** Set when only a new object can take the change: its key, and the manifest. */
  readonly recreate?: { readonly object: string; readonly text: string };
}

interface EditorState {
  readonly files: readonly EditorFile[];
  readonly active: number;
  /** Files that are no text, by name. Only the terminal can read them. */
  readonly binaries: ReadonlyMap<string, string>;
  /** The visitor's own files, while a lesson has the editor. */
  readonly aside?: readonly EditorFile[] | undefined;
  /** The results of the last Apply, by file. */
  readonly verdicts: Readonly<Record<number, readonly Verdict[]>>;
  /** Key of the last Apply's main object: `Pod/default/ubuntu`, or ''. */
  readonly applied: string;
  /** Why the saved files could not be read; '' when they could. */
  readonly broken: string;
  /** A line of the active file to scroll to; with `focus` the caret goes there. The text resets it. */
  readonly reveal:
    | { readonly line: number; readonly column?: number; readonly focus: boolean }
    | undefined;
  /** Lines of the active file that something elsewhere on the page is about. */
  readonly lit: readonly number[];
  /** `blue` for lines that are being used, `amber` for lines that block. */
  readonly litTone: 'blue' | 'amber';
  /** The files are those of a first visit, and none was edited, opened or put in front. */
  readonly untouched: boolean;
}

/** Where the files are kept between visits. */
const FILES_KEY = 'kubarium.files.1';

/** Returns the fields of a name that the user has not chosen. */
export function autoNamed(name: string): Pick<EditorFile, 'name' | 'autoName'> {
  return { name, autoName: name };
}

/** The file that is in front at a first visit. */
export const FIRST_FILE: EditorFile = { id: 1, ...autoNamed('nginx.yaml'), text: NGINX.trimEnd() };
const UBUNTU_FILE: EditorFile = { id: 2, ...autoNamed('ubuntu.yaml'), text: UBUNTU };
/** The files of a first visit. */
export const FIRST_FILES = [FIRST_FILE, UBUNTU_FILE];

/** Returns whether a file is one of those of a first visit, unedited. */
export function isExample(file: EditorFile): boolean {
  return FIRST_FILES.some((f) => f.text === file.text);
}

function isUntouched(s: Pick<EditorState, 'files' | 'active'>): boolean {
  const same = s.files.length === FIRST_FILES.length && s.files.every(isExample);
  return same && s.active === FIRST_FILE.id;
}

/** Returns whether a stored value is one of the editor's files. */
export function isFile(f: unknown): f is EditorFile {
  const { id, name, text } = (f ?? {}) as Partial<EditorFile>;
  return typeof id === 'number' && typeof name === 'string' && typeof text === 'string';
}

/**
 * Normalizes the names of stored files, which older releases kept as they came. A name that is then
 * the same as another, or as one of `others`, gets a number.
 */
function withNormalNames<File extends Pick<EditorFile, 'name' | 'converted'>>(
  files: readonly File[],
  others: readonly Pick<EditorFile, 'name'>[] = [],
): readonly File[] {
  if (files.every(({ name }) => name === normalizeFileName(name))) return files;
  const taken = [...files, ...others];
  return files.map((file) => {
    const normal = normalizeFileName(file.name);
    const name = normal === file.name ? normal : freeName(taken, normal);
    const { converted } = file;
    taken.push({ name });
    return {
      ...file,
      name,
      converted: converted && { ...converted, from: normalizeFileName(converted.from) },
    };
  });
}

/** Returns the state in which a file is active and has a tab, or else the first one that has a tab. */
function inFront(files: readonly EditorFile[], id: number): Pick<EditorState, 'files' | 'active'> {
  const file = files.find((f) => f.id === id) ?? files.find((f) => !f.isClosed) ?? files[0]!;
  const opened =
    file.isClosed && files.map((f) => (f === file ? { ...f, isClosed: undefined } : f));
  return { files: opened ?? files, active: file.id };
}

function restore(): Pick<EditorState, 'files' | 'active' | 'broken'> {
  const fresh = { files: FIRST_FILES, active: FIRST_FILE.id, broken: '' };
  let saved: string | null = null;
  try {
    saved = storage.read(FILES_KEY);
    if (saved === null) return fresh;
    const { files, active } = JSON.parse(saved) as { files: unknown; active: number };
    if (!Array.isArray(files) || !files.every(isFile) || files.length === 0) {
      return { ...fresh, broken: saved.slice(0, 200) };
    }
    return { ...inFront(withNormalNames(files), active), broken: '' };
  } catch (error) {
    return { ...fresh, broken: saved === null ? '' : String(error) };
  }
}

const restored = restore();

/** The files with which a new visit begins. The first release stored files nowhere else. */
export const SAVED_FILES: Pick<EditorState, 'files' | 'active'> = restored;

export const useEditor = create<EditorState>(() => ({
  ...restored,
  binaries: new Map(),
  untouched: isUntouched(restored),
  verdicts: {},
  applied: '',
  reveal: undefined,
  lit: [],
  litTone: 'blue',
}));

const timer = new Timer(pageClock);
useEditor.subscribe((s, old) => {
  if (s.files === old.files && s.active === old.active) return;
  if (s.untouched && !isUntouched(s)) useEditor.setState({ untouched: false });
  timer.set(saveFiles, 300);
});

/** The visit keeps its files itself; those in `localStorage` are what a new visit begins with. */
let kept = false;

export function filesAreKept(): void {
  kept = true;
}

/** Longer files are not carried over to new visits. */
const SHARED_MAX = 1_000_000;

let savesFiles = true;

/** Starts with ubuntu.yaml alone and leaves the saved files untouched: for links and blocks. */
export function ignoreSavedFiles(): void {
  savesFiles = false;
  useEditor.setState({ files: [UBUNTU_FILE], active: UBUNTU_FILE.id, broken: '' });
}

/** Removes the files with which new visits begin, so that deleted work does not come back. */
export function forgetSavedFiles(): void {
  timer.clear();
  storage.remove(FILES_KEY);
}

/** Returns the files that are stored, and the one of them that is in front. */
export function storedFiles(): Pick<EditorState, 'files' | 'active'> {
  const { files, active } = useEditor.getState();
  const own = files.filter((file) => !file.isLent);
  if (own.length === files.length) return { files, active };
  return inFront(own.length > 0 ? own : FIRST_FILES, active);
}

/** Writes the files to the browser's storage. */
export function saveFiles(): void {
  // A lesson's files are no part of a new visit.
  if (!savesFiles || !can('ownFiles') || useEditor.getState().aside) return;
  const { files, active } = storedFiles();
  if (kept && files.reduce((n, f) => n + (f.content ?? f.text).length, 0) > SHARED_MAX) return;
  storage.write(FILES_KEY, JSON.stringify({ files, active }));
}

/** The file that is shown. */
export function activeFile(s: Pick<EditorState, 'files' | 'active'>): EditorFile {
  return s.files.find((f) => f.id === s.active) ?? s.files[0]!;
}

const NONE: readonly Verdict[] = [];

/** The results of the active file's last Apply. */
export function activeVerdicts(s: EditorState): readonly Verdict[] {
  return s.verdicts[activeFile(s).id] ?? NONE;
}

/** The last edit in the editor. Opening a file or writing it from the terminal is none. */
export const lastEdit = create<{ readonly file: number }>(() => ({ file: 0 }));

/** Stores a file's edited text, and its bytes if they differ. */
export function setText(id: number, text: string, content?: string): void {
  const { files } = useEditor.getState();
  const old = files.find((f) => f.id === id && f.text !== text);
  if (!old) return;
  useEditor.setState({
    files: files.map((f) => (f === old ? { ...f, text, content, isLent: undefined } : f)),
  });
  lastEdit.setState({ file: id });
}

/** Returns `web.yaml`, or `web-2.yaml` and so on when a file has that name. */
export function freeName(files: readonly Pick<EditorFile, 'name'>[], wanted: string): string {
  const taken = new Set(files.map((f) => f.name));
  for (let n = 1; ; n++) {
    const name = n === 1 ? wanted : wanted.replace(/(\.\w+)?$/, `-${n}$1`);
    if (!taken.has(name)) return name;
  }
}

/** Monaco keeps its undo history by id, so a new file must not get the id of a removed one. */
let highestRemovedId = 0;

/** Returns an id that no file has. */
export function nextId(s: Pick<EditorState, 'files' | 'aside'>): number {
  return Math.max(highestRemovedId, ...[...s.files, ...(s.aside ?? [])].map((f) => f.id)) + 1;
}

/** Replaces or creates the file with exactly this name; returns its id. */
export function writeFile(name: string, text: string, content?: string): number {
  const s = useEditor.getState();
  const there = s.files.find((f) => f.name === name);
  const id = there?.id ?? nextId(s);
  if (there?.text === text && there.content === content) return id;
  const file = {
    ...there,
    id,
    name,
    text,
    content,
    ...(there?.autoName && { autoName: undefined }),
    ...(there?.isLent && { isLent: undefined }),
  };
  useEditor.setState({
    files: there ? s.files.map((f) => (f === there ? file : f)) : [...s.files, file],
  });
  return id;
}

/** Records that a file has the latest manifests of a Compose file, or of none. */
export function markConverted(id: number, converted: EditorFile['converted']): void {
  useEditor.setState(({ files }) => ({
    files: files.map((file) => {
      if (file.id === id) return { ...file, converted };
      return converted && file.converted?.from === converted.from
        ? { ...file, converted: undefined }
        : file;
    }),
  }));
}

/** Records that a file belongs to a lecture. */
export function markLent(id: number): void {
  useEditor.setState(({ files }) => ({
    files: files.map((file) => (file.id === id ? { ...file, isLent: true } : file)),
  }));
}

/** The last request to bring a folded or hidden editor into view. */
export const editorShown = create<{ readonly isOptional: boolean } | undefined>(() => undefined);

/** Brings the editor into view. */
export function showEditor(): void {
  editorShown.setState({ isOptional: false }, true);
}

/** Brings the editor into view for a change that needs no attention. An embed may keep its picture instead. */
export function suggestEditor(): void {
  editorShown.setState({ isOptional: true }, true);
}

/** Opens a manifest in a file of its own; an existing one with the same text is shown instead. */
export function openFile(name: string, text: string, { isAutoNamed = false } = {}): void {
  useEditor.setState((s) => {
    const same = s.files.find((f) => f.text === text && (text !== '' || f.name.startsWith(name)));
    if (same) return inFront(s.files, same.id);
    const id = nextId(s);
    const taken = [...s.files, ...[...s.binaries.keys()].map((other) => ({ name: other }))];
    const free = freeName(taken, normalizeFileName(`${name}.yaml`));
    const named = isAutoNamed ? autoNamed(free) : { name: free };
    return { files: [...s.files, { id, ...named, text }], active: id };
  });
}

/** Returns the active file's id, or that of the nearest tab if the active one does not stay. */
function nearestTab(s: EditorState, stays: (id: number) => boolean): number | undefined {
  const at = s.files.indexOf(activeFile(s));
  const isTab = (file: EditorFile): boolean => !file.isClosed && stays(file.id);
  return (s.files.slice(at).find(isTab) ?? s.files.findLast(isTab))?.id;
}

/** Hides a file's tab, unless it is the only one. The file stays. */
export function closeFile(id: number): void {
  useEditor.setState((s) => {
    const active = nearestTab(s, (other) => other !== id);
    if (active === undefined) return s;
    return { files: s.files.map((f) => (f.id === id ? { ...f, isClosed: true } : f)), active };
  });
}

/** Adds, changes and removes files in one step. The editor always has a file, if only an empty one. */
export function setFiles(
  files: readonly EditorFile[],
  binaries = useEditor.getState().binaries,
): void {
  const s = useEditor.getState();
  const ids = new Set(files.map(({ id }) => id));
  for (const { id } of s.files) if (!ids.has(id)) highestRemovedId = Math.max(highestRemovedId, id);
  const all = files.length > 0 ? files : [{ id: nextId(s), ...autoNamed('new.yaml'), text: '' }];
  const verdicts = Object.entries(s.verdicts).filter(
    ([id]) => ids.has(Number(id)) || s.aside?.some((file) => file.id === Number(id)),
  );
  useEditor.setState({
    ...inFront(all, nearestTab(s, (id) => ids.has(id)) ?? 0),
    binaries,
    verdicts: Object.fromEntries(verdicts),
  });
}

/** Stores a file's Apply results. */
export function setVerdicts(id: number, verdicts: readonly Verdict[]): void {
  useEditor.setState((s) => ({ verdicts: { ...s.verdicts, [id]: verdicts } }));
}

/** Stores the key of the last Apply's main object. */
export function setApplied(applied: string): void {
  useEditor.setState({ applied });
}

/** Scrolls to a line of the active file. With `focus`, the caret goes there. */
export function revealLine(line: number, column = 1, focus = true): void {
  useEditor.setState({ reveal: { line, column, focus } });
}

/** Puts a file in front, if it exists. A closed one gets its tab back. */
export function activateFile(id: number): void {
  useEditor.setState((s) => (s.files.some((f) => f.id === id) ? inFront(s.files, id) : s));
}

/** Puts the file with this name in front, if it exists. */
export function activateFileNamed(name: string): void {
  const file = useEditor.getState().files.find((f) => f.name === name);
  if (file) activateFile(file.id);
}

/** Removes a file without keeping a copy. This is only for texts that the page itself has provided. */
export function discardFile(id: number): void {
  setFiles(useEditor.getState().files.filter((f) => f.id !== id));
}

/** Removes the unedited examples among these files that are not in front and were never applied. */
export function dropUnusedFiles(unwanted: readonly EditorFile[]): void {
  const examples = unwanted.filter(isExample);
  useEditor.setState(({ files, active, verdicts }) => ({
    files: files.filter((f) => !examples.includes(f) || f.id === active || verdicts[f.id]),
  }));
}

let restoredFiles: readonly EditorFile[] = [];

/** Returns whether a file is as it came from an earlier visit, a link or a lesson. The page does not know whether it was applied. */
export function isRestored({ id, text }: EditorFile): boolean {
  return restoredFiles.some((file) => file.id === id && file.text === text);
}

/** Takes over the files of an earlier visit, or exchanges them with a lesson's. */
export function restoreFiles(
  kept: Pick<EditorState, 'files' | 'active'> & Partial<Pick<EditorState, 'binaries' | 'aside'>>,
): void {
  const stored = [...(kept.binaries ?? [])].map(([name, content]) => ({ name, content }));
  const files = withNormalNames(kept.files, stored);
  const binaries = withNormalNames(stored, files);
  restoredFiles = files;
  useEditor.setState({
    ...kept,
    ...inFront(files, kept.active),
    ...(kept.aside && { aside: withNormalNames(kept.aside, binaries) }),
    ...(binaries !== stored && { binaries: new Map(binaries.map((f) => [f.name, f.content])) }),
    broken: '',
  });
}

/** Replaces or creates a file that is no text. */
export function writeBinary(name: string, content: string): void {
  useEditor.setState((s) => ({ binaries: new Map(s.binaries).set(name, content) }));
}

/** Removes a file that is no text. */
export function removeBinary(name: string): void {
  const binaries = new Map(useEditor.getState().binaries);
  if (binaries.delete(name)) useEditor.setState({ binaries });
}

/** Drops the Apply results of all files but those that `stays` accepts. */
export function dropVerdicts(stays: (id: number) => boolean = () => false): void {
  const kept = Object.entries(useEditor.getState().verdicts).filter(([id]) => stays(Number(id)));
  useEditor.setState({ verdicts: Object.fromEntries(kept) });
}

/** Records that the text has scrolled to the line that was asked for. */
export function endReveal(): void {
  useEditor.setState({ reveal: undefined });
}

/** Lights lines of the active file. */
export function setLitLines(lit: readonly number[], litTone = useEditor.getState().litTone): void {
  useEditor.setState({ lit, litTone });
}

/** Puts out these lines, unless others have been lit since. */
export function unlightLines(lit: readonly number[] | undefined): void {
  useEditor.setState((s) => (s.lit === lit ? { lit: [] } : s));
}

/** Puts a file in front and lights lines in it until the text or the file changes. */
export function lightLines(file: EditorFile, lit: readonly number[], focus: boolean): void {
  const line = lit[0]!;
  const front = inFront(useEditor.getState().files, file.id);
  useEditor.setState({ ...front, lit, litTone: 'blue', reveal: { line, focus } });
  const stop = useEditor.subscribe((now) => {
    if (now.lit === lit && now.active === file.id && activeFile(now).text === file.text) return;
    stop();
    unlightLines(lit);
  });
}
