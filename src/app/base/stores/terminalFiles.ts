import { create } from 'zustand';
import type { SavedFiles } from '../../../clients/terminal/HomeFiles.ts';
import type { SavedKubeconfig } from '../../../clients/terminal/OwnKubeconfig.ts';
import type { Storable } from '../../../clients/terminal/Storable.ts';
import { noteFileWork } from './workStore.ts';

/** The text of a file that is open in `vi` or `nano`, and has changes that are not saved. */
export interface UnsavedBuffer {
  readonly name: string;
  readonly text: string;
}

/** What the user has written in the terminal, apart from the editor's files. */
export interface TerminalFiles {
  readonly files?: SavedFiles;
  readonly kubeconfig?: SavedKubeconfig;
  readonly buffers?: readonly UnsavedBuffer[];
  /** For each file that a command has written, the editor's files whose content it may have. */
  readonly sources?: ReadonlyMap<string, readonly string[]>;
  /** The earlier names of each renamed file, which the history still uses. */
  readonly formerNames?: ReadonlyMap<string, readonly string[]>;
}

/** The visit stores this. It stands between the two because the terminal's code loads late. */
export const useTerminalFiles = create<TerminalFiles>(() => ({}));

/** A visit that came from a backup has objects instead of maps. */
function asMap(names: object): ReadonlyMap<string, readonly string[]> {
  return names instanceof Map ? names : new Map(Object.entries(names));
}

/** Takes over what an earlier visit stored. */
export function restoreTerminalFiles(stored: TerminalFiles): void {
  const { sources, formerNames } = stored;
  useTerminalFiles.setState({
    ...stored,
    ...(sources && { sources: asMap(sources) }),
    ...(formerNames && { formerNames: asMap(formerNames) }),
  });
}

/** Returns the editor's files from which a file was made. */
export function sourcesOf(name: string): readonly string[] {
  return useTerminalFiles.getState().sources?.get(name) ?? [];
}

/** Records from which files a file was made. */
export function setSources(name: string, names: readonly string[]): void {
  const others = names.filter((other) => other !== name);
  if (others.join('\0') === sourcesOf(name).join('\0')) return;
  const sources = new Map(useTerminalFiles.getState().sources);
  if (others.length > 0) sources.set(name, others);
  else sources.delete(name);
  useTerminalFiles.setState({ sources });
}

/** Returns the names that a file had before it was renamed. */
export function formerNamesOf(name: string): readonly string[] {
  return useTerminalFiles.getState().formerNames?.get(name) ?? [];
}

/** Returns a name, and those of the files that were once called so. */
export function withLaterNames(name: string): readonly string[] {
  const renamed = [...(useTerminalFiles.getState().formerNames ?? [])];
  return [name, ...renamed.flatMap(([now, former]) => (former.includes(name) ? now : []))];
}

/** Records the earlier names of files, given as pairs of an old and a new name. */
export function noteRenamed(pairs: readonly (readonly [from: string, to: string])[]): void {
  const formerNames = new Map(useTerminalFiles.getState().formerNames);
  for (const [from] of pairs) formerNames.delete(from);
  for (const [from, to] of pairs)
    formerNames.set(to, [...new Set([from, ...formerNamesOf(from), ...formerNamesOf(to)])]);
  useTerminalFiles.setState({ formerNames });
}

/** Follows files that are renamed. */
export function moveSources(moved: (name: string) => string): void {
  const { sources } = useTerminalFiles.getState();
  if (!sources) return;
  const entries = [...sources].map(([name, names]) => [moved(name), names.map(moved)] as const);
  useTerminalFiles.setState({ sources: new Map(entries) });
}

/** Loads a part of the terminal from the visit, now or once that is restored, and stores its changes. */
export function keepInVisit<Part extends Exclude<keyof TerminalFiles, 'sources'>>(
  part: Part,
  storable: Storable<NonNullable<TerminalFiles[Part]>>,
): void {
  let known: TerminalFiles[Part] | undefined;
  const load = (stored: TerminalFiles): void => {
    const saved = stored[part];
    if (saved && saved !== known) storable.load(saved);
    known = saved;
  };
  load(useTerminalFiles.getState());
  useTerminalFiles.subscribe(load);
  storable.onChange = () => {
    known = storable.save();
    useTerminalFiles.setState({ [part]: known });
    noteFileWork();
  };
}
