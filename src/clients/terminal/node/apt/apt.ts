import { debianVersion } from '../../../../engine/bootstrap/files/aptFiles.ts';
import { NotModelled } from '../../../../engine/shell/ToolError.ts';
import type { Options } from '../../../../engine/shell/tools/options.ts';
import { parseOptions } from '../../../../engine/shell/tools/options.ts';
import { SECOND } from '../../../../engine/sim/time.ts';
import type { AskingRun } from '../askingTool.ts';
import { minorOf } from '../releases.ts';
import { install, READING, upgrade } from './install.ts';
import type { Installed } from './Packages.ts';
import { APT_FAILED, AptError, Packages, repositoryUrl } from './Packages.ts';

const OPTIONS = `y|yes|assume-yes q|quiet a|all-versions allow-change-held-packages allow-downgrades
only-upgrade reinstall no-install-recommends upgradable|upgradeable installed`;

type Verb = (
  run: AskingRun,
  packages: Packages,
  o: Options,
) => number | void | Promise<number | void>;

const originOf = (version: string): string => `${repositoryUrl(minorOf(version))}  Packages`;
const namedIn = (packages: Packages, o: Options): readonly Installed[] =>
  o.operands.slice(1).map((name) => packages.named(name));

const update: Verb = async (run, packages, o) => {
  const known = packages.indexed();
  const lines = packages
    .sources()
    .map(
      (minor, i) =>
        `${known.includes(minor) ? 'Hit' : 'Get'}:${i + 1} ${repositoryUrl(minor)}  InRelease\n`,
    );
  await run.transport.sleep(SECOND, run.signal);
  if (lines.some((line) => line.startsWith('Get')) || lines.length === 0)
    await packages.fetchIndexes();
  if (o.values('q').length > 1) return;
  if (run.name !== 'apt') return run.out(`${lines.join('')}Reading package lists... Done\n`);
  const { length } = packages.upgradable();
  const some = `${length} package${length > 1 ? 's' : ''} can be upgraded. Run 'apt list --upgradable' to see ${length > 1 ? 'them' : 'it'}.`;
  run.out(`${lines.join('')}${READING}${length > 0 ? some : 'All packages are up to date.'}\n`);
};

const madison: Verb = (run, packages, o) => {
  for (const { name } of namedIn(packages, o))
    for (const version of packages.available())
      run.out(
        `${name.padStart(10)} | ${debianVersion(version).padStart(10)} | ${originOf(version)}\n`,
      );
};

const policy: Verb = (run, packages, o) => {
  const available = packages.available();
  for (const p of namedIn(packages, o)) {
    const rows = [...new Set([packages.candidate(p), ...available, p.version])].map((version) => {
      const isListed = available.includes(version);
      const isOwn = version === p.version;
      return [
        ` ${isOwn ? '***' : '   '} ${debianVersion(version)} ${isListed ? 500 : 100}\n`,
        isListed ? `        500 ${originOf(version)}\n` : '',
        isOwn ? '        100 /var/lib/dpkg/status\n' : '',
      ].join('');
    });
    run.out(`${p.name}:
  Installed: ${debianVersion(p.version)}
  Candidate: ${debianVersion(packages.candidate(p))}
  Version table:
${rows.join('')}`);
  }
};

const list: Verb = (run, packages, o) => {
  run.out('Listing... Done\n');
  for (const p of o.operands.length > 1 ? namedIn(packages, o) : packages.installed) {
    const newest = packages.candidate(p);
    if (o.has('upgradable') && newest === p.version) continue;
    const first = o.has('installed') ? p.version : newest;
    const others = o.has('a') ? [...packages.available(), p.version] : [];
    for (const version of new Set([first, ...others])) {
      const own = `[installed${newest === version ? '' : `,upgradable to: ${debianVersion(newest)}`}]`;
      const next = version === newest ? `[upgradable from: ${debianVersion(p.version)}]` : '';
      const [suite, note] = version === p.version ? ['unknown,now', own] : ['unknown', next];
      run.out(`${`${p.name}/${suite} ${debianVersion(version)} amd64 ${note}`.trimEnd()}\n`);
    }
  }
};

const show: Verb = (run, packages, o) => {
  for (const p of namedIn(packages, o)) {
    const all = run.name === 'apt-cache' || o.has('a') ? [...packages.available(), p.version] : [];
    for (const version of new Set([packages.candidate(p), ...all]))
      run.out(`Package: ${p.name}\nVersion: ${debianVersion(version)}\nArchitecture: amd64\n\n`);
  }
};

const mark =
  (isHeld: boolean): Verb =>
  async (run, packages, o) => {
    const named = namedIn(packages, o);
    if (named.length === 0) throw new AptError('No packages found');
    for (const { name, isHeld: was } of named) {
      const done = isHeld ? `${name} set on hold.` : `Canceled hold on ${name}.`;
      run.out(
        `${was === isHeld ? `${name} was already ${isHeld ? 'set' : 'not'} on hold.` : done}\n`,
      );
    }
    await packages.change(
      named.filter((p) => p.isHeld !== isHeld).map((p) => ({ ...p, isHeld })),
      false,
    );
  };

const showhold: Verb = (run, packages) => {
  for (const { name, isHeld } of packages.installed) if (isHeld) run.out(`${name}\n`);
};

const CHANGING = { update, install, upgrade, 'dist-upgrade': upgrade, 'full-upgrade': upgrade };

const VERBS: Readonly<Record<string, Readonly<Record<string, Verb>>>> = {
  apt: { ...CHANGING, list, policy, show },
  'apt-get': CHANGING,
  'apt-cache': { madison, policy, show },
  'apt-mark': { hold: mark(true), unhold: mark(false), showhold },
};

/** `apt`, `apt-get`, `apt-cache` and `apt-mark`, for the packages kubeadm, kubectl and kubelet. */
export async function apt(run: AskingRun): Promise<number | void> {
  const o = parseOptions(run.args, OPTIONS);
  const [verb = ''] = o.operands;
  const verbs = VERBS[run.name]!;
  if (!Object.hasOwn(verbs, verb))
    throw new NotModelled(
      `${`${run.name} ${verb}`.trim()} (there are ${Object.keys(verbs).join(', ')})`,
    );
  try {
    return await verbs[verb]!(run, new Packages(run), o);
  } catch (error) {
    if (!(error instanceof AptError)) throw error;
    run.err(`E: ${error.message}\n`);
    return APT_FAILED;
  }
}
