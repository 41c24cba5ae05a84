import type { AppNamespace } from '../../../../../protocol/application.ts';
import type { Size } from '../../../../base/kit/geometry.ts';
import type { Setting } from './Drawing.ts';
import { drawFrame } from './frames.ts';
import { drawFolded } from './heads.ts';
import type { Sheet } from './Sheet.ts';

/** The sheets for one setting. A Namespace is laid out again only when it or its slots have changed. */
export class Sheets {
  readonly #setting: Omit<Setting, 'slots'>;
  readonly #drawn = new WeakMap<AppNamespace, { readonly inputs: string; readonly sheet: Sheet }>();

  constructor(setting: Omit<Setting, 'slots'>) {
    this.#setting = setting;
  }

  of(ns: AppNamespace, isOpen: boolean, slots: Setting['slots']): Sheet {
    const inputs = isOpen ? JSON.stringify(ns.workloads.map((w) => slots(w))) : '';
    const known = this.#drawn.get(ns);
    if (known?.inputs === inputs) return known.sheet;
    const sheet = (isOpen ? drawFrame : drawFolded)(ns, { ...this.#setting, slots });
    this.#drawn.set(ns, { inputs, sheet });
    return sheet;
  }
}

/** More rooms than the scales of one panel try. */
const ROOMS_MAX = 64;

/** Returns a function that gives the same sheets whenever it is asked for the same room. */
export function sheetsByRoom(setting: Omit<Setting, 'slots' | keyof Size>): (room: Size) => Sheets {
  const made = new Map<string, Sheets>();
  return (room) => {
    const id = `${room.width} ${room.height}`;
    if (made.size >= ROOMS_MAX) made.clear();
    if (!made.has(id)) made.set(id, new Sheets({ ...setting, ...room }));
    return made.get(id)!;
  };
}
