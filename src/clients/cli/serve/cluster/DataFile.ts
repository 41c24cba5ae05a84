import {
  closeSync,
  existsSync,
  fsyncSync,
  openSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { dirname } from 'node:path';
import revision from 'virtual:engine-revision';
import type { RecordedCommand, Stamp } from '../../../../engine/api/ClusterCommand.ts';
import type { ChangedBehavior } from '../../../../protocol/earlierWork.ts';
import { Run } from '../../../../worker/run/Run.ts';
import { decodeSnapshot, encodeSnapshot } from '../../../../worker/run/snapshot.ts';
import { convertRecording } from '../../../../worker/run/versions/convertRecording.ts';
import { isNetworkRequest, withoutLogins } from './withoutLogins.ts';

const FORMAT = 'kubarium-data-1';

/** A journal beyond one of these limits is replaced by a snapshot. They bound the time of a start. */
const JOURNAL_STEPS = 500_000;
const JOURNAL_BYTES = 64 << 20;

/** The time between two entries without commands, ms. */
const IDLE_MS = 500;

/** A line of the journal. */
interface Entry {
  readonly commands: readonly RecordedCommand[];
  readonly until: Stamp;
  /** This line or an earlier one lacks a login, so a replay can take another course. */
  readonly masked?: true;
}

function isWrite(recorded: RecordedCommand): boolean {
  const { command } = recorded;
  if (command.do === 'request') return command.method !== 'GET' && !isNetworkRequest(recorded);
  return command.do !== 'open' && command.do !== 'cancel';
}

function isRunning(pid: number): boolean {
  try {
    return pid > 0 && pid !== process.pid && process.kill(pid, 0);
  } catch {
    return false;
  }
}

/**
 * The file of `--data`: a header line, a snapshot, and a journal of the commands since. A command
 * is appended before its response is sent. `worker/FORMATS.md` describes the format.
 */
export class DataFile {
  /** What may behave differently, if an earlier release has written the file that was read. */
  changed: ChangedBehavior | undefined;
  readonly #path: string;
  #fd: number | undefined;
  #snapshotStep = 0;
  #journalBytes = 0;
  #appendedMs = 0;
  #isMasked = false;

  /** Locks the file. Throws when another process uses it. */
  constructor(path: string) {
    this.#path = path;
    if (!existsSync(dirname(path))) throw new Error(`${dirname(path)}: no such folder for --data`);
    const lock = `${path}.lock`;
    const holder = existsSync(lock) ? Number(readFileSync(lock, 'utf8')) : 0;
    if (isRunning(holder)) {
      throw new Error(
        `${path} is used by process ${holder}; if that is not Kubarium, delete ${lock}`,
      );
    }
    rmSync(lock, { force: true });
    writeFileSync(lock, String(process.pid), { flag: 'wx' });
  }

  /** Loads the snapshot and replays the journal. Returns undefined for an absent or empty file. */
  read(prepare: (run: Run) => void): Run | undefined {
    const bytes = existsSync(this.#path) ? readFileSync(this.#path) : undefined;
    try {
      const replayed = bytes?.length ? replay(bytes, prepare) : undefined;
      this.changed = replayed?.changed;
      return replayed?.run;
    } catch (error) {
      throw new Error(
        `${this.#path} was not loaded and is unchanged: ${(error as Error).message}`,
        { cause: error },
      );
    }
  }

  /** Appends commands and the current moment. `observed`: a client is about to see this moment. */
  append(run: Run, commands: readonly RecordedCommand[], observed: boolean): void {
    if (commands.length === 0 && !observed && Date.now() - this.#appendedMs < IDLE_MS) return;
    const stored = commands.map(withoutLogins);
    this.#isMasked ||= stored.some((command, i) => command !== commands[i]);
    // No write may depend on the replay of a masked request.
    if (this.#isMasked && commands.some(isWrite)) return this.rewrite(run);
    const until = run.stamp();
    const entry: Entry = { commands: stored, until, ...(this.#isMasked && { masked: true }) };
    const line = `${JSON.stringify(entry)}\n`;
    writeFileSync(this.#fd!, line);
    this.#appendedMs = Date.now();
    this.#journalBytes += line.length;
    if (this.#journalBytes > JOURNAL_BYTES || until.step - this.#snapshotStep > JOURNAL_STEPS)
      this.rewrite(run);
  }

  /** Replaces the file atomically by a snapshot. */
  rewrite({ cluster }: Run): void {
    const snapshot = encodeSnapshot({
      config: cluster.config,
      commands: [],
      cluster: cluster.save(),
    });
    const temporary = `${this.#path}.tmp`;
    rmSync(temporary, { force: true });
    const fd = openSync(temporary, 'wx', 0o600);
    writeFileSync(fd, `${FORMAT} ${revision} ${snapshot.length}\n`);
    writeFileSync(fd, snapshot);
    writeFileSync(fd, '\n');
    fsyncSync(fd);
    if (this.#fd !== undefined) closeSync(this.#fd);
    this.#fd = fd;
    renameSync(temporary, this.#path);
    this.#snapshotStep = cluster.sim.steps;
    this.#journalBytes = 0;
    this.#isMasked = false;
  }

  /** Closes and unlocks the file. */
  close(): void {
    if (this.#fd !== undefined) closeSync(this.#fd);
    rmSync(`${this.#path}.lock`, { force: true });
  }
}

function replay(bytes: Buffer, prepare: (run: Run) => void) {
  const start = bytes.indexOf('\n') + 1;
  const [format, engine, length] = bytes.toString('utf8', 0, start).split(' ');
  if (format !== FORMAT) throw new Error(`it is not of format ${FORMAT}`);
  const end = start + Number(length);
  const snapshot = decodeSnapshot(bytes.subarray(start, end));
  const { config, cluster, release } = snapshot;
  const run = new Run(config, { cluster, commands: [] });
  prepare(run);
  // What follows the last line feed is an entry that a kill interrupted.
  const lines = bytes
    .toString('utf8', end + 1)
    .split('\n')
    .slice(0, -1);
  const entries = lines.map((line) => JSON.parse(line) as Entry);
  const whole = {
    config,
    commands: entries.flatMap(({ commands }) => commands),
    until: entries.at(-1)?.until ?? run.stamp(),
  };
  const converted = release && convertRecording(whole, release, { cluster, commands: 0 });
  for (const { commands, until, masked } of converted ? [converted as Entry] : entries) {
    run.repeat(commands, until, masked ?? engine !== revision);
    run.goTo({ ...until, commands: run.moment().commands + commands.length }, () => false);
  }
  run.cluster.sim.faults.length = 0;
  const present = new Run(config, { cluster: run.cluster.save(), commands: [] });
  return { run: present, changed: converted?.changed };
}
