import { isMap, parseDocument, stringify } from 'yaml';
import { normalized } from '../readDocument.ts';

/** Adds an entry to a lecture's `files`. The rest stays as it was typed, unless the entry goes between braces. */
export function withFile(lecture: string, name: string, content: string): string {
  const [source, text] = [normalized(lecture), normalized(content)];
  const doc = parseDocument(source);
  const files = doc.get('files', true);
  const map = isMap(files) ? files : doc.contents;
  if (!isMap(map) || map.flow) {
    doc.setIn(['files', name], text);
    return doc.toString({ lineWidth: 0 });
  }
  const [start, end] = map.range!;
  const indent = ' '.repeat(start - source.slice(0, start).lastIndexOf('\n') - 1);
  const entry = { [name]: text };
  const added = stringify(map === files ? entry : { files: entry }, { lineWidth: 0 });
  const before = source.slice(0, end).replace(/\n?$/, '\n');
  return before + added.replaceAll(/^(?=.)/gm, indent) + source.slice(end);
}
