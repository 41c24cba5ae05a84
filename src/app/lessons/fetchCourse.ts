import type { Read } from '../../lessons/readDocument.ts';
import { FILE_MAX, refusal } from '../../lessons/readDocument.ts';
import type { Folder } from '../../lessons/readLesson.ts';
import { COURSE_FILE, readIndex } from '../../lessons/readLesson.ts';

/** Resolves to a file's text, cut soon after the limit, or to undefined when it cannot be fetched. */
async function fetchText(url: URL): Promise<string | undefined> {
  try {
    const { ok, body } = await fetch(url, { mode: 'same-origin', cache: 'no-cache' });
    if (!ok || !body) return undefined;
    const reader = body.pipeThrough(new TextDecoderStream()).getReader();
    let text = '';
    for (let part = await reader.read(); !part.done; part = await reader.read()) {
      text += part.value;
      if (text.length > FILE_MAX) await reader.cancel();
    }
    return text;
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
  const text = await fetchText(url);
  if (text === undefined) return refusal('absent', url.pathname, 0);
  const name = url.pathname.split('/').at(-1)!;
  const folder = { [name]: text };
  const index = name === COURSE_FILE ? readIndex(text) : undefined;
  const fetchLesson = async (file: string): Promise<void> => {
    const lesson = await fetchText(new URL(file, url));
    if (lesson !== undefined) folder[file] = lesson;
  };
  if (index && 'value' in index) await Promise.all(index.value.lessons.map(fetchLesson));
  return { value: folder };
}
