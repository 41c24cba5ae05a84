import { BYTES_MAX, decodeFolder } from '../../../lessons/decodeFolder.ts';
import type { Read } from '../../../lessons/readDocument.ts';
import { refusal } from '../../../lessons/readDocument.ts';
import type { Folder } from '../../../lessons/readLesson.ts';
import { COURSE_FILE, readIndex } from '../../../lessons/readLesson.ts';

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

function urlOf(address: string, page: string): URL | undefined {
  try {
    const url = new URL(address, page);
    if (!/\.(ya?ml|md)$/.test(url.pathname))
      url.pathname = url.pathname.replace(/\/?$/, `/${COURSE_FILE}`);
    return url.origin === new URL(page).origin ? url : undefined;
  } catch {
    return undefined;
  }
}

/** Fetches a folder with a `course.yaml`, or one lesson file, from the origin of the page. */
export async function fetchCourse(address: string, page: string): Promise<Read<Folder>> {
  const url = urlOf(address, page);
  if (!url) return refusal('origin', address, 0);
  const bytes = await fetchBytes(url);
  if (!bytes) return refusal('absent', url.pathname, 0);
  const name = url.pathname.split('/').at(-1)!;
  const first = decodeFolder([[name, bytes]]);
  const index = name === COURSE_FILE && 'value' in first && readIndex(first.value[name]!);
  if (!index || 'problems' in index) return first;
  const lessons = await Promise.all(
    index.value.lessons.map(async (file) => [file, await fetchBytes(new URL(file, url))] as const),
  );
  // `readCourse` reports a missing lesson at its line of the index.
  return decodeFolder([[name, bytes], ...lessons.filter(([, found]) => found)]);
}
