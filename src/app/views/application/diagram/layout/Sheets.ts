import type { AppNamespace } from '../../../../../protocol/application.ts';
import type { Setting } from './Drawing.ts';
import { drawFrame } from './frames.ts';
import type { Sheet } from './Sheet.ts';

/** The sheets for one setting. A Namespace is laid out again only when it or its slots have changed. */
export class Sheets {
  readonly #setting: Omit<Setting, 'slots'>;
  readonly #drawn = new WeakMap<AppNamespace, { readonly inputs: string; readonly sheet: Sheet }>();

  constructor(setting: Omit<Setting, 'slots'>) {
    this.#setting = setting;
  }

  of(ns: AppNamespace, slots: Setting['slots']): Sheet {
    const inputs = JSON.stringify(ns.workloads.map((w) => slots(w)));
    const known = this.#drawn.get(ns);
    if (known?.inputs === inputs) return known.sheet;
    const sheet = drawFrame(ns, { ...this.#setting, slots });
    this.#drawn.set(ns, { inputs, sheet });
    return sheet;
  }
}
