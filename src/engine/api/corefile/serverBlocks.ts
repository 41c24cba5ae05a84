/** An error in a Corefile, in the words of CoreDNS. */
export class CorefileError extends Error {
  readonly line: number;
  /** The directive that holds it. */
  readonly setting: string | undefined;

  constructor(message: string, line: number, setting?: string) {
    super(message);
    this.line = line;
    this.setting = setting;
  }
}

/** The words of one line. */
export interface Words {
  readonly name: string;
  readonly args: readonly string[];
  readonly line: number;
}

/** A directive with the lines between its braces. */
export interface Directive extends Words {
  readonly options: readonly Words[];
}

export interface ServerBlock {
  readonly keys: readonly string[];
  readonly line: number;
  readonly directives: readonly Directive[];
}

interface Token {
  readonly text: string;
  readonly line: number;
}

/** The plugins of CoreDNS 1.14 in the order of their setup, and Caddy's `import`. */
export const DIRECTIVES =
  `import root metadata geoip cancel tls quic grpc_server https https3 timeouts multisocket
  reload nsid bufsize bind debug trace ready health pprof prometheus errors log dnstap local dns64 any chaos
  loadbalance tsig cache rewrite acl header dnssec autopath minimal template transfer hosts route53 azure clouddns
  k8s_external kubernetes file auto secondary etcd loop forward grpc erratic whoami on sign view nomad`.split(
    /\s+/,
  );

/** Returns the error of the parser at a line. */
export function parsingError(path: string, line: number, message: string): string {
  return `${path}:${line} - Error during parsing: ${message}`;
}

function tokensOf(text: string): Token[] {
  return text
    .split('\n')
    .flatMap((row, index) =>
      [...row.matchAll(/"((?:\\.|[^"\\])*)"|#.*|[^\s#]+/g)]
        .filter(([word]) => word[0] !== '#')
        .map(([word, quoted]) => ({ text: quoted ?? word, line: index + 1 })),
    );
}

function linesOf(tokens: readonly Token[]): Words[] {
  const lines: { name: string; args: string[]; line: number }[] = [];
  for (const { text, line } of tokens) {
    if (lines.at(-1)?.line === line) lines.at(-1)!.args.push(text);
    else lines.push({ name: text, args: [], line });
  }
  return lines;
}

/** Splits a Corefile into blocks and directives. Models: coredns/caddy caddyfile */
class BlockReader {
  readonly #tokens: readonly Token[];
  readonly #path: string;
  #at = 0;

  constructor(text: string, path: string) {
    this.#tokens = tokensOf(text);
    this.#path = path;
  }

  get #next(): Token | undefined {
    return this.#tokens[this.#at];
  }

  get #last(): Token {
    return this.#tokens[this.#at - 1]!;
  }

  /** Whether the next token is on the line of the last. */
  get #continues(): boolean {
    return this.#next?.line === this.#last.line;
  }

  *blocks(): Generator<ServerBlock> {
    while (this.#next) {
      const { line } = this.#next;
      const keys = this.#keys();
      const hasBraces = this.#next?.text === '{';
      if (hasBraces) this.#at++;
      const directives: Directive[] = [];
      while (this.#next && this.#take().text !== '}') directives.push(this.#directive());
      if (hasBraces && this.#last.text !== '}') {
        const error = `Syntax error: Unexpected token '${this.#last.text}', expecting '}'`;
        throw new CorefileError(`${this.#path}:${this.#last.line} - ${error}`, this.#last.line);
      }
      yield { keys, line, directives };
    }
  }

  #take(): Token {
    return this.#tokens[this.#at++]!;
  }

  #fail(message: string, setting?: string): never {
    const { line } = this.#last;
    throw new CorefileError(parsingError(this.#path, line, message), line, setting);
  }

  #keys(): readonly string[] {
    const keys: string[] = [];
    while (this.#next && this.#next.text !== '{') {
      const { text } = this.#take();
      keys.push(text.replace(/,$/, ''));
      if (!this.#continues && !text.endsWith(',')) break;
    }
    return keys;
  }

  #directive(): Directive {
    const { text: name, line } = this.#last;
    if (!DIRECTIVES.includes(name)) this.#fail(`Unknown directive '${name}'`, name);
    const args: string[] = [];
    const inner: Token[] = [];
    let depth = 0;
    while (this.#next && (depth > 0 || this.#continues || this.#next.text === '{')) {
      const token = this.#take();
      if (token.text === '}' && --depth < 0)
        this.#fail("Unexpected '}' because no matching opening brace");
      if (depth > 0) inner.push(token);
      else if (!/^[{}]$/.test(token.text)) args.push(token.text);
      if (token.text === '{') depth++;
    }
    if (depth > 0) this.#fail('Unexpected EOF');
    return { name, args, line, options: linesOf(inner) };
  }
}

/** Returns the server blocks of a Corefile. Throws `CorefileError`. */
export function serverBlocks(text: string, path: string): readonly ServerBlock[] {
  return [...new BlockReader(text, path).blocks()];
}
