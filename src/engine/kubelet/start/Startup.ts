import { goDuration } from '../../go/duration.ts';
import { goBool } from '../../go/flags.ts';
import { goQuote } from '../../go/goQuote.ts';
import type { HostFiles } from '../../runtime/files/HostFiles.ts';
import { Flags } from '../../startup/Flags.ts';
import { ProgramExit } from '../../startup/ProgramExit.ts';
import type { CauseKind, FailureCause, SettingSource } from '../../startup/ProgramFailure.ts';
import { lineOf } from '../../startup/ProgramFailure.ts';
import type { Launch } from '../../startup/Unit.ts';
import type { KubeletMessage } from '../kubeletLine.ts';
import { kubeletLine } from '../kubeletLine.ts';
import type { FileValue } from './configFile.ts';
import { decodeConfig, separatorOf } from './configFile.ts';
import type { Texts } from './KubeletSettings.ts';
import type { KubeletSetting } from './kubeletTable.ts';
import { KUBELET_FLAGS, KUBELET_SETTINGS } from './kubeletTable.ts';
import { flagError } from './flagError.ts';

/** Where the cause of an exit lies. */
export type Place = Omit<FailureCause, 'kind' | 'log'>;

const DEPRECATED =
  "This parameter should be set via the config file specified by the Kubelet's --config flag. See https://kubernetes.io/docs/tasks/administer-cluster/kubelet-config-file/ for more information.";

const settingNamed = (name: string): KubeletSetting =>
  KUBELET_SETTINGS.find(({ key, flag }) => (key || flag) === name)!;

/** Returns the error that ends the kubelet, as its `main` logs it. */
export function kubeletExit(now: number, kind: CauseKind, err: string, place: Place): ProgramExit {
  const log = kubeletLine(now, { at: 'run.go:72', text: 'command failed', fields: { err } });
  return new ProgramExit({ kind, log, ...place });
}

/** Returns the place of a line in a file. */
export function sourceAt(file: string, line: number | undefined): { source: SettingSource } {
  return { source: { file, ...(line !== undefined && { line }) } };
}

/**
 * A start of the kubelet: its flags over its configuration file. A setting is named by its key, or by
 * its flag if it has no key. Methods throw `ProgramExit`.
 */
export class Startup {
  readonly host: HostFiles;
  readonly now: number;
  readonly #launch: Launch;
  readonly #flags: Flags;
  #file: ReadonlyMap<string, FileValue> = new Map();

  constructor(launch: Launch, host: HostFiles, now: number) {
    this.#launch = launch;
    this.host = host;
    this.now = now;
    this.#flags = this.#parse();
    const [stray] = this.#flags.operands;
    if (stray !== undefined) this.fail('flag', `unknown command ${stray}`, this.#placeOf(stray));
    for (const { key, flag } of KUBELET_SETTINGS) {
      if (key && this.#flags.has(flag) && !/^(?:logging|providerID|seccomp)/.test(key))
        launch.log(`Flag --${flag} has been deprecated, ${DEPRECATED}`);
    }
  }

  /** Reads the file of `--config`. Models: cmd/kubelet/app/server.go loadConfigFile */
  loadConfig(): void {
    const path = this.text('config');
    if (path === '') return;
    const fail = (cause: string, place: Place): never => {
      const inner = `failed to load Kubelet config file ${path}, error ${cause}`;
      return this.fail(
        'file',
        `failed to load kubelet config file, path: ${path}, error: ${inner}`,
        place,
      );
    };
    const text = this.host.text(path);
    const open = `open ${path}: no such file or directory`;
    if (text === undefined)
      return fail(
        `failed to read kubelet config file "${path}", error: ${open}`,
        this.place('config'),
      );
    if (text === '') fail(`kubelet config file "${path}" was empty`, sourceAt(path, 1));
    const file = decodeConfig(text);
    if ('error' in file) {
      const place = { ...(file.key && { setting: file.key }), ...sourceAt(path, file.line) };
      return fail(`failed to decode: ${file.error}`, place);
    }
    this.#file = file.values;
    if (file.unknown.length === 0) return;
    const err = `strict decoding error: ${file.unknown.map((k) => `unknown field ${goQuote(k)}`).join(', ')}`;
    const message = 'Using lenient decoding as strict decoding failed';
    this.log({ at: 'codec.go:102', text: message, fields: { err }, level: 'I' });
  }

  has(name: string): boolean {
    return this.#flags.has(settingNamed(name).flag) || this.#file.has(name);
  }

  /** Returns whether a setting comes from the command line. */
  isFlag(name: string): boolean {
    return this.#flags.has(settingNamed(name).flag);
  }

  text(name: string): string {
    const { flag, usual } = settingNamed(name);
    return this.isFlag(name) ? this.#flags.text(flag) : (this.#file.get(name)?.text ?? usual);
  }

  list(name: string): readonly string[] {
    return this.text(name).split(',').filter(Boolean);
  }

  map(name: string): Texts {
    return Object.fromEntries(
      this.list(name).map((pair) => {
        const [key = '', ...value] = pair.split(separatorOf(name));
        return [key.trim(), value.join('=').trim()];
      }),
    );
  }

  /** Returns the given settings that have no effect here, except those that `isUsual` accepts. */
  unmodelled(isUsual: (name: string, value: string) => boolean): readonly string[] {
    return KUBELET_SETTINGS.flatMap(({ key, flag, type, usual, isModelled }) => {
      const name = key || flag;
      if (isModelled || usual === '*' || !this.has(name)) return [];
      const value = this.text(name);
      const read = type === 'd' ? goDuration : type === 'b' ? goBool : String;
      if (read(value) === read(usual) || isUsual(name, value)) return [];
      return this.isFlag(name) ? `--${flag}=${value}` : `${key}: ${value}`;
    });
  }

  /** Returns where a setting is written. */
  place(name: string): Place {
    const value = this.text(name);
    if (this.isFlag(name)) return { ...this.#placeOf(`--${settingNamed(name).flag}`), value };
    const config = this.text('config');
    return { setting: name, value, ...(config && sourceAt(config, this.#file.get(name)?.line)) };
  }

  /** Writes a message to the journal and returns its line. */
  log(message: KubeletMessage): string {
    const line = kubeletLine(this.now, message);
    this.#launch.log(line);
    return line;
  }

  fail(kind: CauseKind, err: string, place: Place): never {
    throw kubeletExit(this.now, kind, err, place);
  }

  #placeOf(word: string): Place {
    for (const file of this.#launch.sources) {
      const line = lineOf(this.host.text(file) ?? '', word);
      if (line) return { setting: word, source: { file, line } };
    }
    return { setting: word };
  }

  #parse(): Flags {
    try {
      return new Flags({ ...KUBELET_FLAGS, check: flagError }, this.#launch.argv.slice(1));
    } catch (error) {
      if (!(error instanceof ProgramExit)) throw error;
      const { kind, log, setting = '', value } = error.failure!;
      const place = { ...this.#placeOf(setting), ...(value !== undefined && { value }) };
      return this.fail(kind, log.replace('Error', 'failed to parse kubelet flag'), place);
    }
  }
}
