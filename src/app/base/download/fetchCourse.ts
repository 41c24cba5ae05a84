import { fileNameIn, pathOnHost } from '../../../clients/download/addresses.ts';
import type { DownloadError } from '../../../clients/download/DownloadError.ts';
import { fetchFile } from '../../../clients/download/fetchFile.ts';
import { isCourse } from '../../../course/lessons/course/isCourse.ts';
import { filesBeside } from '../../../course/lessons/course/readCourseFile.ts';
import { BYTES_MAX, decodeFolder } from '../../../course/lessons/decodeFolder.ts';
import type { Read } from '../../../course/lessons/readDocument.ts';
import { refusal } from '../../../course/lessons/readDocument.ts';
import type { Folder } from '../../../course/lessons/readLesson.ts';
import { COURSE_FILE } from '../../../course/lessons/readLesson.ts';
import { downloadInPage, explainDownload, PAGE_BASE } from './pageDownloads.ts';

/** Resolves to a file's bytes, cut soon after the limit, or to undefined when it cannot be fetched. */
async function fetchBytes(url: URL): Promise<Uint8Array | undefined> {
  try {
    const { ok, body } = await fetch(url, { mode: 'same-origin', cache: 'no-cache' });
    if (!ok || !body) return undefined;
    const reader = body.getReader();
    const parts: Uint8Array<ArrayBuffer>[] = [];
    let length = 0;
    for (let part = await reader.read(); !part.done; part = await reader.read()) {
      parts.push(part.value);
      length += part.value.length;
      if (length > BYTES_MAX) await reader.cancel();
    }
    return new Uint8Array(await new Blob(parts).arrayBuffer());
  } catch {
    return undefined;
  }
}

/** Returns the address of a course's first file. GitHub's page of a repository or folder means its files. */
function urlOf(address: string, page: string): URL | undefined {
  try {
    const url = new URL(address, page);
    if (/^(?:www\.)?github\.com$/.test(url.host))
      url.pathname = url.pathname.replace(
        /^((?:\/[^/]+){2})(?:\/tree(\/.*)|\/?)$/,
        (_, repository: string, folder?: string) => `${repository}/blob${folder ?? '/HEAD'}`,
      );
    if (!/\.(ya?ml|md)$/.test(url.pathname))
      url.pathname = url.pathname.replace(/\/?$/, `/${COURSE_FILE}`);
    return url;
  } catch {
    return undefined;
  }
}

/** Downloads a course from the host. The consent for its first file covers the lessons beside it. */
async function downloadCourse(path: string): Promise<Read<Folder>> {
  const beside = (file: string) =>
    fetchFile(PAGE_BASE, path.replace(/[^/]*$/, encodeURIComponent(file))).catch(
      (error: DownloadError) => {
        if (error.failure.reason === 'missing') return undefined;
        throw error;
      },
    );
  try {
    return await readFolder(fileNameIn(path), await downloadInPage(path, 'course'), beside);
  } catch (error) {
    return refusal('download', await explainDownload(error), 0);
  }
}

/** Fetches a folder with a `course.yaml`, or one lesson file, from the page's origin or the host of downloads. */
export async function fetchCourse(address: string, page: string): Promise<Read<Folder>> {
  const url = urlOf(address, page);
  if (url?.origin !== new URL(page).origin) {
    const path = url && pathOnHost(url.href);
    return path ? downloadCourse(path) : refusal('origin', address, 0);
  }
  const bytes = await fetchBytes(url);
  if (!bytes) return refusal('absent', url.pathname, 0);
  return readFolder(fileNameIn(url.pathname), bytes, (file) => fetchBytes(new URL(file, url)));
}

/** Returns a single file, or a course with the files that it names. */
async function readFolder(
  name: string,
  bytes: Uint8Array,
  beside: (file: string) => Promise<Uint8Array | undefined>,
): Promise<Read<Folder>> {
  const first = decodeFolder([[name, bytes]]);
  if ('problems' in first) return first;
  const text = first.value[name]!;
  if (name !== COURSE_FILE && !isCourse(text)) return first;
  const items = await Promise.all(
    filesBeside(text).map(async (file) => [file, await beside(file)] as const),
  );
  // `readOwnCourse` reports a missing file at the line that names it.
  return decodeFolder([[name, bytes], ...items.filter(([, found]) => found)]);
}
