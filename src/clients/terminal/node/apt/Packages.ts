import {
  APT_SOURCE,
  aptIndexFiles,
  APT_INDEXES,
  DPKG_STATUS,
  dpkgFiles,
  PACKAGES,
} from '../../../../engine/bootstrap/files/aptFiles.ts';
import { binaryFiles } from '../../../../engine/bootstrap/files/packageFiles.ts';
import { NotModelled, ToolError } from '../../../../engine/shell/ToolError.ts';
import { dirName } from '../../../../engine/shell/paths.ts';
import { MachineDisk } from '../MachineDisk.ts';
import type { NodeRun } from '../NodeTool.ts';
import { compareVersions, releasesOf } from '../releases.ts';

const REPOSITORY =
  /^https?:\/\/(?:pkgs\.k8s\.io|pkgs\.kubernetes\.io|packages\.kubernetes\.io)\/core:\/stable:\/v1\.(\d+)\/deb\/?$/;

/** The exit code of apt's errors. */
export const APT_FAILED = 100;

/** Ends apt with one of its own errors. */
export class AptError extends ToolError {}

/** An installed package. */
export interface Installed {
  readonly name: string;
  /** `v1.35.7`. */
  readonly version: string;
  readonly isHeld: boolean;
}

/** Returns the address of the repository of a minor version. */
export function repositoryUrl(minor: number): string {
  return `https://pkgs.k8s.io/core:/stable:/v1.${minor}/deb`;
}

/** The packages of a machine, as the files of dpkg and apt describe them. */
export class Packages {
  readonly #disk: MachineDisk;
  readonly #run: NodeRun;

  constructor(run: NodeRun) {
    this.#run = run;
    this.#disk = new MachineDisk(run);
  }

  get installed(): readonly Installed[] {
    const stanzas = (this.#disk.text(DPKG_STATUS) ?? '').split('\n\n');
    return PACKAGES.map((name) => {
      const stanza = stanzas.find((text) => text.startsWith(`Package: ${name}\n`)) ?? '';
      const version = /^Version: ([\d.]+)/m.exec(stanza)?.[1];
      if (!version) throw new NotModelled(`a ${DPKG_STATUS} without ${name}`);
      return { name, version: `v${version}`, isHeld: stanza.includes('Status: hold') };
    });
  }

  named(name: string): Installed {
    const found = this.installed.find((p) => p.name === name);
    if (found) return found;
    throw new NotModelled(`the package ${name} (there are only ${PACKAGES.join(', ')})`);
  }

  /** Returns the minor versions whose repositories are listed as sources. */
  sources(): readonly number[] {
    const lists = this.#disk.below(dirName(APT_SOURCE)).filter((path) => path.endsWith('.list'));
    const minors = ['/etc/apt/sources.list', ...lists.reverse()].flatMap((path) =>
      (this.#disk.text(path) ?? '').split('\n').flatMap((line, i) => minorIn(line, i + 1, path)),
    );
    return [...new Set(minors)];
  }

  /** Returns the minor versions that are sources and whose index has been fetched. */
  indexed(): readonly number[] {
    const has = (minor: number) =>
      Object.keys(aptIndexFiles(minor, 0)).every((path) => this.#disk.has(path));
    return this.sources().filter(has);
  }

  /** Returns the versions that can be installed, the newest first. */
  available(): readonly string[] {
    return this.indexed()
      .flatMap(releasesOf)
      .sort((a, b) => compareVersions(b, a));
  }

  /** Returns the version that an install without a version chooses. */
  candidate({ version }: Installed): string {
    return [version, ...this.available()].sort(compareVersions).at(-1)!;
  }

  /** Returns the packages that have a newer candidate, with it. */
  upgradable(): readonly Installed[] {
    const newer = this.installed.filter((p) => this.candidate(p) !== p.version);
    return newer.map((p) => ({ ...p, version: this.candidate(p) }));
  }

  /** Replaces the indexes by those of the sources. */
  async fetchIndexes(): Promise<void> {
    const now = this.#run.transport.now();
    const old = this.#disk.below(APT_INDEXES).map((path) => [path, null] as const);
    const fresh = this.sources().flatMap((minor) => Object.entries(aptIndexFiles(minor, now)));
    await this.#disk.write(Object.fromEntries([...old, ...fresh]));
  }

  /** Stores packages in another state, and with `unpacks` writes their programs. */
  async change(changed: readonly Installed[], unpacks: boolean): Promise<void> {
    const now = this.#run.transport.now();
    const all = this.installed.map((p) => changed.find(({ name }) => name === p.name) ?? p);
    const programs = changed.flatMap((p) =>
      unpacks ? Object.entries(binaryFiles(p.name, p.version, now)) : [],
    );
    await this.#disk.write({ ...Object.fromEntries(programs), ...dpkgFiles(all, now) });
  }
}

/** Returns the minor version of a line of a source list; none for a comment. */
function minorIn(line: string, number: number, path: string): readonly number[] {
  const [type, url = '', suite] = line
    .replace(/#.*|\[[^\]]*\]/g, '')
    .trim()
    .split(/\s+/);
  const unread = '\nE: The list of sources could not be read.';
  if (!type) return [];
  if (type !== 'deb' && type !== 'deb-src')
    throw new AptError(
      `Type '${type}' is not known on line ${number} in source list ${path}${unread}`,
    );
  if (suite === undefined)
    throw new AptError(`Malformed entry ${number} in list file ${path} (Suite)${unread}`);
  const minor = Number(REPOSITORY.exec(url)?.[1]);
  if (releasesOf(minor).length === 0 || suite !== '/')
    throw new NotModelled(
      `the repository in line ${number} of ${path}; use ${repositoryUrl(35)}/ or the same URL with v1.36`,
    );
  return [minor];
}
