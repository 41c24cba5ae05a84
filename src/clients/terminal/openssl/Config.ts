import { NotModelled, ToolError } from '../../../engine/shell/ToolError.ts';

/** The lines `name = value` of a section, in their order. */
export type Section = readonly (readonly [name: string, value: string])[];

/** A configuration file of OpenSSL. The lines before the first section are in `default`. */
export class Config {
  readonly #sections = new Map<string, [string, string][]>([['default', []]]);

  /** Throws `ToolError` for a line that is no setting. */
  constructor(text = '', path = '') {
    let section = this.#sections.get('default')!;
    for (const [i, whole] of text.split('\n').entries()) {
      const line = whole.replace(/#.*/, '').trim();
      const at = line.indexOf('=');
      if (line.startsWith('[') && line.endsWith(']')) {
        const name = line.slice(1, -1).trim();
        this.#sections.set(name, (section = this.#sections.get(name) ?? []));
      } else if (line.startsWith('.') || line.includes('$'))
        throw new NotModelled(`variables and directives (${path}, line ${i + 1})`);
      else if (at > 0) {
        const value = line.slice(at + 1).trim();
        section.push([line.slice(0, at).trim(), value.replace(/^"(.*)"$/, '$1')]);
      } else if (line !== '')
        throw new ToolError(`Error on line ${i + 1} of config file "${path}"`);
    }
  }

  section(name: string): Section | undefined {
    return this.#sections.get(name);
  }

  /** Returns a setting of a section, or else of `default`. */
  value(section: string, name: string): string | undefined {
    const all = [...this.section('default')!, ...(this.section(section) ?? [])];
    return all.findLast(([key]) => key === name)?.[1];
  }
}
