import { isMap } from '../../../engine/go/json/jsonValue.ts';
import { resolvesToText, writeScalar } from '../../../engine/go/yaml/yamlScalar.ts';

/** A collection that ends before this column is written on one line. */
const WIDTH = 72;

const filled = (map: object): readonly [string, unknown][] =>
  Object.entries(map).filter(([, v]) => v !== undefined && !(Array.isArray(v) && v.length === 0));

function flowText(text: string): string {
  const isPlain = /^[\w/][\w./=-]*$/.test(text) && resolvesToText(text);
  return isPlain
    ? text
    : JSON.stringify(text).replace(/[^ -~\u00a1-\u2000\u3001-\ud7ff]/g, escaped);
}

function escaped(char: string): string {
  const unit = char.charCodeAt(0);
  return unit >= 0xd800 && unit <= 0xdfff ? char : `\\u${unit.toString(16).padStart(4, '0')}`;
}

function flow(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(flow).join(', ')}]`;
  if (!isMap(value)) return typeof value === 'string' ? flowText(value) : String(value);
  return `{${filled(value)
    .map(([k, v]) => `${flowText(k)}: ${flow(v)}`)
    .join(', ')}}`;
}

function scalar(value: unknown, indent: number): string {
  if (typeof value !== 'string') return String(value);
  // A block that keeps its last empty lines, or has a line `---`, does not survive every editor.
  const isOdd = /[^\n -~]|^\s|\n\n$|^---/m.test(value.replace(/\n[ \n]*(?=\S)(?!---)/g, ''));
  return isOdd ? flowText(value) : writeScalar(value, indent, 0, Infinity);
}

/** Returns a value after `head`, which is a key with its colon or the dash of a list. */
function lines(head: string, value: unknown, indent: number): readonly string[] {
  if (typeof value !== 'object' || value === null) return [`${head} ${scalar(value, indent)}`];
  const short = `${head} ${flow(value)}`;
  const mayFlow =
    !/ (?:spec|containers):$|^(?:spec|data|stringData|binaryData):$/.test(head) &&
    !('image' in value);
  if ((mayFlow && short.length <= WIDTH) || (short.endsWith(' {}') && filled(value).length === 0))
    return [short];
  const pad = ' '.repeat(indent);
  if (Array.isArray(value)) return [head, ...value.flatMap((v) => lines(`${pad}-`, v, indent + 2))];
  const [first = '', ...rest] = filled(value).flatMap(([k, v]) =>
    lines(`${pad}${flowText(k)}:`, v, indent + 2),
  );
  return head.endsWith('-') ? [`${head} ${first.trimStart()}`, ...rest] : [head, first, ...rest];
}

/** Returns an object as YAML in the order of its keys, without undefined fields and empty lists. */
export function manifestText(object: object): string {
  return filled(object)
    .flatMap(([k, v]) => lines(`${k}:`, v, 2))
    .join('\n');
}
