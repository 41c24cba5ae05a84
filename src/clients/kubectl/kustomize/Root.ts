import { absolutePath, dirName, isWithin } from '../../../engine/shell/paths.ts';
import type { Env } from '../cli/Command.ts';
import { decodeFile } from '../../../engine/kubectl/manifest/decodeFile.ts';
import { BuildError, inContext, notModelled } from './BuildError.ts';

/** What a build reads from and reports to. */
export interface BuildEnv extends Pick<Env, 'readFile' | 'listFiles' | 'err'> {
  readonly files?: { readonly realPath: (path: string) => string };
  /** Prints a line of Go's log. */
  readonly log: (text: string) => void;
  /** `--load-restrictor LoadRestrictionsNone`: files may lie outside their kustomization. */
  readonly isUnrestricted?: boolean;
}

const DIRECTORIES_MAX = 1000;
const REMOTE = /^(?:git::|(?:https?|ssh|file):\/\/|github\.com[/:]|[a-z][a-z\d-]*@[^/]+[:/])/i;

function checkLocal(path: string): void {
  if (!REMOTE.test(path)) return;
  throw notModelled(
    `${path}: kustomize downloads nothing here. Add a copy to the terminal's files and name that.`,
  );
}

/** Returns the absolute path of a file or directory, with links followed. */
function existing(env: BuildEnv, path: string): string {
  const exists = (p: string): boolean => (env.readFile?.(p) ?? env.listFiles?.(p)) !== undefined;
  if (exists(path)) return env.files?.realPath(path) ?? absolutePath('/', path);
  let missing = absolutePath(env.files?.realPath('.') ?? '/', path);
  while (dirName(missing) !== '/' && !exists(dirName(missing))) missing = dirName(missing);
  throw new BuildError(
    `evalsymlink failure on '${path}' : lstat ${missing}: no such file or directory`,
  );
}

/** The directory of a kustomization, and the files that it may read. Models: kustomize's FileLoader */
export class Root {
  readonly env: BuildEnv;
  /** Absolute, without links. */
  readonly directory: string;
  readonly #parent: Root | undefined;
  /** Is shared by the roots of one build. */
  readonly #opened: { count: number };

  constructor(env: BuildEnv, path: string, parent?: Root) {
    checkLocal(path);
    this.env = env;
    this.#parent = parent;
    this.#opened = parent ? parent.#opened : { count: 0 };
    this.directory = inContext('must build at directory', () => {
      if (path === '') throw new BuildError('directory path cannot be empty');
      const real = inContext('not a valid directory', () => existing(env, path));
      if (!env.listFiles?.(real)) throw new BuildError(`'${path}': file is not directory`);
      return real;
    });
    if (++this.#opened.count > DIRECTORIES_MAX)
      throw notModelled(`a build of more than ${DIRECTORIES_MAX} directories`);
  }

  /** Opens the directory of a base or component. */
  open(name: string): Root {
    checkLocal(name);
    if (name === '') throw new BuildError('new root cannot be empty');
    if (name.startsWith('/')) throw new BuildError(`new root '${name}' cannot be absolute`);
    const root = new Root(this.env, absolutePath(this.directory, name), this);
    for (let visited = root.#parent; visited; visited = visited.#parent) {
      if (!isWithin(visited.directory, root.directory)) continue;
      throw new BuildError(
        `cycle detected: candidate root '${root.directory}' contains visited root '${visited.directory}'`,
      );
    }
    return root;
  }

  /** Returns the bytes of a file. */
  content(name: string): string {
    checkLocal(name);
    const { env, directory } = this;
    const path = absolutePath(directory, name);
    const content = env.readFile?.(path);
    if (env.isUnrestricted) {
      if (content !== undefined) return content;
      if (env.listFiles?.(path)) throw new BuildError(`read ${path}: is a directory`);
      throw new BuildError(`open ${path}: no such file or directory`);
    }
    const real = existing(env, path);
    if (content === undefined) throw new BuildError(`'${path}' must resolve to a file`);
    if (isWithin(real, directory)) return content;
    throw new BuildError(`security; file '${path}' is not in or below '${directory}'`);
  }

  /** Returns the text of a file. */
  text(name: string): string {
    return decodeFile(absolutePath(this.directory, name), this.content(name));
  }
}
