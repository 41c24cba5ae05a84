import type { FileSet, ImageConfig } from '../../../engine/api/DockerCall.ts';
import { absolutePath, childPath } from '../../../engine/shell/paths.ts';
import { DEFAULT_PATH } from '../../../engine/shell/system/findProgram.ts';
import { ToolError } from '../../../engine/shell/ToolError.ts';
import { parseOptions } from '../../../engine/shell/tools/options.ts';
import type { Selected } from './buildContext.ts';
import { matchingSources, selectSources } from './buildContext.ts';
import type { Instruction } from './Dockerfile.ts';
import { execForm, expandText, expandWords, runArguments } from './Dockerfile.ts';
import type { DockerRun } from './DockerRun.ts';
import { call, ignoreRefusal, parsePairs } from './DockerRun.ts';
import { ensureImage } from './images.ts';
import { packageNotes } from './packageNotes.ts';
import { runProcess } from './running.ts';
import { directoryNode, fileNode } from '../../../engine/shell/fileNodes.ts';
import { signalName } from '../../../engine/shell/system/signals.ts';
import { assumedFilesLine } from '../../../engine/shell/assumedFiles.ts';
import { downloaded, unpacked, withMode } from './buildSources.ts';
import { platformArguments, stageConfig } from './buildStages.ts';

type Variables = Readonly<Record<string, string>>;

/** The part of a build from one `FROM` on. */
interface Stage {
  readonly name: string;
  readonly index: number;
  image: string;
  config: ImageConfig;
  args: Variables;
  shell: readonly string[];
  hasCmd?: boolean;
}

/** What `RUN --mount` provides for one step. */
interface Mount {
  readonly path: string;
  readonly files: FileSet;
  readonly env?: Variables;
}

/** The settings of a container that is not started. */
const IDLE = { user: '', cmd: ['true'], workingDir: '/' };

/** Accepts `A=1 B=2` and the older `A some text`. */
function assignments([first = '', ...rest]: readonly string[]): Variables {
  if (!first.includes('=') && rest.length > 0) return { [first]: rest.join(' ') };
  const wrong = [first, ...rest].find((word) => !word.includes('='));
  if (wrong !== undefined)
    throw new ToolError(`can't find = in "${wrong}". Must be of the form: name=value`);
  return parsePairs([first, ...rest]);
}

function exposedPort(word: string): string {
  if (/^\D+$/.test(word)) throw new ToolError(`invalid containerPort: ${word}`);
  return word.replace(/^\d+$/, '$&/tcp');
}

/** Runs each instruction of a Dockerfile in a container and commits that, as Docker's classic builder does. */
export class Builder {
  readonly #run: DockerRun;
  readonly #context: (sources: readonly string[]) => FileSet;
  readonly #buildArgs: Variables;
  readonly #stages: Stage[] = [];
  readonly #committed = new Set<string>();
  readonly #secrets: ReadonlyMap<string, string>;
  #globalArgs: Variables = platformArguments();
  #escape = '';

  constructor(
    run: DockerRun,
    context: (sources: readonly string[]) => FileSet,
    buildArgs: Variables,
    secrets: ReadonlyMap<string, string>,
  ) {
    this.#secrets = secrets;
    this.#run = run;
    this.#context = context;
    this.#buildArgs = buildArgs;
  }

  get #stage(): Stage {
    return this.#stages.at(-1)!;
  }

  async execute(instruction: Instruction): Promise<void> {
    const { name, flags, text } = instruction;
    this.#escape = instruction.escape;
    if (name === 'FROM') return this.#from(instruction);
    if (name === 'ARG') return this.#declare(text);
    if (name === 'COPY' || name === 'ADD') return this.#copy(instruction);
    if (/^(?:VOLUME|HEALTHCHECK|ONBUILD)$/.test(name))
      return this.#run.err(`not modelled: ${name}; it has no effect\n`);
    if (name === 'RUN') return this.#runCommand(instruction);
    if (flags.length > 0) throw new ToolError(`unknown flag: ${flags[0]}`);
    this.#stage.config = { ...this.#stage.config, ...this.#setting(instruction) };
    return this.#commit(instruction, IDLE, async (ref) => {
      const { workingDir, user } = this.#stage.config;
      if (name === 'WORKDIR') await this.#ensureDirectory(ref, workingDir, user);
    });
  }

  /** A directory that exists keeps its owner. */
  async #ensureDirectory(ref: string, path: string, owner: string): Promise<void> {
    await call(this.#run, 'write', { ref, path, name: '', files: { '': directoryNode() }, owner });
  }

  /** Adds the labels of the command line, and returns the image's ID. */
  async finish(labels: Variables): Promise<string> {
    const stage = this.#stage;
    const text = Object.entries(labels)
      .map((pair) => pair.join('='))
      .join(' ');
    stage.config = { ...stage.config, labels: { ...stage.config.labels, ...labels } };
    if (text) await this.#commit({ name: 'LABEL', text }, IDLE, async () => undefined);
    return stage.image;
  }

  /** Removes the images of earlier instructions that have no name. */
  async cleanUp(result: string | undefined): Promise<void> {
    for (const { id, tags } of await call(this.#run, 'images', {})) {
      if (this.#committed.has(id) && tags.length === 0 && id !== result) {
        await call(this.#run, 'removeImage', { ref: id, force: false }).catch(ignoreRefusal);
      }
    }
  }

  get #variables(): Variables {
    const { args, config } = this.#stage;
    return { PATH: DEFAULT_PATH, ...args, ...config.env };
  }

  #words(text: string, variables = this.#variables): readonly string[] {
    return expandWords(text, variables, this.#escape);
  }

  #stageNamed(ref: string): Stage | undefined {
    return this.#stages.find(({ name, index }) => name === ref.toLowerCase() || `${index}` === ref);
  }

  /** A plain word that is neither a stage nor a known image is a misspelled stage, and gets no stand-in. */
  async #imageNamed(ref: string, mayBeStage: boolean) {
    const run = this.#run;
    const name =
      this.#stageNamed(ref)?.image ?? (ref === 'scratch' ? await call(run, 'emptyImage', {}) : ref);
    if (ref === 'scratch') this.#committed.add(name);
    if (
      mayBeStage &&
      /^[\w.-]+$/.test(name) &&
      !(await call(run, 'image', { ref: name }).catch(ignoreRefusal))
    ) {
      const pulled = await call(run, 'pull', { ref, hasCredentials: false });
      if (pulled.isStandIn) {
        await call(run, 'removeImage', { ref, force: true });
        throw new ToolError(
          `${ref}: failed to resolve source metadata for ${pulled.name}: pull access denied, repository does not exist or may require authorization`,
        );
      }
    }
    return ensureImage(run, name);
  }

  async #from({ text, stage: index }: Instruction): Promise<void> {
    const [ref = '', ...rest] = this.#words(text, this.#globalArgs);
    if (ref === '') throw new ToolError(`base name (${text.split(' ')[0]}) should not be blank`);
    if (!/^(?:as \S+)?$/i.test(rest.join(' ')))
      throw new ToolError('FROM requires either one or three arguments');
    const image = await this.#imageNamed(ref, index > 0);
    const { args = {}, shell = ['/bin/sh', '-c'] } = this.#stageNamed(ref) ?? {};
    const name = rest[1]?.toLowerCase() ?? '';
    this.#stages.push({ name, index, image: image.id, config: stageConfig(image), args, shell });
  }

  #declare(text: string): void {
    const isGlobal = this.#stages.length === 0;
    const words = isGlobal ? this.#words(text, this.#globalArgs) : this.#words(text);
    const given = parsePairs(
      words.map((word) => word.split('=')[0]!),
      this.#buildArgs,
    );
    const values = { ...parsePairs(words, this.#globalArgs), ...given };
    if (isGlobal) this.#globalArgs = { ...this.#globalArgs, ...values };
    else this.#stage.args = { ...this.#stage.args, ...values };
  }

  #setting({ name, text }: Instruction): Partial<ImageConfig> {
    const stage = this.#stage;
    const { config } = stage;
    const command = execForm(text) ?? [...stage.shell, text];
    switch (name) {
      case 'CMD':
        stage.hasCmd = true;
        return { cmd: command };
      case 'ENTRYPOINT':
        return { entrypoint: command, cmd: stage.hasCmd ? config.cmd : [] };
      case 'SHELL':
        if (!execForm(text)) throw new ToolError('SHELL requires the arguments to be in JSON form');
        stage.shell = command;
        return {};
      case 'ENV':
        return { env: { ...config.env, ...assignments(this.#words(text)) } };
      case 'LABEL':
        return { labels: { ...config.labels, ...assignments(this.#words(text)) } };
      case 'EXPOSE':
        return {
          exposed: [...new Set([...config.exposed, ...this.#words(text).map(exposedPort)])],
        };
      case 'STOPSIGNAL': {
        const word = this.#words(text).join(' ');
        const stopSignal = signalName(word);
        if (stopSignal && stopSignal !== 'EXIT') return { stopSignal };
        if (!/^(?:SIG)?RTM(?:IN|AX)\b/.test(word)) throw new ToolError(`invalid signal: ${word}`);
        this.#run.err(`not modelled: ${name} ${word}; it has no effect\n`);
        return {};
      }
      case 'USER':
        return { user: this.#words(text).join(' ') };
      case 'WORKDIR':
        return { workingDir: absolutePath(config.workingDir, this.#words(text).join(' ')) };
      default:
        return {};
    }
  }

  /** Returns the files of the context, or those of a stage, where missing ones may be assumed. */
  async #filesOf(from: string | undefined, patterns: readonly string[]): Promise<FileSet> {
    if (from === undefined) return this.#context(patterns);
    if (from && this.#stageNamed(from) === this.#stage)
      throw new ToolError(`circular dependency detected on stage: ${from}`);
    const { id, config } = await this.#imageNamed(from, true);
    return this.#inContainer(id, { ...IDLE, workingDir: config.workingDir }, async (ref) => {
      const read = () => call(this.#run, 'read', { ref, path: '/' });
      const files = await read();
      const paths = patterns.filter((pattern) => matchingSources(files, pattern).length === 0);
      if (paths.length === 0) return files;
      this.#run.out(assumedFilesLine(await call(this.#run, 'assume', { ref, paths })));
      return read();
    });
  }

  async #mount(flag: string): Promise<Mount | undefined> {
    if (/^--(?:network|security)=/.test(flag)) return undefined;
    if (!flag.startsWith('--mount=')) throw new ToolError(`unknown flag: ${flag}`);
    const fields = parsePairs(flag.slice('--mount='.length).split(','));
    const { type = 'bind', from, id = '', env, src = '.', source = src } = fields;
    const target = fields['target'] ?? fields['dst'] ?? fields['destination'];
    const path = absolutePath(this.#stage.config.workingDir, target ?? `/run/secrets/${id}`);
    if (type === 'ssh') return undefined;
    if (type === 'secret') {
      const secret = this.#secrets.get(id);
      if (secret !== undefined)
        return { path, files: { '': fileNode(secret) }, env: env ? { [env]: secret } : {} };
      if (/,required(?!=false)/.test(flag)) throw new ToolError(`secret ${id}: not found`);
      return undefined;
    }
    if (!target) throw new ToolError('invalid mount target ""');
    if (type === 'cache' || type === 'tmpfs') return { path, files: { '': directoryNode(0o777) } };
    if (type !== 'bind') throw new ToolError(`unsupported mount type "${type}"`);
    return {
      path,
      files: selectSources(await this.#filesOf(from, [source]), source)[0]?.files ?? {},
    };
  }

  async #runCommand(instruction: Instruction): Promise<void> {
    const { config, args, shell } = this.#stage;
    const entrypoint = runArguments(instruction, shell);
    const mounts: Mount[] = [];
    let env = { ...args, ...config.env };
    for (const flag of this.#words(instruction.flags.join(' '))) {
      const mount = await this.#mount(flag);
      if (mount) mounts.push(mount);
      env = { ...env, ...mount?.env };
    }
    const discarded = mounts.map(({ path }) => path);
    const image = await call(this.#run, 'image', { ref: this.#stage.image });
    await this.#commit({ ...instruction, discarded }, { entrypoint, cmd: [], env }, async (ref) => {
      for (const { path, files } of mounts)
        await call(this.#run, 'write', { ref, path, name: '', files, owner: '' });
      await call(this.#run, 'start', { ref });
      const code = await runProcess(this.#run, ref, { stdin: false, tty: false, replay: true });
      if (code !== 0)
        throw new ToolError(
          `The command '${entrypoint.join(' ')}' returned a non-zero code: ${code}`,
          code,
        );
    });
    const notes = packageNotes(entrypoint, image, discarded);
    if (notes) this.#run.err(notes);
  }

  async #copy(instruction: Instruction): Promise<void> {
    const { name, flags, text, documents } = instruction;
    const o = parseOptions(
      this.#words(flags.join(' ')),
      'from= chown= chmod= link parents exclude= checksum= keep-git-dir',
    );
    const patterns = [
      ...this.#words(
        execForm(text)
          ?.map((word) => JSON.stringify(word))
          .join(' ') ?? text,
      ),
    ];
    const target = patterns.pop() ?? '';
    if (patterns.length === 0) throw new ToolError(`${name} requires at least two arguments`);
    const context = await this.#filesOf(o.value('from'), patterns);
    const sources = patterns.flatMap((pattern): Selected | readonly Selected[] => {
      const document = documents.find((d) => pattern.replace(/^<<-?/, '<<') === `<<${d.name}`);
      if (document) {
        const content = document.expands
          ? expandText(document.text, this.#variables)
          : document.text;
        return { name: document.name, files: { '': fileNode(content) } };
      }
      const select = () => selectSources(context, pattern, o.values('exclude'), o.has('parents'));
      return name === 'ADD' ? (downloaded(pattern) ?? select().map(unpacked)) : select();
    });
    const whole = absolutePath(this.#stage.config.workingDir, target);
    const path =
      /[/.]$/.test(target) || sources.length > 1 || o.has('parents') ? childPath(whole, '') : whole;
    if (sources.some(({ isAssumed }) => isAssumed)) this.#run.out(assumedFilesLine([path]));
    await this.#commit(instruction, IDLE, async (ref) => {
      const owner = o.value('chown') ?? '';
      if (owner && path.endsWith('/')) await this.#ensureDirectory(ref, whole, owner);
      for (const source of sources) {
        const files = withMode(source.files, o.value('chmod'));
        await call(this.#run, 'write', {
          ref,
          path,
          name: source.name,
          files,
          owner,
        });
      }
    });
  }

  #commit(
    {
      name,
      text,
      discarded = [],
    }: Pick<Instruction, 'name' | 'text'> & { discarded?: readonly string[] },
    settings: Partial<ImageConfig>,
    change: (ref: string) => Promise<void>,
  ): Promise<void> {
    const stage = this.#stage;
    return this.#inContainer(stage.image, settings, async (ref) => {
      await change(ref);
      stage.image = await call(this.#run, 'commit', {
        ref,
        config: stage.config,
        by: `${name} ${text}`,
        discarded,
      });
      this.#committed.add(stage.image);
    });
  }

  async #inContainer<T>(
    image: string,
    settings: Partial<ImageConfig>,
    use: (ref: string) => Promise<T>,
  ): Promise<T> {
    const ref = await call(this.#run, 'create', {
      image,
      name: '',
      config: { ...this.#stage.config, ...settings },
      ports: [],
      isBuildStep: true,
    });
    try {
      return await use(ref);
    } finally {
      await call(this.#run, 'remove', { ref, force: true });
    }
  }
}
