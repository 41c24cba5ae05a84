import revision from 'virtual:engine-revision';
import { ALL_SCENARIOS, scenarioConfig } from '../../../scenarios/scenarios.ts';
import { lookParameters } from '../../base/link/firstLook.ts';
import { addressOf } from '../../base/link/shareAddress.ts';
import { encodeShare } from '../../base/link/shareCode.ts';
import { readSelection } from '../../base/link/selection.ts';
import { session } from '../../base/session/session.ts';
import { activeFile, useEditor } from '../../base/stores/editorStore.ts';
import { captionHop, usePlayback } from '../../base/stores/playback.ts';
import { useView } from '../../base/stores/viewStore.ts';

/** Maximum link length. Some mail and chat programs cut longer links, so those become files. */
export const LINK_MAX = 8192;

/** What the dialog offers. */
export interface Share {
  /** The whole code; what a file holds. */
  readonly code: string;
  readonly address: string;
  readonly commands: number;
  /** Virtual time of the moment, µs. */
  readonly at: number;
  readonly hash: string;
}

/** Returns the scenario that a run was started from. */
function scenarioOfRun(config: unknown, seed: number): string {
  const text = JSON.stringify(config);
  return ALL_SCENARIOS.find((s) => JSON.stringify(scenarioConfig(s.id, seed)) === text)?.id ?? '';
}

/** Returns the page's public address, where one was given at build time, else where it is now. */
export function pageAddress(): string {
  const { origin, pathname } = window.location;
  return (
    (import.meta.env['VITE_PUBLIC_URL'] as string | undefined)?.replace(/\/?$/, '/') ??
    `${origin}${pathname}`
  );
}

/** Makes the share of exactly this moment. */
export async function makeShare(): Promise<Share> {
  const [input, hash] = await Promise.all([
    session.order({ ask: 'input' }),
    session.order({ ask: 'hash' }),
  ]);
  const { story } = usePlayback.getState();
  const hop = captionHop(usePlayback.getState());
  const { config, commands, until } = input;
  const { name, text } = activeFile(useEditor.getState());
  const code = await encodeShare({
    format: 1,
    engine: revision,
    scenario: scenarioOfRun(config, config.seed),
    seed: config.seed,
    commands,
    until,
    hash,
    selected: readSelection(window.location.hash),
    ...(story && hop ? { hop: { root: story.root, n: hop.n } } : {}),
    file: { name, text },
  });
  const { lang } = document.documentElement;
  const query = new URLSearchParams({ lang, ...lookParameters(useView.getState()) });
  const address = addressOf(`${pageAddress()}?${query}`, code);
  return { code, address, commands: commands.length, at: until.at, hash };
}
