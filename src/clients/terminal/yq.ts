import { stringify } from 'yaml';
import type { Tool } from '../../engine/shell/Tool.ts';
import { NotModelled, ToolError } from '../../engine/shell/ToolError.ts';
import { readOperand } from '../../engine/shell/tools/input.ts';
import { Evaluator } from '../../engine/shell/tools/jq/Evaluator.ts';
import { FilterParser } from '../../engine/shell/tools/jq/FilterParser.ts';
import { readJsonValues } from '../../engine/shell/tools/jq/JsonReader.ts';
import type { Value } from '../../engine/shell/tools/jq/values.ts';
import { JqError, toJson } from '../../engine/shell/tools/jq/values.ts';
import { parseOptions } from '../../engine/shell/tools/options.ts';
import { decodeFile } from '../../engine/kubectl/manifest/decodeFile.ts';
import { readManifest } from '../../engine/kubectl/manifest/readManifest.ts';

function asYaml(value: Value): string {
  return typeof value === 'string'
    ? `${value}\n`
    : stringify(value, { lineWidth: 0, aliasDuplicateObjects: false, compat: 'yaml-1.1' });
}

/** `yq`, as far as its expressions are those of jq. Comments and styles are not kept. */
export const yq: Tool = (c) => {
  const o = parseOptions(
    c.args,
    'i|inplace o|output-format= r|unwrapScalar P|prettyPrint M|no-colors',
  );
  const words = o.operands.slice(/^e(?:val)?$/.test(o.operands[0] ?? '') ? 1 : 0);
  const [source = '.', ...files] =
    words[0] === '-' || c.files.find(words[0] ?? '')?.kind === 'file' ? ['.', ...words] : words;
  const format = o.value('o')?.replace('=', '') ?? 'yaml';
  const parser = new FilterParser(source);
  const program = parser.program();
  const evaluator = new Evaluator({
    variables: new Map(),
    functions: {},
    nextInput: () => undefined,
    spend: (units) => c.spend(units),
  });
  const missing = /^[yj]/.test(format)
    ? [...parser.free].find((name) => !evaluator.defines(name))
    : `-o ${format}`;
  if (missing !== undefined) throw new NotModelled(missing);
  const [print, separator] = format.startsWith('j')
    ? [(v: Value) => `${toJson(v, { indent: '  ' })}\n`, '']
    : [asYaml, '---\n'];
  for (const name of files.length > 0 ? files : ['-']) {
    const text = decodeFile(name, readOperand(c, name));
    if (o.has('i') && /(?:^|\s)#/.test(text)) throw new NotModelled('-i on a file with comments');
    const results = readManifest(text).map(({ value, mistake }) => {
      if (mistake) throw new ToolError(`bad file '${name}': ${mistake.message}`);
      try {
        return Array.from(
          evaluator.run(program, readJsonValues(JSON.stringify(value))[0]!),
          print,
        ).join('');
      } catch (error) {
        throw error instanceof JqError ? new ToolError(error.message) : error;
      }
    });
    c.files.write(
      o.has('i') && name !== '-' ? name : '/dev/stdout',
      results.filter((r) => r !== '').join(separator),
    );
  }
  return 0;
};
