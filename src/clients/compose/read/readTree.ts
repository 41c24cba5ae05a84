import type { LineCounter, Node, Scalar, YAMLMap } from 'yaml';
import { isAlias, isMap, isNode, isScalar, isSeq } from 'yaml';
import { floatText } from '../../../engine/go/floatText.ts';
import { composeYaml } from '../../../engine/go/yaml/composeYaml.ts';
import { goYamlError } from '../../../engine/go/yaml/goYamlError.ts';
import { literal } from '../../../protocol/markup.ts';
import type { Lines } from '../Conversion.ts';
import { COMPOSE_MAX, ComposeError, VALUES_MAX } from '../Conversion.ts';
import type { Origin } from './Item.ts';
import { Item } from './Item.ts';
import { quoted } from './quoted.ts';

const DEPTH_MAX = 40;

/** Returns a number as Go prints it: exactly if it is an integer of 64 bits. */
function numberText(value: number, source: string): string {
  const [, sign, digits] =
    /^([-+]?)(0|[1-9]\d{0,19}|0[0-7]+|0[xob][\da-f]+)$/i.exec(source.replaceAll('_', '')) ?? [];
  if (digits === undefined) return floatText(value);
  const size = BigInt(digits.replace(/^0(?=\d)/, '0o'));
  if (sign === '-') return size <= 2n ** 63n ? `-${size}` : floatText(value);
  return size < 2n ** 64n ? `${size}` : floatText(value);
}

/** Compose reads YAML 1.2: `no` and `on` are text. */
function scalarText({ value, source = '' }: Scalar): string | null {
  if (value === null || typeof value === 'string') return value;
  if (typeof value === 'number') return numberText(value, source);
  return /^(?:true|false)$/i.test(source) ? source.toLowerCase() : source;
}

/** Turns syntax nodes into items, with a copy for each alias and merge key. */
class TreeBuilder {
  readonly #lines: LineCounter;
  readonly #origin: Origin;
  readonly #anchors = new Map<string, Node>();
  readonly #targets = new Map<Node, Node>();
  /** The line of the outermost alias that is being copied. */
  #aliasLine: number | undefined;
  #values = 0;

  constructor(lines: LineCounter, origin: Origin) {
    this.#lines = lines;
    this.#origin = origin;
  }

  #linesOf(first: unknown, last: unknown): Lines {
    const start = isNode(first) ? (first.range?.[0] ?? 0) : 0;
    const end = Math.max(start, isNode(last) ? (last.range?.[1] ?? 0) - 1 : 0);
    return { line: this.#lines.linePos(start).line, endLine: this.#lines.linePos(end).line };
  }

  item(key: string, at: Lines, node: unknown, depth: number): Item {
    if (++this.#values > VALUES_MAX || depth > DEPTH_MAX)
      throw new ComposeError(this.#aliasLine ?? at.line, {
        en: 'The file has too many values, or an alias refers to itself.',
        ko: '값이 너무 많거나 별칭이 자기 자신을 참조합니다.',
      });
    if (isAlias(node)) {
      const target = this.#targets.get(node) ?? this.#anchors.get(node.source);
      const name = quoted(`&${node.source}`);
      if (!target)
        throw new ComposeError(at.line, {
          en: `The anchor ${name} must be defined before it is used.`,
          ko: `이 줄 앞에 앵커 ${name}[이/가] 없습니다.`,
        });
      this.#targets.set(node, target);
      const outer = this.#aliasLine;
      this.#aliasLine ??= at.line;
      const item = this.item(key, at, target, depth + 1);
      this.#aliasLine = outer;
      return item;
    }
    if (isNode(node) && node.anchor && this.#aliasLine === undefined)
      this.#anchors.set(node.anchor, node);
    const replaces = isNode(node) && (node.tag === '!override' || node.tag === '!reset');
    const origin = replaces ? { ...this.#origin, replaces } : this.#origin;
    return new Item(key, origin.lines ?? at, this.#value(key, node, depth + 1), origin);
  }

  #value(key: string, node: unknown, depth: number): Item['value'] {
    if (!isNode(node) || node.tag === '!reset') return null;
    if (isMap(node)) return this.#map(node, depth);
    if (isSeq(node)) return node.items.map((n) => this.item(key, this.#linesOf(n, n), n, depth));
    return isScalar(node) ? scalarText(node) : null;
  }

  #map(node: YAMLMap, depth: number): ReadonlyMap<string, Item> {
    const own = new Map<string, Item>();
    const merged: Item[] = [];
    for (const { key, value } of node.items) {
      const at = this.#linesOf(key, value);
      if (!isScalar(key))
        throw new ComposeError(at.line, {
          en: 'A key must be a string. If a value starts with `{`, put it in quotes.',
          ko: '키는 문자열이어야 합니다. `{` 문자로 시작하는 값은 따옴표로 감싸세요.',
        });
      const name = key.source ?? '';
      const item = this.item(name, at, value, depth);
      if (own.has(name))
        throw new ComposeError(at.line, {
          en: `${quoted(name)} is already defined on line ${own.get(name)!.line}.`,
          ko: `${quoted(name)}[은/는] ${own.get(name)!.line}번째 줄에 이미 있습니다.`,
        });
      if (name !== '<<') own.set(name, item);
      else for (const map of item.isList ? item.list() : [item]) merged.push(...map.entries());
    }
    for (const item of merged) if (!own.has(item.key)) own.set(item.key, item);
    return own;
  }
}

/** Reads the documents of a Compose file. */
export function readTree(text: string, origin: Origin): readonly Item[] {
  if (text.length > COMPOSE_MAX)
    throw new ComposeError(1, {
      en: 'The file is larger than 500 kB.',
      ko: '파일이 500 kB보다 큽니다.',
    });
  const { documents, lines, deepAt } = composeYaml(text);
  if (deepAt !== undefined)
    throw new ComposeError(lines.linePos(deepAt).line, {
      en: 'The values are nested too deeply.',
      ko: '값이 너무 깊게 중첩되어 있습니다.',
    });
  const [error] = documents.flatMap((d) => d.errors);
  if (error) {
    const { line, message } = goYamlError(error, lines, text);
    const why = literal(message.replace(/^yaml: (?:line \d+: )?/, ''));
    throw new ComposeError(line, {
      en: `This is not valid YAML: ${why}.`,
      ko: `올바른 YAML이 아닙니다: ${why}.`,
    });
  }
  const builder = new TreeBuilder(lines, origin);
  return documents
    .map(({ contents }) => {
      const { line } = lines.linePos(contents?.range[0] ?? 0);
      return builder.item('---', { line, endLine: line }, contents, 0);
    })
    .filter((document) => document.value !== null);
}
