/** What Go's reader finds wrong, and where it stands then. */
export interface BlockMistake {
  readonly problem: string;
  /** Is true for a parser error and false for a scanner error. */
  readonly grammar: boolean;
  readonly offset: number;
}

/** An open map or list. */
interface Block {
  readonly column: number;
  readonly isList: boolean;
  /** The map's current value is a list that is not indented. */
  holdsList?: boolean;
}

/** Ends the walk, with a mistake or because the text is beyond it. */
class Stop extends Error {
  readonly mistake: BlockMistake | undefined;

  constructor(mistake?: BlockMistake) {
    super();
    this.mistake = mistake;
  }
}

const QUOTED = /"(?:[^"\\]|\\.)*"|'(?:[^']|'')*'/sy;
const PLAIN_WORD = /(?:[^\s:]|:(?=\S))+/y;

/** Follows the indentation of a document as Go's reader does, to fail where that fails. */
class BlockWalk {
  readonly #text: string;
  readonly #suspect: number;
  readonly #blocks: Block[] = [];
  #at = 0;
  #mayBeKey = true;
  #wantsNode = true;

  constructor(text: string, suspect: number) {
    this.#text = text;
    this.#suspect = suspect;
  }

  all(): void {
    for (this.#skipSpace(); this.#at < this.#text.length; this.#skipSpace()) {
      const [start, column] = [this.#at, this.#column()];
      while (this.#indent() > column) {
        this.#blocks.pop();
        this.#wantsNode = false;
      }
      if (this.#sees(/[\t@`]/y)) this.#fail('found character that cannot start any token');
      if (this.#sees(/:(?!\S)/y) && !this.#mayBeKey)
        this.#fail('mapping values are not allowed in this context');
      if (this.#sees(/[,\]}]/y) && this.#wantsNode)
        this.#fail('did not find expected node content', true);
      if (this.#sees(/[?:](?!\S)|[,\]}%]|---|\.\.\./y)) throw new Stop();
      if (this.#sees(/-(?!\S)/y)) this.#item(column);
      else this.#node(start, column);
    }
  }

  #indent(): number {
    return this.#blocks.at(-1)?.column ?? -1;
  }

  #column(): number {
    return this.#at === 0 ? 0 : this.#at - this.#text.lastIndexOf('\n', this.#at - 1) - 1;
  }

  #sees(pattern: RegExp): string | undefined {
    pattern.lastIndex = this.#at;
    return pattern.exec(this.#text)?.[0];
  }

  #takes(pattern: RegExp): string | undefined {
    const found = this.#sees(pattern);
    this.#at += found?.length ?? 0;
    return found;
  }

  #fail(problem: string, grammar = false, offset = this.#at): never {
    throw new Stop({ problem, grammar, offset });
  }

  #misplaced(offset: number): never {
    const block = this.#blocks.at(-1);
    if (!block) throw new Stop();
    this.#fail(`did not find expected ${block.isList ? "'-' indicator" : 'key'}`, true, offset);
  }

  #skipSpace(): void {
    this.#takes(this.#mayBeKey ? / *(?:#.*)?/y : /[ \t]*(?:#.*)?/y);
    while (this.#takes(/\n *(?:#.*)?/y)) this.#mayBeKey = true;
  }

  #item(column: number): void {
    if (!this.#mayBeKey) this.#fail('block sequence entries are not allowed in this context');
    const block = this.#blocks.at(-1);
    const continues = block?.column === column && (block.isList || block.holdsList);
    if (!continues && !this.#wantsNode) this.#misplaced(this.#at);
    if (block?.column === column) block.holdsList = true;
    else this.#blocks.push({ column, isList: true });
    this.#at++;
    this.#wantsNode = true;
  }

  #node(start: number, column: number): void {
    const mayBeKey = this.#mayBeKey && !this.#sees(/[|>]/y);
    if (this.#sees(/[*&](?![\w-])/y))
      this.#fail('did not find expected alphabetic or numeric character');
    if (this.#takes(/(?:[&!]\S*[ \t]*)+/y) && this.#sees(/[\n#]/y)) return;
    this.#mayBeKey = false;
    if (this.#sees(/[|>]/y)) this.#blockScalar();
    else if (this.#sees(/["'[{]/y)) this.#enclosed();
    else this.#plain();
    const block = this.#blocks.at(-1);
    const isOneLine = !this.#text.slice(start, this.#at).includes('\n');
    if (mayBeKey && isOneLine && this.#takes(/[ \t]*:(?!\S)/y)) {
      if (block?.column === column ? block.isList : !this.#wantsNode) this.#misplaced(start);
      if (block?.column === column) block.holdsList = false;
      else this.#blocks.push({ column, isList: false });
      this.#wantsNode = true;
      return;
    }
    if (mayBeKey && block?.column === column) {
      if (isOneLine) this.#skipSpace();
      this.#fail("could not find expected ':'");
    }
    if (!this.#wantsNode) this.#misplaced(start);
    this.#wantsNode = false;
  }

  /** A plain text goes on in each line that is indented further than its map or list. */
  #plain(): void {
    while (!this.#sees(/#/y) && this.#takes(PLAIN_WORD)) {
      this.#mayBeKey = false;
      this.#takes(/[ \t]*/y);
      while (this.#takes(/\n */y)) {
        this.#mayBeKey = true;
        if (this.#sees(/\t/y) && this.#column() <= this.#indent())
          this.#fail('found a tab character that violates indentation');
        this.#takes(/[ \t]*/y);
      }
      if (this.#column() <= this.#indent()) return;
    }
  }

  /** Skips quotes and brackets. A mistake within them is not judged here. */
  #enclosed(): void {
    const start = this.#at;
    let depth = 0;
    do {
      const part = this.#takes(QUOTED) ?? this.#takes(/[^"']/y);
      if (part === undefined) throw new Stop();
      depth += Number('[{'.includes(part)) - Number(']}'.includes(part));
    } while (depth > 0);
    if (this.#suspect > start && this.#suspect < this.#at) throw new Stop();
  }

  #blockScalar(): void {
    const given = /\d/.exec(this.#takes(/.[-+\d]{0,2}[ \t]*(?:#.*)?/y)!)?.[0];
    if (this.#sees(/./y)) this.#fail('did not find expected comment or line break');
    let indent = given ? Math.max(this.#indent(), 0) + Number(given) : undefined;
    while (this.#takes(/\n */y)) {
      if (this.#sees(/\t/y) && this.#column() < (indent ?? Infinity))
        this.#fail('found a tab character where an indentation space is expected');
      if (this.#sees(/\n/y)) continue;
      indent ??= Math.max(this.#column(), this.#indent() + 1, 1);
      if (this.#column() < indent) break;
      this.#takes(/.*/y);
    }
    this.#mayBeKey = true;
  }
}

/**
 * Returns the mistake in the indentation or the colons of a document, if it has one that is judged
 * here. `suspect` is the offset at which another reader has failed.
 * Models: go.yaml.in/yaml/v2 scannerc.go, parserc.go
 */
export function blockMistake(text: string, suspect: number): BlockMistake | undefined {
  try {
    new BlockWalk(text, suspect).all();
    return undefined;
  } catch (error) {
    if (error instanceof Stop) return error.mistake;
    if (error instanceof RangeError) return undefined;
    throw error;
  }
}
