import type { Plugin } from 'vite';

/** The fields used of a syntax tree node. */
interface Node {
  readonly type: string;
  readonly start: number;
  readonly end: number;
}

interface Member extends Node {
  readonly kind?: string;
  readonly key?: { readonly name?: string; readonly value?: unknown };
}

/** Text that goes in before a position. */
type Insertion = readonly [at: number, text: string];

const EMPTY = '$empty';

function isNode(v: unknown): v is Node {
  return typeof v === 'object' && v !== null && typeof (v as Node).type === 'string';
}

function isSpread(m: Member | undefined): boolean {
  return m?.type === 'SpreadElement';
}

/** A field that means the same when it is copied from another literal. */
function isPlain(m: Member): boolean {
  return m.kind === 'init' && m.key?.name !== '__proto__' && m.key?.value !== '__proto__';
}

/** Returns the insertions that turn `{ ...a, b: 1 }` into `{ ...$empty, ...a, ...{ b: 1 } }`. */
function insertionsOf(members: readonly Member[]): Insertion[] {
  const fields = members.filter((m) => !isSpread(m));
  if (!isSpread(members[0]) || members.length < 2 || !fields.every(isPlain)) return [];
  const out: Insertion[] = [[members[0]!.start, `...${EMPTY}, `]];
  members.forEach((m, i) => {
    if (isSpread(m)) return;
    if (isSpread(members[i - 1])) out.push([m.start, '...{ ']);
    if (i === members.length - 1 || isSpread(members[i + 1])) out.push([m.end, ' }']);
  });
  return out;
}

function collect(node: object, out: Insertion[]): void {
  if (isNode(node) && node.type === 'ObjectExpression') {
    out.push(...insertionsOf((node as unknown as { properties: readonly Member[] }).properties));
  }
  for (const k in node) {
    const v = (node as Readonly<Record<string, unknown>>)[k];
    if (typeof v === 'object' && v !== null) collect(v, out);
  }
}

/**
 * Rewrites object spreads so that they are fast in Node 20. Its V8 (11.3) calls into the runtime
 * for each field that follows a spread once a site has seen objects of several shapes, and gives
 * every such object a hidden class of its own, so that reading it is slow as well. Browsers have a
 * newer V8, for which the source is best as it is: this is for builds for Node only.
 */
export function spreadPlugin(): Plugin {
  return {
    name: 'spread',
    renderChunk(code) {
      const insertions: Insertion[] = [];
      collect(this.parse(code), insertions);
      if (insertions.length === 0) return undefined;
      insertions.sort(([x], [y]) => x - y);
      let out = `const ${EMPTY} = {};\n`;
      let last = 0;
      for (const [at, text] of insertions) {
        out += code.slice(last, at) + text;
        last = at;
      }
      return { code: out + code.slice(last), map: null };
    },
  };
}
