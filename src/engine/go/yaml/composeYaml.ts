import type { Alias, Document, Node, ParsedNode } from 'yaml';
import { Composer, CST, isAlias, isCollection, isPair, Lexer, LineCounter, Parser } from 'yaml';
import { DEPTH_MAX, TOO_DEEP } from '../depth.ts';
import { LenientLexer } from './LenientLexer.ts';
import { goTags } from './yamlSchema.ts';

const OPTIONS: ConstructorParameters<typeof Composer>[0] = {
  version: '1.1',
  schema: 'yaml-1.1',
  customTags: goTags,
  uniqueKeys: false,
  logLevel: 'silent',
};

/** A text as syntax trees; `deepAt` is where it nests too deeply to be read. */
export interface ComposedYaml {
  readonly documents: readonly Document.Parsed[];
  readonly lines: LineCounter;
  readonly deepAt: number | undefined;
}

/** Reads the syntax trees of a text as Go's reader does. */
export function composeYaml(text: string): ComposedYaml {
  const strict = compose(text, new Lexer().lex(text));
  if (strict.documents.every((d) => d.errors.length === 0)) return strict;
  // Errors come from the strict pass: it reports an open quote near where the quote begins.
  const lenient = compose(text, new LenientLexer().lex(text));
  return lenient.documents.every((d) => d.errors.length === 0) ? lenient : strict;
}

/** Checks the depth first: the composer is recursive and overflows the stack on a few kB. */
function compose(text: string, lexemes: Iterable<string>): ComposedYaml {
  const lines = new LineCounter();
  lines.addNewLine(0);
  const parser = new Parser(lines.addNewLine);
  const tokens: CST.Token[] = [];
  for (const lexeme of lexemes) {
    for (const token of parser.next(lexeme)) tokens.push(token);
    // The stack holds the document, the open collections and a scalar.
    if (parser.stack.length > DEPTH_MAX + 2)
      return { documents: [], lines, deepAt: parser.stack[DEPTH_MAX + 1]!.offset };
  }
  for (const token of parser.end()) tokens.push(token);
  const deepAt = tooDeep(tokens);
  if (deepAt !== undefined) return { documents: [], lines, deepAt };
  if (text.includes("\\'")) tokens.forEach(unescapeApostrophes);
  const documents = [
    ...new Composer(OPTIONS).compose(tokens, true, text.length),
  ] as Document.Parsed[];
  for (const d of documents) {
    d.errors = d.errors.filter((e) => !e.message.startsWith('Comments must be separated'));
  }
  return { documents, lines, deepAt: undefined };
}

/** Go reads `\'` between double quotes as an apostrophe; YAML has no such escape. */
function unescapeApostrophes(document: CST.Token): void {
  if (document.type !== 'document') return;
  CST.visit(document, ({ key, value }) => {
    for (const token of [key, value])
      if (token?.type === 'double-quoted-scalar')
        token.source = token.source.replace(/\\./g, (pair) => (pair === "\\'" ? "'" : pair));
  });
}

/** Offset of the first collection below the deepest level that is read. */
function tooDeep(tokens: readonly CST.Token[]): number | undefined {
  let level: readonly CST.Token[] = tokens;
  for (let depth = 0; level.length > 0; depth++) {
    const next: CST.Token[] = [];
    for (const t of level) {
      if (t.type === 'document') {
        if (t.value) next.push(t.value);
      } else if ('items' in t) {
        if (depth > DEPTH_MAX) return t.offset;
        for (const { key, value } of t.items) {
          if (key) next.push(key);
          if (value) next.push(value);
        }
      }
    }
    level = next;
  }
  return undefined;
}

/** Small documents may consist almost entirely of alias expansions, large ones by a tenth. */
const SMALL = 400_000;
const LARGE = 4_000_000;

function allowedRatio(decoded: number): number {
  if (decoded <= SMALL) return 0.99;
  if (decoded >= LARGE) return 0.1;
  return 0.99 - 0.89 * ((decoded - SMALL) / (LARGE - SMALL));
}

/** An alias that Go's reader refuses. */
class AliasMistake extends Error {}

/**
 * Walks a document as Go's decoder does, aliases included.
 * Models: go.yaml.in/yaml/v2 decode.go unmarshal, alias, allowedAliasRatio
 */
class AliasWalk {
  readonly #anchors = new Map<string, Node>();
  readonly #targets = new Map<Alias, Node>();
  readonly #open = new Set<Alias>();
  #decoded = 0;
  #aliased = 0;

  look(node: unknown, depth: number): void {
    if (isPair(node)) {
      this.look(node.key, depth);
      this.look(node.value, depth);
      return;
    }
    this.#count(depth);
    if (isAlias(node)) this.#follow(node, depth);
    const { anchor } = (node ?? {}) as ParsedNode & { anchor?: string };
    if (anchor !== undefined && this.#open.size === 0) this.#anchors.set(anchor, node as Node);
    if (isCollection(node)) for (const item of node.items) this.look(item, depth + 1);
  }

  #count(depth: number): void {
    if (depth > DEPTH_MAX) throw new AliasMistake(TOO_DEEP);
    this.#decoded++;
    if (this.#open.size > 0) this.#aliased++;
    if (this.#aliased <= 100 || this.#decoded <= 1000) return;
    if (this.#aliased / this.#decoded > allowedRatio(this.#decoded)) {
      throw new AliasMistake('document contains excessive aliasing');
    }
  }

  #follow(alias: Alias, depth: number): void {
    const name = alias.source;
    const target = this.#targets.get(alias) ?? this.#anchors.get(name);
    if (!target) throw new AliasMistake(`unknown anchor '${name}' referenced`);
    if (this.#open.has(alias)) throw new AliasMistake(`anchor '${name}' value contains itself`);
    this.#targets.set(alias, target);
    // Otherwise the package looks for the anchor of each alias through the whole document.
    alias.resolve = () => target as ReturnType<Alias['resolve']>;
    this.#open.add(alias);
    this.look(target, depth);
    this.#open.delete(alias);
  }
}

/** Resolves a document's aliases. Returns Go's error on failure, otherwise undefined. */
export function bindAliases(doc: Document, text: string): string | undefined {
  if (!text.includes('*')) return undefined;
  try {
    new AliasWalk().look(doc.contents, 1);
    return undefined;
  } catch (error) {
    if (error instanceof AliasMistake) return error.message;
    throw error;
  }
}
