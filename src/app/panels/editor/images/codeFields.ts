import { isMap, isScalar, isSeq, parseAllDocuments, visit } from 'yaml';
import { ownCodeOf } from '../../../../engine/api/core/pod/ownCode.ts';
import { byDocument } from '../../../../clients/kubectl/manifest/byDocument.ts';
import { lineOf } from '../../../../engine/kubectl/manifest/readManifest.ts';

/** A container with own code, at the line of the key `command` or `args`. */
interface CodeField {
  readonly image: string;
  readonly line: number;
  readonly container: string;
  readonly program: string;
}

const COMMAND = /\b(?:command|args)"?:/;

/** A longer document is not parsed, because this runs after every line. */
const PARSED_MAX = 30_000;

const textOf = (node: unknown): string => (isScalar(node) ? String(node.value) : '');
const wordsOf = (node: unknown): string[] => (isSeq(node) ? node.items.map(textOf) : []);

function inDocument(text: string): readonly CodeField[] {
  if (text.length > PARSED_MAX || !COMMAND.test(text)) return [];
  const found: CodeField[] = [];
  for (const document of parseAllDocuments(text)) {
    visit(document, {
      Pair(_, { key, value }) {
        if (!/^(?:initC|c)ontainers$/.test(textOf(key)) || !isSeq(value)) return;
        for (const map of value.items.filter(isMap)) {
          const [name, image, command, args] = ['name', 'image', 'command', 'args'].map((k) =>
            map.get(k, true),
          );
          const program = ownCodeOf({
            image: textOf(image),
            command: wordsOf(command),
            args: wordsOf(args),
          });
          const line = map.items.find(
            (pair) => textOf(pair.key) === (command ? 'command' : 'args'),
          )?.key;
          if (program && isScalar(line))
            found.push({
              image: textOf(image),
              line: lineOf(text, line.range![0]),
              container: textOf(name),
              program,
            });
        }
      },
    });
  }
  return found;
}

/** Finds the containers of a manifest whose command line runs code. */
export const codeFields = byDocument(inDocument);
