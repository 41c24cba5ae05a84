/** An import between two files, by their paths below `src`. */
export interface Import {
  readonly from: string;
  readonly to: string;
  readonly isType: boolean;
}

/** A row of the second table: what some folders do not import. */
interface Ban {
  readonly of: readonly string[];
  readonly banned: readonly string[];
  readonly except: readonly string[];
  readonly allowsTypes: boolean;
}

/** The folder of a table that contains a file, and the index of its layer. */
interface Place {
  readonly folder: string;
  readonly layer: number;
}

/** Returns the cells of the Markdown table whose first heading is given. */
function tableOf(text: string, heading: string): readonly (readonly string[])[] {
  const lines = text.split(/\r?\n/);
  const rows = lines.slice(lines.findIndex((l) => l.startsWith(`| ${heading} |`)) + 2);
  return rows.slice(0, rows.indexOf('')).map((row) => row.split('|').slice(1));
}

function pathsIn(cell = ''): readonly string[] {
  return [...cell.matchAll(/`([^`]+)`/g)].map((m) => m[1]!);
}

function within(path: string, folder: string): boolean {
  return path === folder || path.startsWith(`${folder}/`);
}

/** Returns the folder by which a pattern contains a file. `engine/*` gives `engine/etcd` or `engine`. */
function folderBy(pattern: string, path: string): string | undefined {
  const parent = pattern.replace('/*', '');
  if (!within(path, parent)) return undefined;
  const below = path.slice(parent.length + 1).split('/');
  return parent !== pattern && below.length > 1 ? `${parent}/${below[0]}` : parent;
}

/** Returns the groups that import each other, each as its sorted names. Tarjan's algorithm. */
export function circles(imports: readonly Pick<Import, 'from' | 'to'>[]): readonly string[] {
  const targets = new Map<string, Set<string>>();
  for (const { from, to } of imports) targets.set(from, (targets.get(from) ?? new Set()).add(to));
  const lowest = new Map<string, number>();
  const open: string[] = [];
  const found: string[] = [];
  const enter = (path: string): number => {
    const index = lowest.size;
    lowest.set(path, index);
    const from = open.push(path) - 1;
    let low = index;
    for (const to of targets.get(path) ?? []) {
      if (!lowest.has(to)) low = Math.min(low, enter(to));
      else if (open.includes(to)) low = Math.min(low, lowest.get(to)!);
    }
    lowest.set(path, low);
    if (low === index) {
      const group = open.splice(from);
      if (group.length > 1) found.push(group.sort().join(' '));
    }
    return low;
  };
  for (const path of targets.keys()) if (!lowest.has(path)) enter(path);
  return found.sort();
}

/** The two tables under "Layers" in ARCHITECTURE.md. */
export class Layers {
  readonly #layers: readonly (readonly string[])[];
  readonly #bans: readonly Ban[];

  constructor(markdown: string) {
    this.#layers = tableOf(markdown, 'layer').map((cells) => pathsIn(cells[1]));
    this.#bans = tableOf(markdown, 'these folders').map(([of, banned, except = '']) => ({
      of: pathsIn(of),
      banned: pathsIn(banned),
      except: pathsIn(except),
      allowsTypes: /\btypes\b/.test(except),
    }));
  }

  /** Every path that the tables name. */
  get paths(): readonly string[] {
    return [...this.#layers, ...this.#bans.flatMap((b) => [b.of, b.banned, b.except])].flat();
  }

  /** Returns a sentence for each forbidden import, and for each circle of folders. */
  faults(imports: readonly Import[]): readonly string[] {
    const faults: string[] = [];
    const inLayer: Pick<Import, 'from' | 'to'>[] = [];
    for (const i of imports) {
      const [from, to] = [this.#placeOf(i.from), this.#placeOf(i.to)];
      if (!from || !to) faults.push(`${from ? i.to : i.from} lies in no layer`);
      else if (!this.#allows(i, from, to)) faults.push(`${i.from} must not import ${i.to}`);
      else if (from.layer === to.layer) inLayer.push({ from: from.folder, to: to.folder });
    }
    return [...faults, ...circles(inLayer).map((folders) => `${folders} import each other`)];
  }

  /** The longest folder wins, and of equal ones that of the first layer. */
  #placeOf(path: string): Place | undefined {
    let best: Place | undefined;
    for (const [layer, patterns] of this.#layers.entries())
      for (const pattern of patterns) {
        const folder = folderBy(pattern, path) ?? '';
        if (folder.length > (best?.folder.length ?? 0)) best = { folder, layer };
      }
    return best;
  }

  /** The bans that concern an import decide; without one, the order of the layers does. */
  #allows(i: Import, from: Place, to: Place): boolean {
    const bans = this.#bans.filter(({ of, banned }) => {
      const home = of.map((pattern) => folderBy(pattern, i.from)).find(Boolean);
      return home !== undefined && !within(i.to, home) && banned.some((b) => within(i.to, b));
    });
    if (bans.length === 0 || to.layer === 0) return to.layer <= from.layer;
    return bans.every((b) => (i.isType && b.allowsTypes) || b.except.some((e) => within(i.to, e)));
  }
}
