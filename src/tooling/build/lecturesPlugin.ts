import { readFileSync } from 'node:fs';
import type { Plugin } from 'vite';
import { LECTURE } from '../../course/lessons/lecture/Lecture.ts';
import { normalized, readDocument, validate } from '../../course/lessons/readDocument.ts';

/** Parses `FILE.yaml?lecture` at build time, so that its text appears without the parser and the schema. */
export function lecturesPlugin(): Plugin {
  return {
    name: 'lectures',
    load: {
      filter: { id: /\.yaml\?lecture$/ },
      handler(id) {
        const path = id.replace(/\?lecture$/, '');
        this.addWatchFile(path);
        const document = readDocument(normalized(readFileSync(path, 'utf8')));
        const read = 'value' in document ? validate(LECTURE, document.value) : document;
        return { code: `export default ${JSON.stringify(read)};`, moduleType: 'js' };
      },
    },
  };
}
