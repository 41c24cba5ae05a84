const KEY = 'kubarium.origins.1';
const KEPT_MAX = 200;

/** The file that an object was applied from. A later object with the same key has another uid. */
interface Origin {
  readonly uid: string | undefined;
  readonly file: number;
}

function readStored(): Map<string, Origin | undefined> {
  try {
    return new Map(JSON.parse(window.sessionStorage.getItem(KEY) ?? '[]') as [string, Origin][]);
  } catch {
    return new Map();
  }
}

/** By key, with the newest last. Those of deleted objects stay, because Undo can bring them back. */
export const origins = readStored();

/** Keeps the newest origins over a reload. */
export function storeOrigins(): void {
  for (const key of [...origins.keys()].slice(0, -KEPT_MAX)) origins.delete(key);
  try {
    if (origins.size === 0) window.sessionStorage.removeItem(KEY);
    else window.sessionStorage.setItem(KEY, JSON.stringify([...origins]));
  } catch {
    // They are then known until the next reload.
  }
}

/** Erases those of the tab's earlier work. */
export function forgetOrigins(): void {
  origins.clear();
  storeOrigins();
}
