import { create } from 'zustand';
import { patient } from '../../../clients/kubectl/client/patience.ts';
import type { Transport } from '../../../clients/kubectl/client/Transport.ts';
import { Shell } from '../../../clients/terminal/Shell.ts';
import { clusters } from '../../base/session/clusters.ts';
import { noteRead, noteWritten } from '../../base/session/fileReads.ts';
import { keptKubeconfig } from '../../base/session/keptKubeconfig.ts';
import { pageDownloads } from '../../base/download/pageDownloads.ts';
import { noteFileRead, noteScript } from '../../base/session/scriptJournal.ts';
import { session as connection } from '../../base/session/session.ts';
import { sessionTransport } from '../../base/session/transport.ts';
import { freeName, useEditor, writeFile } from '../../base/stores/editorStore.ts';
import { setForwards } from '../../base/stores/forwardStore.ts';
import { can } from '../../base/stores/permissions.ts';
import { usePlayback } from '../../base/stores/playback.ts';
import { leaveReplay } from '../../base/stores/replay.ts';
import type { UnsavedBuffer } from '../../base/stores/terminalFiles.ts';
import { keepInVisit } from '../../base/stores/terminalFiles.ts';
import { lineAdded, terminalHistory } from '../../base/stores/terminalHistory.ts';
import { endDraft } from '../../base/stores/draftStore.ts';
import {
  clearTerminalLines,
  proposeLine,
  useProposedLine,
  useTerminalLines,
} from '../../base/stores/terminalLines.ts';
import { EDITOR_FILES } from './editorFiles.ts';
import { keepBuffers } from './keepBuffers.ts';
import { resetTerminalsWith } from './resetTerminals.ts';
import { TerminalSession, useBufferEdits } from './TerminalSession.ts';
import { TypedAddresses } from './TypedAddresses.ts';

async function wait(over: Promise<unknown>): Promise<void> {
  useTerminals.setState(({ waiting }) => ({ waiting: waiting + 1 }));
  await over.catch(() => undefined);
  useTerminals.setState(({ waiting }) => ({ waiting: waiting - 1 }));
}

const TYPED = sessionTransport({
  run: true,
  sender: 'terminal',
  onStanding: (over) => void wait(over),
});
const SCRIPTED = sessionTransport({ run: true });
const transport: Transport = { ...TYPED };

const addresses = new TypedAddresses();

const isTyped = (path: string): boolean => addresses.covers(path, !can('trustFiles'));

function read(name: string) {
  const content = EDITOR_FILES.read(name);
  if (typeof content === 'string') noteFileRead(name, content);
  return content;
}

/** A line that was typed ahead follows at once, but has its own story and its own Undo. */
const beginLine: typeof noteScript = (...line) => {
  endDraft();
  leaveReplay();
  connection.separate('terminal');
  return noteScript(...line);
};

const first = new TerminalSession(
  new Shell(transport, {
    config: keptKubeconfig(),
    files: { ...EDITOR_FILES, read, onRead: noteRead, onWritten: noteWritten },
    keepFiles: (files) => keepInVisit('files', files),
    clusters,
    downloads: pageDownloads(isTyped),
    history: terminalHistory,
    onLine: lineAdded,
    onForwards: setForwards,
    live: true,
  }),
  addresses,
  beginLine,
);

/** The page's terminals. Their commands continue while another panel is shown; `waiting` of them wait for a paused clock. */
export const useTerminals = create(() => ({ all: [first], shown: first, waiting: 0 }));

/** Opens and shows another terminal. */
export function addTerminal(): TerminalSession {
  const shown = new TerminalSession(first.shell.sibling(), addresses, beginLine);
  useTerminals.setState(({ all }) => ({ all: [...all, shown], shown }));
  return shown;
}

function close(session: TerminalSession): void {
  const { all, shown } = useTerminals.getState();
  const rest = all.filter((s) => s !== session);
  if (rest.length === 0) return;
  session.stop();
  session.shell.close();
  session.reads.close();
  useTerminals.setState({ all: rest, shown: shown === session ? rest.at(-1)! : shown });
}

/** Ends the shown terminal with all its commands, unless it is the only one. */
export function closeTerminal(): void {
  close(useTerminals.getState().shown);
}

/** Terminals that the page has opened, because all others were busy. */
const lent = new WeakSet<TerminalSession>();

function unsavedBuffers(): readonly UnsavedBuffer[] {
  return useTerminals.getState().all.flatMap(({ editing }) => {
    const text = editing?.unsaved?.();
    return text === undefined ? [] : { name: editing!.file.name.split('/').at(-1)!, text };
  });
}

function reportKept(names: readonly string[]): void {
  const { shown } = useTerminals.getState();
  for (const name of names)
    shown.print(`hint: your unsaved changes were written to ${name}\n`, 'err');
}

function writeBeside({ name, text }: UnsavedBuffer): string {
  const free = freeName(useEditor.getState().files, name);
  writeFile(free, text);
  return free;
}

useBufferEdits.subscribe(keepBuffers(unsavedBuffers, (left) => reportKept(left.map(writeBeside))));

/**
 * Ends all commands, empties the transcripts and closes the terminals that the user has not opened.
 * `keep` stores a text that an editor has not saved, and returns its name.
 */
function reset(keep: (name: string, text: string) => string): void {
  const kept = unsavedBuffers().map(({ name, text }) => keep(name, text));
  for (const session of useTerminals.getState().all) {
    session.stop();
    session.clear();
    if (lent.has(session)) close(session);
  }
  reportKept(kept);
}

resetTerminalsWith(reset);

function showIdleTerminal(): TerminalSession {
  const { all, shown } = useTerminals.getState();
  if (!shown.isRunning) return shown;
  const idle = all.find((s) => !s.isRunning) ?? addTerminal();
  if (!all.includes(idle)) lent.add(idle);
  idle.print(
    `hint: shell ${all.indexOf(shown) + 1} is busy, so this command runs in another shell\n`,
    'err',
  );
  showTerminal(idle);
  return idle;
}

/** Types a line that is meant for the terminal's own machine. Only `ssh` does the same on a node. */
function typeLine(line: string): void {
  const { shown } = useTerminals.getState();
  if (!shown.waitsOnNode) return showIdleTerminal().enter(line, 'page');
  const exits = /^ssh \S+ \S.*$/.test(line) ? 0 : shown.shell.logins.length;
  shown.enter('exit\n'.repeat(exits) + line, 'page');
}

function typeWaitingLines(lines: readonly string[]): void {
  if (lines.length === 0) return;
  clearTerminalLines();
  for (const line of lines) typeLine(line);
}

usePlayback.subscribe(({ undoneAction }, was) => {
  const { shown } = useTerminals.getState();
  if (undoneAction !== was.undoneAction && shown.entries.length > 0 && shown.prompt !== undefined)
    shown.print(
      'note: the last change was undone, so the output above may be out of date\n',
      'err',
    );
});

/** What the user has begun to type is kept, so the line may need another shell. */
function putAtPrompt(line: string): void {
  if (line === '') return;
  proposeLine('');
  const { all, shown } = useTerminals.getState();
  const isFree = (s: TerminalSession): boolean => !s.isRunning && ['', line].includes(s.draft);
  const free = [shown, ...all].find(isFree) ?? addTerminal();
  showTerminal(free);
  free.propose(line);
}

useProposedLine.subscribe(putAtPrompt);
putAtPrompt(useProposedLine.getState());
useTerminalLines.subscribe(typeWaitingLines);
typeWaitingLines(useTerminalLines.getState());

/** Runs a line of a link or lesson in an idle terminal. A paused clock moves as far as it needs. */
export function runInTerminal(
  line: string,
  signal: AbortSignal,
): Promise<{ exitCode: number; stderr: string }> {
  const idle = showIdleTerminal();
  Object.assign(transport, patient(SCRIPTED, signal));
  return idle
    .runScripted(line, signal)
    .finally(() => Object.assign(transport, TYPED, { isPatient: false }));
}

/** Shows one of the terminals. */
export function showTerminal(shown: TerminalSession): void {
  useTerminals.setState({ shown });
}
