import { translate } from '../../base/kit/translate.ts';
import type { PodRow } from '../../../protocol/rows.ts';
import { killLine } from '../../panels/breaking/killLine.ts';
import { applyActive } from '../../panels/editor/apply/applying.ts';
import { noteCommand } from '../../panels/editor/apply/commandNote.ts';
import { fetchClicked } from '../../base/kit/fetchLate.ts';
import { session } from '../../base/session/session.ts';
import { activeFile, openFile, showEditor, useEditor } from '../../base/stores/editorStore.ts';
import { usePlayback } from '../../base/stores/playback.ts';
import type { Beat } from '../../base/stores/Scene.ts';
import { summarize } from '../../base/stores/summarize.ts';
import { templateText } from '../../base/stores/templateText.ts';
import { showView } from '../../base/stores/viewStore.ts';
import { LateApplicationView } from '../../views/application/LateApplicationView.ts';
import { loadActions } from '../../views/traffic/view/loadActions.ts';
import DEPLOYMENT from './deployment.yaml?raw';
import { quiet } from './onQuiet.ts';
import { retire } from './retire.ts';
import SERVICE from './service.yaml?raw';
import { isStarting, skipToResult } from './skipToResult.ts';

/** By this time after a Pod is ready, every kube-proxy has written its rule, µs. */
const RULES_US = 3e6;

const SHOP_STARTS: Beat = {
  name: 'offers:users',
  caption: 'offers:users.starts',
  params: {},
  ms: 0,
  result: 'waiting',
};

async function three(single: PodRow): Promise<boolean> {
  openFile('deployment', `# ${translate('offers:three.comment')}\n${DEPLOYMENT}`);
  showEditor();
  return (await applyActive()) && retire(single);
}

/** The request plays in the view Application, whose caption leads on to the packets. */
async function request({ namespace }: PodRow): Promise<boolean> {
  openFile('service', SERVICE);
  showEditor();
  LateApplicationView.prefetch();
  const [applied, traffic, sending] = await Promise.all([
    applyActive(),
    loadActions(),
    fetchClicked(() => import('../../views/application/request/sending.ts')),
  ]);
  if (!applied || !traffic || !sending) return false;
  const client = await traffic.prepareClient(`${namespace}/nginx`);
  showView('application');
  await sending.sendFrom(`Pod/${client}`, 'nginx:80');
  return true;
}

/** Runs the first entry of the fault list. The terminal runs its command and stays closed. */
async function kill(pod: PodRow): Promise<boolean> {
  const line = killLine(pod);
  showEditor();
  noteCommand(line, 'offers:break.why');
  const code = await fetchClicked(() => import('../../panels/terminal/pageShell.ts'));
  return (await code?.runInTerminal(line, new AbortController().signal))?.exitCode === 0;
}

let shopText: string | undefined;

/** Starts the shop without its story, and sends users to it once it runs. */
export async function openShop(): Promise<void> {
  const [text, users] = await Promise.all([
    fetchClicked(() => templateText('online-shop')),
    fetchClicked(() => import('../../views/users/sendRequests.ts')),
  ]);
  if (!text || !users) return;
  openFile('online-shop', (shopText = text));
  const file = activeFile(useEditor.getState());
  const remove = summarize('offers', SHOP_STARTS);
  try {
    if (!(await applyActive())) return;
    const { applied } = useEditor.getState();
    const isWanted = (): boolean =>
      useEditor.getState().applied === applied && !usePlayback.getState().undone;
    await skipToResult(file);
    do await quiet();
    while (isWanted() && isStarting());
    if (isWanted()) await session.order({ ask: 'advance', us: RULES_US });
    if (isWanted()) await users.sendRequests();
  } finally {
    remove();
  }
}

/** Returns whether a text is the manifest of an offer. */
export function isOffered(text: string): boolean {
  return text === SERVICE || text === shopText || text.endsWith(DEPLOYMENT);
}

/** What each offer does with a running nginx Pod. Each resolves to whether it worked. */
export const OFFERS = { three, request, break: kill };

export type Offer = keyof typeof OFFERS;
