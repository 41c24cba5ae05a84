import { isMap, isScalar, parseDocument } from 'yaml';
import { splitFrontMatter } from './readLesson.ts';

/** Changes the texts in the `files` of a valid lesson, lecture or experiment. Its comments stay. */
export function changeFiles(
  source: string,
  change: (content: string, name: string) => string,
): string {
  const [yaml, rest] = splitFrontMatter(source);
  const document = parseDocument(yaml);
  const files = document.get('files', true);
  let hasChanged = false;
  for (const { key, value } of isMap(files) ? files.items : []) {
    if (!isScalar(value) || typeof value.value !== 'string') continue;
    const next = change(value.value, String(key));
    hasChanged ||= next !== value.value;
    value.value = next;
  }
  return hasChanged ? document.toString({ lineWidth: 0 }) + rest : source;
}
