import { absolutePath, isWithin } from '../../shell/paths.ts';
import type { OwnContainer } from '../../startup/OwnContainer.ts';
import type { FailureCause, SettingSource } from '../../startup/ProgramFailure.ts';
import { lineOf } from '../../startup/ProgramFailure.ts';
import type { RuntimeView } from '../RuntimeView.ts';
import type { StaticSpec } from './StaticPodRun.ts';

/** The changes that a container makes to its record. */
interface Effects {
  log(line: string): void;
  notModelled(feature: string): void;
  end(code: number): void;
}

/** The container of a static Pod of the control plane, as its program sees it. */
export class StaticContainer implements OwnContainer {
  readonly ip = '';
  readonly #program: string;
  readonly #spec: StaticSpec;
  readonly #runtime: RuntimeView;
  readonly #effects: Effects;

  constructor(program: string, spec: StaticSpec, runtime: RuntimeView, effects: Effects) {
    this.#program = program;
    this.#spec = spec;
    this.#runtime = runtime;
    this.#effects = effects;
  }

  get image(): string {
    return this.#spec.image;
  }

  get argv(): readonly string[] {
    return this.#spec.argv;
  }

  get env(): Readonly<Record<string, string>> {
    return this.#spec.env;
  }

  read(path: string): string | undefined {
    const host = this.hostPath(path);
    return host === undefined ? undefined : this.#runtime.files.host.text(host);
  }

  hostPath(given: string): string | undefined {
    const path = absolutePath('/', given);
    const mount = this.#spec.mounts.findLast(([at]) => isWithin(path, at));
    return mount && absolutePath('/', `${mount[1]}/${path.slice(mount[0].length)}`);
  }

  log(line: string): void {
    this.#effects.log(line);
  }

  notModelled(feature: string): void {
    this.#effects.notModelled(feature);
  }

  cripple(cause: FailureCause): void {
    this.log(cause.log);
    this.record(cause);
  }

  recover(): void {
    this.#runtime.failures.clear(this.#spec.key);
  }

  exit(cause: FailureCause, code: number): void {
    this.log(cause.log);
    this.record(cause, code);
    this.#effects.end(code);
  }

  /** Records a failure with the place of its setting, without a line in the log. */
  record(cause: FailureCause, exitCode?: number): void {
    const source = this.#sourceOf(cause);
    this.#runtime.failures.record({
      ...cause,
      kind: this.#isUnmounted(cause) ? 'mount' : cause.kind,
      program: this.#program,
      pod: this.#spec.key,
      ...(source && { source }),
      ...(exitCode !== undefined && { exitCode }),
    });
  }

  #isUnmounted({ kind, value }: FailureCause): boolean {
    if (kind !== 'file' || !value || this.hostPath(value) === value) return false;
    return !this.read(value) && this.#runtime.files.host.text(value) !== undefined;
  }

  #sourceOf({ source, setting }: FailureCause): SettingSource | undefined {
    if (source?.file) return { ...source, file: this.hostPath(source.file) ?? source.file };
    if (setting === undefined) return undefined;
    const { file } = this.#spec;
    const text = this.#runtime.files.host.text(file) ?? '';
    const line = ['=', ':', '\n'].map((end) => lineOf(text, ` ${setting}${end}`)).find(Boolean);
    return { file, ...(line && { line }) };
  }
}
