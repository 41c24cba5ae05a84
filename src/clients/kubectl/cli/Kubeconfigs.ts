import { absolutePath, dirName } from '../../../engine/shell/paths.ts';
import { equalJson } from '../../../engine/go/json/jsonValue.ts';
import { KubectlError, quoted } from '../../../engine/kubectl/errors.ts';
import { decodeFile } from '../../../engine/kubectl/manifest/decodeFile.ts';
import type { Json } from '../print/read.ts';
import type { Env, Invocation } from './Command.ts';
import type { ConfigFile, Section } from './ConfigFile.ts';
import { configText, profileConfig, readConfig, SECTIONS } from './ConfigFile.ts';

// Models: client-go tools/clientcmd loader.go, config.go

type Caller = Pick<Invocation, 'flags' | 'env'>;

/** One of the files that a command reads. */
interface Source {
  readonly path: string;
  readonly exists: boolean;
  readonly file: ConfigFile;
}

/** The fields of clusters and users that name a file. */
export const FILE_FIELDS = ['certificate-authority', 'client-certificate', 'client-key'];

function readSource(env: Env, path: string): Source {
  if (env.listFiles?.(path))
    throw new KubectlError(
      `error loading config file ${quoted(path)}: read ${path}: is a directory`,
    );
  const text = env.readFile?.(path);
  const file = readConfig(path, decodeFile(path, text ?? ''));
  if (typeof file === 'string') throw new KubectlError(file);
  return { path, exists: text !== undefined, file };
}

/** The kubeconfig of a command: `--kubeconfig`, the files in `$KUBECONFIG`, or `~/.kube/config`. A missing file is empty. */
export class Kubeconfigs {
  /** Of several files, the first that has an entry wins. */
  readonly merged: ConfigFile;
  readonly #env: Env;
  readonly #sources: readonly Source[];

  constructor({ flags, env }: Caller) {
    const { HOME = '/root', KUBECONFIG } = env.variables ?? {};
    const given = flags.text('kubeconfig');
    const named = given ? [given] : KUBECONFIG?.match(/[^:]+/g);
    const paths = (named ?? ['~/.kube/config']).map((path) => path.replace(/^~(?=\/)/, () => HOME));
    const sources =
      named || env.files
        ? [...new Set(paths)].map((path) => readSource(env, path))
        : [{ path: paths[0]!, exists: true, file: profileConfig(env.config) }];
    const all = (s: Section) => new Map(sources.toReversed().flatMap(({ file }) => [...file[s]]));
    const current = sources.find(({ file }) => file.current !== '')?.file.current ?? '';
    this.merged = { current, cluster: all('cluster'), context: all('context'), user: all('user') };
    this.#env = env;
    this.#sources = sources;
  }

  /** Whether any of the files exists. */
  get exists(): boolean {
    return this.#sources.some((source) => source.exists);
  }

  /** Returns the file that has an entry, or that would get it. */
  pathOf(section: Section, name: string): string {
    return this.#sourceOf(section, name).path;
  }

  /** Returns the folder that the paths in an entry are relative to. */
  folderOf(section: Section, name: string): string {
    return dirName(absolutePath(this.#env.cwd ?? '/', this.pathOf(section, name)));
  }

  /** Returns an entry with absolute paths; an empty one if there is none. */
  resolved(section: Section, name: string): Json {
    const fields = Object.entries(this.merged[section].get(name) ?? {}).map(([key, value]) => {
      const isPath = FILE_FIELDS.includes(key) && typeof value === 'string' && value !== '';
      return [key, isPath ? absolutePath(this.folderOf(section, name), value) : value] as const;
    });
    return Object.fromEntries(fields);
  }

  /** Writes each change of `merged` to the file that has the entry, and what is new to the first that exists. */
  save(): void {
    const changed = new Set<Source>();
    for (const section of SECTIONS) {
      const all = [this.merged, ...this.#sources.map(({ file }) => file)];
      for (const name of new Set(all.flatMap((file) => [...file[section].keys()]))) {
        const [source, entry] = [this.#sourceOf(section, name), this.merged[section].get(name)];
        if (equalJson(entry, source.file[section].get(name))) continue;
        if (entry) source.file[section].set(name, entry);
        else source.file[section].delete(name);
        changed.add(source);
      }
    }
    const { current } = this.merged;
    const chooser = this.#sources.find(({ file }) => file.current !== '');
    if (current !== (chooser?.file.current ?? '')) {
      const source = current === '' ? chooser! : this.#first;
      source.file.current = current;
      changed.add(source);
    }
    for (const { path, file } of changed) {
      if (!this.#env.writeFile) throw new KubectlError(`open ${path}: read-only file system`);
      this.#env.writeFile(path, configText(file));
    }
  }

  get #first(): Source {
    return this.#sources.find((source) => source.exists) ?? this.#sources[0]!;
  }

  #sourceOf(section: Section, name: string): Source {
    return this.#sources.find(({ file }) => file[section].has(name)) ?? this.#first;
  }
}
