import i18next from 'i18next';
import type { PodRow } from '../../../protocol/rows.ts';
import { applyActive } from '../../panels/editor/applying.ts';
import { noteCommand } from '../../panels/editor/commandNote.ts';
import { fetchClicked } from '../../base/kit/fetchLate.ts';
import { openFile, showEditor } from '../../base/stores/editorStore.ts';
import { showView } from '../../base/stores/viewStore.ts';
import { LateTrafficView } from '../../views/traffic/view/LateTrafficView.ts';
import { loadActions } from '../../views/traffic/view/loadActions.ts';
import DEPLOYMENT from './deployment.yaml?raw';
import { retire } from './retire.ts';
import SERVICE from './service.yaml?raw';

/** The caption's link from the view Traffic to the offers that are left. */
const BACK = { text: 'offers:back', act: () => showView('cluster') };

async function three(single: PodRow): Promise<boolean> {
  openFile('deployment', `# ${i18next.t('offers:three.comment')}\n${DEPLOYMENT}`);
  showEditor();
  return (await applyActive()) && retire(single);
}

async function request({ namespace }: PodRow): Promise<boolean> {
  openFile('service', SERVICE);
  showEditor();
  LateTrafficView.prefetch();
  const [applied, traffic] = await Promise.all([applyActive(), loadActions()]);
  return applied && traffic !== undefined && traffic.showService(`${namespace}/nginx`, BACK);
}

/** The terminal runs the command and stays closed. */
async function kill({ node }: PodRow): Promise<boolean> {
  const line = `ssh ${node} 'crictl stop $(crictl ps -q --name nginx)'`;
  showEditor();
  noteCommand(line, 'offers:break.why');
  const code = await fetchClicked(() => import('../../panels/terminal/pageShell.ts'));
  return (await code?.runInTerminal(line, new AbortController().signal))?.exitCode === 0;
}

/** Returns whether a text is the manifest of an offer. */
export function isOffered(text: string): boolean {
  return text === SERVICE || text.endsWith(DEPLOYMENT);
}

/** What each offer does with a running nginx Pod. Each resolves to whether it worked. */
export const OFFERS = { three, request, break: kill };

export type Offer = keyof typeof OFFERS;
