import { handIn } from '../../base/session/handedIn.ts';
import { loadScheduling } from '../../views/scenes/schedule/entry.ts';
import { LateUsersModes } from '../../views/traffic/view/LateUsersModes.ts';
import { loadActions } from '../../views/traffic/view/loadActions.ts';
import { startCourse } from '../curriculum/bar/startCourse.ts';
import { ProbeLink } from './HowLink.tsx';
import { PanelBody } from './PanelBody.tsx';
import { fetchClicked } from '../../base/kit/fetchLate.ts';
import { performEffectsWith } from '../../base/item/itemStore.ts';
import { perform } from './moves/effects.ts';
import { moveTo } from './moves/moveTo.ts';
import { expectMove } from './moves/preload.ts';
import { setSituations } from '../../base/stores/permissions.ts';

/** Gives the lower layers what they need from those above. Called once. */
export function handInParts(isBlock: boolean): void {
  setSituations({ embed: isBlock });
  performEffectsWith(perform);
  handIn({
    loadScheduling,
    recallScene: async (name, origin) =>
      (await fetchClicked(() => import('../../views/scenes/recallScene.ts')))?.recallScene(
        name,
        origin,
      ),
    loadMapProblems: async () =>
      (await import('../../views/application/problems/MapProblems.tsx')).MapProblems,
    loadRemedyButton: async () =>
      (await import('../../views/application/problems/RemedyButton.tsx')).RemedyButton,
    loadChangedCells: async () =>
      (await import('../../views/application/matrix/ChangedCells.tsx')).ChangedCells,
    loadOpenFiles: async () => (await import('../course/openFiles.ts')).openFiles,
    loadOpenShared: () => import('../../panels/share/openShared.ts'),
    moveTo,
    expectMove,
    startCourse,
    switchWithExample: async (machine, mode) =>
      (await loadActions())?.switchWithExample(machine, mode),
    sendRequests: async () =>
      (await fetchClicked(() => import('../../views/users/sendRequests.ts')))?.sendRequests(),
    nextProblem: async () =>
      (
        await fetchClicked(() => import('../../views/application/problems/currentProblem.ts'))
      )?.nextProblem(),
    loadDocumentKinds: async () => (await import('../course/documentKinds.ts')).DOCUMENT_ACTIONS,
    loadDraft: () => import('../curriculum/draft/draft.ts'),
    hasPrivateFiles: async (source) =>
      (await import('../recorder/sharing/sharedMaterial.ts')).hasPrivateFiles(source),
    isBlock,
    PanelBody,
    ProxyModes: LateUsersModes,
    ProbeLink,
  });
}
