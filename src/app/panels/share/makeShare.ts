import revision from 'virtual:engine-revision';
import type { Results } from '../../../protocol/orders.ts';
import { originOf } from '../../../course/scenarios/originOf.ts';
import { translate } from '../../base/kit/translate.ts';
import { addressOf } from '../../base/link/shareAddress.ts';
import type { SharedRun } from '../../base/link/shareCode.ts';
import { encodeShare } from '../../base/link/shareCode.ts';
import { clusterHues } from '../../base/session/clusterHues.ts';
import { session } from '../../base/session/session.ts';
import { activeFile, useEditor } from '../../base/stores/editorStore.ts';
import { captionHop, usePlayback } from '../../base/stores/playback.ts';
import { useCurrentProblem } from '../../base/stores/problemStore.ts';
import { formerNamesOf } from '../../base/stores/terminalFiles.ts';
import { untilApplied } from '../editor/apply/awaitApply.ts';
import { untilFilesSettle } from '../editor/opening/awaitedFiles.ts';
import { allContents } from '../editor/opening/fileContents.ts';
import type { Choice } from './Choice.ts';
import type { History } from './history.ts';
import { withBareReads } from './history.ts';
import type { ListedFile } from './listFiles.ts';
import { listFiles, namesNow } from './listFiles.ts';
import { packFiles } from './sharedFiles.ts';
import { linkParameters } from '../../base/screen/screenCodec.ts';
import type { Screen } from '../../base/screen/Screen.ts';
import { FIRST_SCREEN } from '../../base/screen/screenFields.ts';
import { currentScreen } from '../../base/screen/currentScreen.ts';

/** What the dialog offers. */
export interface Share {
  /** The whole code; what a file holds. */
  readonly code: string;
  readonly address: string;
}

/** Returns the page's public address, where one was given at build time, else where it is now. */
export function pageAddress(): string {
  const { origin, pathname } = window.location;
  const given = import.meta.env['VITE_PUBLIC_URL'] as string | undefined;
  return given ? new URL(given.replace(/\/?$/, '/'), origin).href : `${origin}${pathname}`;
}

/** The run up to one moment, without its files, and what was on screen then. */
export type Moment = Omit<SharedRun, 'file' | 'files'> & { readonly screen: Screen };

/** Returns the fields of a shared run that describe its cluster. */
export function sharedRunOf({
  input,
  hash,
  pods,
}: Results['sharedMoment']): Omit<Moment, 'screen' | 'selected'> {
  const { config, commands, until } = input;
  return {
    format: 1,
    engine: revision,
    ...originOf(config),
    seed: config.seed,
    version: config.version,
    commands,
    until,
    hash,
    pods,
  };
}

/** Records this moment, or the one at which a paste and an Apply in progress have ended. */
export async function recordMoment(): Promise<Moment> {
  await untilFilesSettle();
  await untilApplied();
  const screen = currentScreen();
  const moment = await session.order({ ask: 'sharedMoment' });
  const { story, lit, skipped } = usePlayback.getState();
  // While steps are skipped, the caption still has the one before them.
  const hop = skipped.has(lit) ? story?.hops[lit - 1] : captionHop(usePlayback.getState());
  return {
    ...sharedRunOf(moment),
    screen,
    selected: screen.select,
    hues: await clusterHues((order) => session.order(order)),
    problem: useCurrentProblem.getState().key || undefined,
    ...(story && hop ? { hop: { root: story.root, n: hop.n } } : {}),
  };
}

/** Returns the editor's files, followed by those that only a history has, under any name. */
export function filesOfMoment({ reads }: History): readonly ListedFile[] {
  const contents = allContents();
  const known = new Set([...contents.keys()].flatMap(formerNamesOf));
  const others = reads.map(({ name }) => name).filter((name) => !known.has(name));
  return listFiles([...contents.keys(), ...others], contents);
}

/** Returns a new cluster of the same kind. The screen is left out too, because it names objects. */
function withoutHistory({ format, engine, scenario, nodes, seed, version }: Moment): Moment {
  const empty = { commands: [], until: { at: 0, seq: 0, step: 0 }, hash: '' };
  return {
    format,
    engine,
    scenario,
    nodes,
    seed,
    version,
    ...empty,
    selected: '',
    screen: FIRST_SCREEN,
  };
}

/** Makes the code and the link of a moment, with what the user has chosen. Returns undefined until that is decided. */
export async function makeShare(whole: Moment, choice: Choice): Promise<Share | undefined> {
  if (choice.history === 'undecided') return undefined;
  const { screen, ...moment } = choice.history === 'omitted' ? withoutHistory(whole) : whole;
  if (moment.scenario === '') throw new Error(translate('share:noScenario'));
  const names = new Set(choice.files.map(({ name }) => name));
  const contents = new Map(
    [...allContents()].filter(([name]) => names.has(name) && !choice.excluded.has(name)),
  );
  const code = await encodeShare({
    ...moment,
    // The recipient knows no former names.
    commands: withBareReads(moment.commands, (name) => namesNow(choice.files, name)),
    ...packFiles(contents, activeFile(useEditor.getState())),
  });
  const { lang } = document.documentElement;
  const query = new URLSearchParams({ lang, ...linkParameters(screen) });
  return { code, address: addressOf(`${pageAddress()}?${query}`, code) };
}
