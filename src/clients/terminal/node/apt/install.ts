import {
  APT_SOURCE,
  debianVersion,
  PACKAGES,
} from '../../../../engine/bootstrap/files/aptFiles.ts';
import type { Options } from '../../../../engine/shell/tools/options.ts';
import { SECOND } from '../../../../engine/sim/time.ts';
import type { AskingRun } from '../askingTool.ts';
import { compareVersions, minorOf } from '../releases.ts';
import type { Installed, Packages } from './Packages.ts';
import { AptError, repositoryUrl } from './Packages.ts';

/** The first lines of most commands. */
export const READING = `Reading package lists... Done
Building dependency tree... Done
Reading state information... Done
`;

/** Returns whether a version is the one of a word that may end in `*`, or have one before its revision. */
function matches(version: string, wanted: string): boolean {
  const [start = '', ...rest] = wanted.split('*');
  const text = debianVersion(version);
  return rest.length === 0
    ? text === wanted
    : text.startsWith(start) && text.endsWith(rest.at(-1)!);
}

/** Returns the package that `NAME` or `NAME=VERSION` asks for. */
function wantedBy(run: AskingRun, packages: Packages, word: string): Installed {
  const [name = '', wanted] = word.split('=');
  const own = packages.named(name);
  if (wanted === undefined) return { ...own, version: packages.candidate(own) };
  const version = [...packages.available(), own.version].find((v) => matches(v, wanted));
  if (version) return { ...own, version };
  if (!packages.indexed().includes(minorOf(`v${wanted}`)))
    run.err(
      `hint: each minor version of Kubernetes has its own package repository. Change the version in ${APT_SOURCE}, then run "apt-get update"\n`,
    );
  throw new AptError(`Version '${wanted}' for '${name}' was not found`);
}

function section(title: string, list: readonly Installed[]): string {
  const names = list.map((p) => p.name).sort();
  return list.length > 0 ? `The following ${title}:\n  ${names.join(' ')}\n` : '';
}

/** Prints the plan, asks where apt does, and installs. */
async function carryOut(
  run: AskingRun,
  packages: Packages,
  o: Options,
  wanted: readonly Installed[],
) {
  const direction = (p: Installed): number =>
    compareVersions(p.version, packages.named(p.name).version);
  const [up, down] = [
    wanted.filter((p) => direction(p) > 0),
    wanted.filter((p) => direction(p) < 0),
  ];
  const held = [...up, ...down].filter((p) => p.isHeld);
  const left = packages.upgradable().filter((p) => !up.some(({ name }) => name === p.name));
  const again = wanted.length - up.length - down.length;
  run.out(section('held packages will be changed', held));
  run.out(section('packages will be upgraded', up) + section('packages will be DOWNGRADED', down));
  const more = `${again ? `${again} reinstalled, ` : ''}${down.length ? `${down.length} downgraded, ` : ''}`;
  run.out(
    `${up.length} upgraded, 0 newly installed, ${more}0 to remove and ${left.length} not upgraded.\n`,
  );
  if (wanted.length === 0) return 0;
  if (o.has('y') && down.length > 0 && !o.has('allow-downgrades'))
    throw new AptError('Packages were downgraded and -y was used without --allow-downgrades.');
  if (o.has('y') && held.length > 0 && !o.has('allow-change-held-packages'))
    throw new AptError(
      'Held packages were changed and -y was used without --allow-change-held-packages.',
    );
  const asks = !o.has('y') && (o.operands[0] !== 'install' || held.length + down.length > 0);
  if (asks && !/^(?:y|yes|)$/i.test((await run.ask('Do you want to continue? [Y/n] ')) ?? 'n')) {
    run.out('Abort.\n');
    return 1;
  }
  const each = (line: (p: Installed, version: string, n: number) => string): void =>
    wanted.forEach((p, i) => run.out(`${line(p, debianVersion(p.version), i + 1)}\n`));
  each((p, v, n) => `Get:${n} ${repositoryUrl(minorOf(p.version))}  ${p.name} ${v}`);
  await run.transport.sleep(SECOND, run.signal);
  if (run.signal.aborted) return 1;
  each(
    ({ name }, v) =>
      `Unpacking ${name} (${v}) over (${debianVersion(packages.named(name).version)}) ...`,
  );
  // dpkg drops the hold of a package that it installs.
  await packages.change(
    wanted.map((p) => ({ ...p, isHeld: p.isHeld && !held.includes(p) })),
    true,
  );
  each(({ name }, v) => `Setting up ${name} (${v}) ...`);
  return 0;
}

/** `apt-get install`. A running kubelet is not restarted. */
export function install(run: AskingRun, packages: Packages, o: Options): Promise<number> {
  const given = o.operands.slice(1);
  const words = given.filter((word) => PACKAGES.some((name) => name === word.split('=')[0]));
  // Guides install their tools in one line with the steps that matter, so these must go on.
  const skipped = given.filter((word) => !words.includes(word)).join(', ');
  if (skipped)
    run.err(
      `note: apt skips ${skipped}. It installs only kubeadm, kubectl, and kubelet here, and the nodes already have the usual tools\n`,
    );
  run.out(READING);
  const wanted = words
    .map((word) => wantedBy(run, packages, word))
    .filter(({ name, version }) => {
      if (version !== packages.named(name).version || o.has('reinstall')) return true;
      run.out(`${name} is already the newest version (${debianVersion(version)}).\n`);
      return false;
    });
  return carryOut(run, packages, o, wanted);
}

/** `apt-get upgrade`: held packages stay, unless they are named. */
export function upgrade(run: AskingRun, packages: Packages, o: Options): Promise<number> {
  const named = o.operands.slice(1).map((word) => wantedBy(run, packages, word));
  const others = packages.upgradable().filter((p) => !named.some(({ name }) => name === p.name));
  const changed = named.filter((p) => p.version !== packages.named(p.name).version);
  run.out(`${READING}Calculating upgrade... Done\n`);
  run.out(
    section(
      'packages have been kept back',
      others.filter((p) => p.isHeld),
    ),
  );
  return carryOut(run, packages, o, [...changed, ...others.filter((p) => !p.isHeld)]);
}
