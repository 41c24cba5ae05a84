import { LOCAL_UNIT_FOLDER, UNIT_FOLDER } from '../../api/nodePaths.ts';
import type { FileNode } from '../../shell/FileSystem.ts';
import { baseName } from '../../shell/paths.ts';
import type { UnitStatus } from '../../startup/Unit.ts';

/** A unit file or a drop-in, as systemd has read it. A masked unit has no text. */
export interface UnitFile {
  readonly path: string;
  readonly text: string;
}

/** A value with the place where it is written. */
export interface Assignment {
  readonly value: string;
  readonly file: string;
  readonly line: number;
}

/** The settings of a unit. */
export interface Unit {
  readonly load: UnitStatus['load'];
  /** The assignments of each key that remain after the last empty one. */
  readonly values: ReadonlyMap<string, readonly Assignment[]>;
  /** What systemd logs when it loads the files. */
  readonly complaints: readonly string[];
  readonly unmodelled: readonly string[];
}

interface Folders {
  get(path: string): FileNode | undefined;
  list(path: string): readonly string[];
}

/** Keys that take effect or change nothing on a simulated machine, and the usual values of others. */
const SILENT =
  /^(?:Unit\.(?:Description|Documentation)=|Unit\.(?:After|Wants)=[\w .-]*\.target$|Service\.(?:ExecStart|Environment|EnvironmentFile|Restart|RestartSec)=|Service\.(?:StartLimitInterval=0|Type=notify|Delegate=yes|KillMode=process)$|Install\.WantedBy=multi-user\.target$)/;

/** Returns the unit file and its drop-ins, in the order in which they apply. */
export function unitFiles(files: Folders, unit: string): readonly UnitFile[] {
  const name = `${unit}.service`;
  const folders = [UNIT_FOLDER, LOCAL_UNIT_FOLDER];
  const main = folders.map((folder) => `${folder}/${name}`).findLast((path) => files.get(path));
  if (main === undefined) return [];
  const all = folders.flatMap((folder) =>
    files.list(`${folder}/${name}.d`).map((file) => `${folder}/${name}.d/${file}`),
  );
  const dropIns = new Map(all.filter((p) => p.endsWith('.conf')).map((p) => [baseName(p), p]));
  return [main, ...[...dropIns.keys()].sort().map((file) => dropIns.get(file)!)].map((path) => {
    const node = files.get(path);
    return { path, text: (node?.kind === 'link' ? files.get(node.text) : node)?.text ?? '' };
  });
}

/** Returns the lines that are no comments with their numbers, continued ones joined. */
export function logicalLines(text: string): readonly (readonly [text: string, line: number])[] {
  const lines: [string, number][] = [];
  text.split('\n').forEach((raw, i) => {
    const last = lines.at(-1);
    if (/^\s*[#;]/.test(raw)) return;
    if (last?.[0].endsWith('\\')) last[0] = `${last[0].slice(0, -1)} ${raw.trim()}`;
    else if (raw.trim() !== '') lines.push([raw.trim(), i + 1]);
  });
  return lines;
}

/** Reads a unit. Models: systemd.unit(5), systemd.service(5), systemd.syntax(7) */
export function parseUnit(name: string, files: readonly UnitFile[]): Unit {
  const values = new Map<string, readonly Assignment[]>();
  const complaints: string[] = [];
  const unmodelled: string[] = [];
  for (const { path: file, text } of files) {
    let section: string | undefined;
    for (const [content, line] of logicalLines(text)) {
      const at = content.indexOf('=');
      const [key, value] = [content.slice(0, at).trim(), content.slice(at + 1).trim()];
      if (/^\[.*\]$/.test(content)) section = content.slice(1, -1);
      else if (section === undefined)
        complaints.push(`${file}:${line}: Assignment outside of section. Ignoring.`);
      else if (at < 0) complaints.push(`${file}:${line}: Missing '=', ignoring line.`);
      else if (!SILENT.test(`${section}.${key}=${value}`))
        unmodelled.push(`${key} in [${section}] of ${file}`);
      else values.set(key, value ? [...(values.get(key) ?? []), { value, file, line }] : []);
    }
  }
  const unit = { values, complaints, unmodelled };
  if (!files[0]?.text) return { ...unit, load: files[0] ? 'masked' : 'not-found' };
  const commands = values.get('ExecStart')?.length ?? 0;
  if (commands === 1) return { ...unit, load: 'loaded' };
  const problem =
    commands === 0
      ? 'no ExecStart=, ExecStop=, or SuccessAction='
      : 'more than one ExecStart= setting, which is only allowed for Type=oneshot services';
  complaints.push(`${name}.service: Service has ${problem}. Refusing.`);
  return { ...unit, load: 'bad-setting' };
}

/** Returns the assignment of a key that applies. */
export function lastOf({ values }: Unit, key: string): Assignment | undefined {
  return values.get(key)?.at(-1);
}
