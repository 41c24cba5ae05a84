import { decodeContent } from '../../../engine/shell/text/decodeBytes.ts';
import type { Worded } from '../../../protocol/problems.ts';
import type { Lines, Note, Surroundings } from '../Conversion.ts';
import { COMPOSE_MAX, ComposeError, TOO_LARGE, VALUES_MAX } from '../Conversion.ts';
import { interpolate } from './interpolate.ts';
import type { Item } from './Item.ts';
import { listedFiles } from './listedFiles.ts';
import { merged } from './merged.ts';
import { pathInside, projectName } from './pathInside.ts';
import { quoted } from './quoted.ts';
import { readEnvFile } from './readEnvFile.ts';
import { readTree } from './readTree.ts';

/** Characters of all values together: aliases and variables can repeat a long one. */
const TEXT_MAX = 4 * COMPOSE_MAX;

/** The name of a project that has neither `name` nor a folder. */
const UNNAMED = 'app';

/** Where the settings of the whole project get their notes. */
const FIRST_LINE = { line: 1, endLine: 1 };

/** Calls `read`, and reports its errors at a line of the Compose file, with their place in `name`. */
function inFile<T>(name: string, at: number, read: () => T): T {
  try {
    return read();
  } catch (error) {
    if (!(error instanceof ComposeError)) throw error;
    const { line, says } = error.remark;
    const place = quoted(`${name}:${line}`);
    throw new ComposeError(at, { en: `${place}: ${says.en}`, ko: `${place}: ${says.ko}` });
  }
}

function decoded(content: string): string {
  const result = decodeContent(content);
  if ('text' in result) return result.text;
  if (result.refused === 'utf16')
    throw new ComposeError(result.line, {
      en: 'This file is UTF-16 without a byte order mark. Save it as UTF-8.',
      ko: 'BOM이 없는 UTF-16 파일입니다. UTF-8로 저장하세요.',
    });
  throw new ComposeError(result.line, {
    en: 'This file is not UTF-8 or UTF-16 text. Save it as UTF-8.',
    ko: 'UTF-8이나 UTF-16 텍스트가 아닙니다. UTF-8로 저장하세요.',
  });
}

/** How an env file is read. */
interface EnvFileOptions {
  readonly isRaw?: boolean;
  /** The service's `environment`, which wins over the variables of the file. */
  readonly environment?: ReadonlyMap<string, string>;
  /** The variables of the service's earlier env files. */
  readonly earlier?: ReadonlyMap<string, string>;
}

/** A Compose file with its variables and the files beside it. It collects the notes. */
export class ComposeFile {
  readonly root: Item;
  /** The variables that were asked for and have no value, or an empty one. */
  readonly unsetNames = new Set<string>();
  /** The files that `COMPOSE_FILE` lists. */
  readonly listed: readonly string[];
  readonly #around: Surroundings;
  readonly #dotEnv: ReadonlyMap<string, string> = new Map();
  readonly #notes = new Map<string, Note>();
  readonly #project: string;
  #characters = 0;
  #values = 0;

  constructor(text: string, around: Surroundings) {
    this.#around = around;
    this.#project = projectName(around.folderName ?? '');
    this.#dotEnv = this.envFile('.env', 1) ?? new Map();
    const [own, ...more] = readTree(text.replace(/^\uFEFF/, ''), { expand: this.#expand });
    this.listed = around.files ?? listedFiles((name) => this.variable(name, 1));
    const root = own?.isMap ? this.#withListed(own) : undefined;
    if (!root?.get('services')?.entries().length)
      throw new ComposeError(own?.line ?? 1, {
        en: 'A Compose file must define at least one service under `services`.',
        ko: 'Compose 파일에는 `services` 아래에 서비스가 하나 이상 있어야 합니다.',
      });
    this.root = root;
    // A copy is read, so that `name` still gets its note.
    const name = root.get('name');
    this.#project = projectName(name?.withValue(name.value).text() ?? '') || this.#project;
    for (const document of more)
      this.leftOut(document, {
        en: '**This document is left out:** only the first YAML document in a file is converted. Move this one to its own file.',
        ko: '**이 문서는 빠집니다.** 첫 번째 YAML 문서만 변환합니다. 이 문서는 별도 파일로 옮기세요.',
      });
  }

  /** Returns the file merged with the others that `COMPOSE_FILE` lists, if it is one of them. */
  #withListed(own: Item): Item {
    const { name } = this.#around;
    if (name === undefined || this.listed.length === 0) return own;
    const others = this.listed.filter((path) => this.inside(path) !== name);
    if (others.length === this.listed.length) {
      this.#note(1, 'left', {
        en: `**\`COMPOSE_FILE\` is ignored:** it does not list ${quoted(name)}.`,
        ko: `**\`COMPOSE_FILE\` 변수는 무시합니다.** 목록에 ${quoted(name)}[이/가] 없습니다.`,
      });
      return own;
    }
    const roots = this.listed.map((path) => {
      if (!others.includes(path)) return own;
      this.changed(FIRST_LINE, {
        en: `**${quoted(path)} is merged with this file,** because \`COMPOSE_FILE\` lists both.`,
        ko: `**${quoted(path)}[을/를] 이 파일과 합칩니다.** \`COMPOSE_FILE\` 변수에 두 파일이 모두 있기 때문입니다.`,
      });
      const other = this.otherRoot(path, FIRST_LINE, '');
      this.count(other);
      return other;
    });
    // The services are counted again once they are merged.
    this.#values = 0;
    return roots.reduce(merged);
  }

  get notes(): readonly Note[] {
    return [...this.#notes.values()].sort((a, b) => a.line - b.line);
  }

  #note(line: number, tone: Note['tone'], says: Worded): void {
    this.#notes.set(`${line} ${says.en}`, { line, tone, says });
  }

  /** Notes that an item, with all that it contains, does not carry over. */
  leftOut(item: Item, says: Worded): void {
    this.#note(item.done().line, 'left', says);
  }

  /** Notes that a line works differently. */
  changed({ line }: Lines, says: Worded): void {
    this.#note(line, 'changed', says);
  }

  #counted<T extends string | undefined>(text: T, line: number): T {
    this.#characters += text?.length ?? 0;
    if (this.#characters <= TEXT_MAX) return text;
    throw new ComposeError(line, {
      en: 'The file is larger than 2 MB after its aliases, variables, and referenced files are expanded. Split it into smaller files.',
      ko: '별칭, 변수, 파일을 펼치면 2 MB를 넘습니다. 파일을 나누세요.',
    });
  }

  #countValues(count: number, line: number): void {
    this.#values += count;
    if (this.#values > VALUES_MAX)
      throw new ComposeError(line, {
        en: 'The services have more than 50,000 values, including those from extended services and env files. Convert fewer services at a time.',
        ko: '확장한 서비스와 env 파일을 펼치면 값이 50,000개를 넘습니다. 서비스를 나누어 변환하세요.',
      });
  }

  /** Counts an item and all that it contains towards the limits: `extends` can repeat a large one. */
  count(item: Item, line = item.line): void {
    this.#countValues(1, line);
    for (const child of item.children) {
      if (item.isMap) this.#counted(child.key, line);
      this.count(child, line);
    }
  }

  /** Returns a variable of the shell or of `.env`. */
  variable(name: string, line: number): string | undefined {
    const { variables = {} } = this.#around;
    const given = Object.hasOwn(variables, name) ? variables[name] : undefined;
    const value = this.#counted(given ?? this.#dotEnv.get(name), line);
    if (value || name !== 'COMPOSE_PROJECT_NAME') return value;
    if (this.#project === '')
      this.changed(FIRST_LINE, {
        en: `**The project name defaults to \`${UNNAMED}\`.** To change \`COMPOSE_PROJECT_NAME\`, add a top-level \`name\` to this file.`,
        ko: `**여기서는 프로젝트 이름이 \`${UNNAMED}\`입니다.** \`COMPOSE_PROJECT_NAME\` 값을 바꾸려면 이 파일에 \`name\` 키를 추가하세요.`,
      });
    return this.#counted(this.#project || UNNAMED, line);
  }

  /** Notes that a variable has no value. */
  unset(name: string, line: number): void {
    this.unsetNames.add(name);
    this.#note(line, 'left', {
      en: `**${quoted(name)} has no value.** Set it in a \`.env\` file in the same folder as the Compose file.`,
      ko: `**${quoted(name)}에 값이 없습니다.** Compose 파일과 같은 폴더의 \`.env\` 파일에 적으세요.`,
    });
  }

  readonly #expand = (text: string, line: number): string =>
    interpolate(this.#counted(text, line), {
      line,
      valueOf: (name) => this.variable(name, line),
      onUnset: (name) => this.unset(name, line),
    });

  /** Returns a path from the Compose file's folder, or undefined if it is outside of that. */
  inside(path: string): string | undefined {
    const { folderPaths, folderName = '' } = this.#around;
    const folder = folderPaths ? { paths: folderPaths } : { names: [folderName, this.#project] };
    return pathInside(path, folder);
  }

  /** Returns a file in or below the Compose file's folder, whatever its size. Others are never read. */
  find(path: string): ReturnType<Surroundings['read']> {
    const inside = this.inside(path);
    return inside === undefined ? undefined : this.#around.read(inside);
  }

  /** Returns the bytes of a file that this line needs. */
  content(path: string, line: number): string | undefined {
    const content = this.find(path);
    if (content !== TOO_LARGE && (content ?? '').length <= COMPOSE_MAX)
      return this.#counted(content, line);
    throw new ComposeError(line, {
      en: `${quoted(path)} is larger than 500 kB.`,
      ko: `${quoted(path)}[이/가] 500 kB보다 큽니다.`,
    });
  }

  /** Returns the variables of an env file that line `at` names. */
  envFile(
    path: string,
    at: number,
    { isRaw, environment, earlier }: EnvFileOptions = {},
  ): ReadonlyMap<string, string> | undefined {
    const content = this.content(path, at);
    if (content === undefined) return undefined;
    const values = inFile(path, at, () =>
      readEnvFile(
        decoded(content),
        (line, own) => ({
          line,
          valueOf: (name) =>
            this.variable(name, line) ??
            this.#counted(environment?.get(name) ?? own.get(name) ?? earlier?.get(name), line),
          onUnset: (name) => this.unset(name, at),
        }),
        isRaw,
      ),
    );
    this.#countValues(values.size, at);
    return values;
  }

  /** Returns another Compose file, whose paths begin in `folder`. Its items have the lines `at`. */
  otherRoot(path: string, at: Lines, folder: string): Item {
    const content = this.content(path, at.line);
    if (content === undefined)
      throw new ComposeError(at.line, {
        en: `${quoted(path)} was not found. Check the path, and add the file to the folder that contains the Compose file.`,
        ko: `${quoted(path)}[을/를] 찾을 수 없습니다. 경로를 확인하고 Compose 파일이 있는 폴더에 추가하세요.`,
      });
    return inFile(path, at.line, () => {
      const [root] = readTree(decoded(content), { expand: this.#expand, folder, lines: at });
      if (root?.isMap) return root;
      throw new ComposeError(1, {
        en: 'This is not a Compose file.',
        ko: 'Compose 파일이 아닙니다.',
      });
    });
  }
}
