import { baseName, dirName } from '../../../engine/shell/paths.ts';
import { formatTime } from '../../../engine/shell/text/formatTime.ts';
import type { UnitStatus } from '../../../engine/startup/Unit.ts';

/** The sub-state of each state. */
export const SUB_STATES = {
  active: 'running',
  activating: 'auto-restart',
  inactive: 'dead',
  failed: 'failed',
} as const;

/** Why a unit cannot be started. */
export const LOAD_ERRORS = {
  masked: 'is masked',
  'bad-setting': 'has a bad unit file setting',
  'not-found': 'not found',
} as const;

const SPANS = [
  ['h', 3600],
  ['min', 60],
  ['s', 1],
] as const;

/** Returns the two largest parts of a time span: `2min 5s`. */
function span(us: number): string {
  let rest = Math.floor(us / 1e6);
  const parts = SPANS.flatMap(([name, seconds]) => {
    const count = Math.floor(rest / seconds);
    rest %= seconds;
    return count > 0 ? `${count}${name}` : [];
  });
  return parts.slice(0, 2).join(' ') || `${Math.floor(us / 1000)}ms`;
}

/** Returns `enabled`, `disabled` or `masked`. */
export function enablement({ load, isEnabled }: UnitStatus): string {
  return load === 'masked' ? load : isEnabled ? 'enabled' : 'disabled';
}

function dropInLines(paths: readonly string[]): readonly string[] {
  return [...new Set(paths.map(dirName))].flatMap((folder) => {
    const names = paths.filter((path) => dirName(path) === folder).map(baseName);
    return [folder, `└─${names.join(', ')}`];
  });
}

/** Returns the head of `systemctl status`. */
export function statusText(unit: UnitStatus, now: number): string {
  const { name, description, load, paths, active, result, exit, pid, since } = unit;
  const mark = { active: '●', activating: '●', inactive: '○', failed: '×' }[active];
  const loaded =
    load === 'loaded'
      ? `${paths[0]}; ${enablement(unit)}; preset: enabled`
      : `Reason: Unit ${name}.service ${LOAD_ERRORS[load]}.`;
  const state = [
    active,
    active !== 'failed' && `(${SUB_STATES[active]})`,
    result && `(Result: ${result})`,
    `since ${formatTime('%a %F %T UTC', since)}; ${span(now - since)} ago`,
  ];
  const end = `(code=exited, status=${exit})`;
  const isActive = active === 'active';
  const rows: Readonly<Record<string, readonly string[]>> = {
    Loaded: [`${load} (${loaded})`],
    'Drop-In': dropInLines(paths.slice(1)),
    Active: [state.filter(Boolean).join(' ')],
    Process: exit ? [`${pid} ExecStart=${unit.execStart} ${end}`] : [],
    'Main PID': isActive ? [`${pid} (${name})`] : exit ? [`${pid} ${end}`] : [],
    CGroup: isActive ? [`/system.slice/${name}.service`, `└─${pid} ${unit.argv.join(' ')}`] : [],
  };
  const lines = Object.entries(rows).flatMap(([title, texts]) =>
    texts.map((text, i) => `${(i === 0 ? `${title}:` : '').padStart(12)} ${text}\n`),
  );
  return `${mark} ${name}.service${description && ` - ${description}`}\n${lines.join('')}`;
}
