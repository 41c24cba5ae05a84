import { MAX_FILES, normalizeFileName } from '../../../../engine/shell/fileNames.ts';
import { fromBytes } from '../../../../engine/go/bytes.ts';
import { baseName } from '../../../../engine/shell/paths.ts';
import { MANIFEST_MAX } from '../../../../clients/kubectl/manifest/manifestMax.ts';
import { isProgressFile } from '../../../../course/lessons/Progress.ts';
import type { Problem } from '../../../../course/lessons/readDocument.ts';
import { fetchClicked } from '../../../base/kit/fetchLate.ts';
import { codeIn } from '../../../base/link/shareAddress.ts';
import { handedIn } from '../../../base/session/handedIn.ts';
import { showEditor } from '../../../base/stores/editorStore.ts';
import { notePasted } from '../../../base/stores/pastedFiles.ts';
import { useLive } from '../../../base/stores/liveStore.ts';
import { returnToMap, useView } from '../../../base/stores/viewStore.ts';
import { openBackup } from '../../../base/stores/visitStore.ts';
import { pathForDropped } from '../files/projectFolder.ts';
import { editorText, unusedName } from './fileContents.ts';
import type { Omitted, Refused } from '../files/filesNotes.ts';
import { setFilesNotes, showRefused } from '../files/filesNotes.ts';
import type { Folder } from '../files/folders.ts';
import { chosenFolder, droppedFolder } from '../files/folders.ts';
import { hasRoomFor, putFiles } from './putFiles.ts';
import { readZip } from './readZip.ts';
import type { Recognized } from './recognizeFile.ts';
import { recognizeFile } from './recognizeFile.ts';
import { pagePath } from '../../../base/link/pagePath.ts';
import { openFragment } from '../../../base/link/writeUrl.ts';

/** The files of one drop or file dialog, by where they go. */
interface Sorted {
  readonly contents: Map<string, string>;
  /** Lessons, course indexes, lectures and progress files. The page Lessons opens them. */
  readonly course: [name: string, text: string][];
  readonly refused: Refused[];
  readonly omitted: Omitted[];
}

function tell(refused: Refused): void {
  showRefused([refused]);
  showEditor();
}

/** Opens a saved run or a snapshot in place of the current cluster. */
async function openCluster(name: string, { kind, bytes, text }: Recognized): Promise<void> {
  if (useLive.getState().connection !== 'off') return tell({ code: 'served', params: { name } });
  const code = await fetchClicked(handedIn().loadOpenShared);
  showRefused([]);
  if (useView.getState().inPlace === 'lessons') returnToMap();
  if (kind === 'run') return void (await code?.openShared(codeIn(text), name));
  await code?.openSnapshot(bytes, name).catch((error: unknown) => {
    const why = error instanceof Error ? error.message : String(error);
    tell({ code: 'badSnapshot', params: { name, why } });
  });
}

/** Opens the parameters of a link with this page, wherever the link points. */
function openLink(text: string): void {
  const { search, hash } = new URL(text.trim().replace(/^[^?#]*/, ''), 'https://localhost/');
  if (/^#(?:lesson|lecture)=/.test(hash)) openFragment(hash);
  else window.open(`${pagePath()}${search}${hash}`, '_blank', 'noopener');
}

/** The terminal gets the bytes of a file in any case, and the editor its text if it has one. */
function sortContent(path: string, bytes: Uint8Array, into: Sorted): void {
  let name = normalizeFileName(pathForDropped(path));
  if (bytes.length > MANIFEST_MAX)
    return void into.refused.push({ code: 'tooLarge', params: { name } });
  const content = fromBytes(bytes);
  // Two zips, or two spellings of a name, can bring different files with one name.
  if ((into.contents.get(name) ?? content) !== content)
    name = unusedName(name, into.contents.keys());
  into.contents.set(name, content);
  const decoded = editorText(name, content);
  if ('refused' in decoded)
    into.refused.push({ code: decoded.refused, params: { name, line: decoded.line } });
}

/** Sorts a file that may be part of a project. Archives, tables and pictures stay files there. */
function sortFile(name: string, file: Recognized, into: Sorted): void {
  const { kind } = file;
  if (kind === 'course' || kind === 'progress') {
    const decoded = editorText(name, fromBytes(file.bytes));
    if ('refused' in decoded) sortContent(name, file.bytes, into);
    else into.course.push([kind === 'course' ? baseName(name) : name, decoded.text]);
  } else if (kind === 'tooLarge' || kind === 'data' || kind === 'backup')
    into.refused.push({ code: kind, params: { name } });
  else if (kind === 'run' || kind === 'snapshot')
    into.refused.push({ code: kind, params: { name }, open: () => void openCluster(name, file) });
  else sortContent(name, file.bytes, into);
}

/** Sorts a file that the user has named itself. */
async function sortLoose(name: string, file: Recognized, into: Sorted): Promise<void> {
  const { kind } = file;
  if (kind === 'link')
    into.refused.push({ code: kind, params: { name }, open: () => openLink(file.text) });
  else if (kind === 'classTable' || kind === 'whyTable' || kind === 'picture')
    into.refused.push({ code: kind, params: { name } });
  else if (kind === 'zip') await sortFolder(name, readZip(name, file.bytes), into);
  else sortFile(name, file, into);
}

/** The number of files that are read at the same time. */
const READS_MAX = 100;

/** Sorts the files of a folder or a zip. One that is no text is usual there, and is no error. */
async function sortFolder(name: string, folder: Folder | Refused, into: Sorted): Promise<void> {
  if ('code' in folder) return void into.refused.push(folder);
  const { files, omitted } = folder;
  if (files.length + omitted.length === 0) into.refused.push({ code: 'empty', params: { name } });
  into.omitted.push(...omitted);
  const refused: Refused[] = [];
  for (let start = 0; start < files.length; start += READS_MAX) {
    const reads = files.slice(start, start + READS_MAX).map(async ({ path, file }) => ({
      path,
      file: await recognizeFile(file).catch(() => undefined),
    }));
    for (const { path, file } of await Promise.all(reads)) {
      if (file) sortFile(path, file, { ...into, refused });
      else into.omitted.push({ name: path, reason: 'unreadable' });
    }
  }
  for (const one of refused) {
    if (one.code !== 'binary') into.refused.push(one);
    else into.omitted.push({ name: String(one.params['name']), reason: 'binary' });
  }
}

/** Puts files into the editor, with a note that can undo this. Returns whether there was room. */
export function openContents(contents: ReadonlyMap<string, string>): boolean {
  const hasRoom = hasRoomFor(contents.keys());
  if (hasRoom) setFilesNotes({ opened: putFiles(contents), applied: undefined, zipped: undefined });
  else tell({ code: 'full', params: { most: MAX_FILES } });
  return hasRoom;
}

function openCourseFiles(course: Sorted['course'], unread?: readonly Problem[]): void {
  void fetchClicked(handedIn().loadOpenFiles).then((open) => open?.(course, unread));
}

/** The class table covers the editor, so it names the files that came with the students' ones. */
function deliverToClass({ contents, course, refused, omitted }: Sorted): void {
  const others = [
    ...contents.keys(),
    ...refused.map(({ params }) => String(params['name'])),
    ...omitted.flatMap(({ name, reason }) => (reason === 'tooling' ? [] : name)),
  ];
  const unread = [...new Set(others)].map((file) => ({
    file,
    line: 0,
    code: 'noHandIn',
    detail: '',
  }));
  openCourseFiles(course, unread);
}

function deliver(sorted: Sorted): void {
  const { contents, course, refused, omitted } = sorted;
  const handIns = course.filter((file) => isProgressFile(...file)).length;
  const { inPlace, section } = useView.getState();
  const isClassShown = inPlace === 'lessons' && section === 'class';
  if (handIns > (isClassShown ? 0 : 1)) return deliverToClass(sorted);
  if (contents.size > 0) {
    if (!openContents(contents)) return;
    notePasted();
  }
  setFilesNotes({ omitted: omitted.length > 0 ? omitted : undefined });
  showRefused(refused);
  if (contents.size + refused.length + omitted.length > 0) showEditor();
  if (course.length > 0) openCourseFiles(course);
}

/**
 * Opens dropped or chosen files and folders, each where it belongs, and lists those that were
 * refused. A saved run or a snapshot replaces the cluster, so it opens by itself only if it is alone.
 */
export async function openDropped(dropped: readonly (File | FileSystemEntry)[]): Promise<void> {
  const sorted: Sorted = { contents: new Map(), course: [], refused: [], omitted: [] };
  const [first] = dropped;
  if (first instanceof File && first.webkitRelativePath) {
    const [name = ''] = first.webkitRelativePath.split('/');
    await sortFolder(name, chosenFolder(name, dropped as readonly File[]), sorted);
    return deliver(sorted);
  }
  if (dropped.length > MAX_FILES) return tell({ code: 'tooMany', params: { most: MAX_FILES } });
  let openAlone: (() => Promise<void> | void) | undefined;
  for (const one of dropped) {
    try {
      if (!(one instanceof File)) {
        await sortFolder(one.name, await droppedFolder(one), sorted);
        continue;
      }
      const file = await recognizeFile(one);
      const isCluster = file.kind === 'run' || file.kind === 'snapshot';
      const isLesson = file.kind === 'link' && /#(?:lesson|lecture)=/.test(file.text);
      if (dropped.length === 1 && file.kind === 'backup') openAlone = () => openBackup(one);
      else if (dropped.length > 1 || !(isCluster || isLesson))
        await sortLoose(one.name, file, sorted);
      else openAlone = () => (isCluster ? openCluster(one.name, file) : openLink(file.text));
    } catch {
      sorted.refused.push({ code: 'unreadable', params: { name: one.name } });
    }
  }
  deliver(sorted);
  await openAlone?.();
}
