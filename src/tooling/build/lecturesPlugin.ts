import { readFileSync } from 'node:fs';
import type { Plugin } from 'vite';
import type { Lecture } from '../../course/lessons/lecture/Lecture.ts';
import { LECTURE } from '../../course/lessons/lecture/Lecture.ts';
import type { Read } from '../../course/lessons/readDocument.ts';
import { normalized, readDocument, validate } from '../../course/lessons/readDocument.ts';

/** By the text of their files. The page and the articles' HTML pages need the same ones. */
const parsed = new Map<string, Read<Lecture>>();

/** Reads a built-in lecture. */
export function readLectureFile(path: string): Read<Lecture> {
  const text = normalized(readFileSync(path, 'utf8'));
  if (!parsed.has(text)) {
    const document = readDocument(text);
    parsed.set(text, 'value' in document ? validate(LECTURE, document.value) : document);
  }
  return parsed.get(text)!;
}

/** Parses `FILE.yaml?lecture` at build time, so that its text appears without the parser and the schema. */
export function lecturesPlugin(): Plugin {
  return {
    name: 'lectures',
    load: {
      filter: { id: /\.yaml\?lecture$/ },
      handler(id) {
        const path = id.replace(/\?lecture$/, '');
        this.addWatchFile(path);
        return {
          code: `export default ${JSON.stringify(readLectureFile(path))};`,
          moduleType: 'js',
        };
      },
    },
  };
}
