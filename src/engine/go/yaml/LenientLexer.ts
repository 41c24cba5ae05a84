import { Lexer } from 'yaml';

type Lexing = Generator<string, unknown>;

/** Members that the `yaml` package declares private. Its version is pinned. */
interface LexerInternals {
  indentNext: number;
  lex(source: string): Generator<string, void>;
  parseQuotedScalar(): Lexing;
  parseFlowCollection(): Lexing;
}

/** Accepts any indentation within quotes, brackets and braces, as Go's reader does. */
export class LenientLexer extends (Lexer as unknown as new () => LexerInternals) {
  override parseQuotedScalar(): Lexing {
    return this.#unindented(super.parseQuotedScalar());
  }

  override parseFlowCollection(): Lexing {
    return this.#unindented(super.parseFlowCollection());
  }

  *#unindented(lexing: Lexing): Lexing {
    const indent = this.indentNext;
    this.indentNext = 0;
    const next = yield* lexing;
    this.indentNext = indent;
    return next;
  }
}
