import { addressOf } from '../../../base/link/shareAddress.ts';
import { encodeShare } from '../../../base/link/shareCode.ts';
import { siblingUrl } from '../../../base/link/experimentUrl.ts';
import { linkParameters } from '../../../base/screen/screenCodec.ts';
import { FIRST_SCREEN } from '../../../base/screen/screenFields.ts';
import { sharedRunOf } from '../../../panels/share/makeShare.ts';
import type { FinishedRun } from '../../experiments/ExperimentProps.ts';
import { screenOfPicture } from '../../pictures/pictureTable.ts';
import { useVisit } from '../../../base/stores/visitStore.ts';
import { automation } from '../../../base/session/automation.ts';

/**
 * Opens a run in the full page as a shared link. Such a link begins a visit of its own, so the
 * user's work is kept and offered.
 */
export async function continueInPage(run: FinishedRun): Promise<void> {
  const { picture, files, file, moment, since } = run;
  const screen = { ...FIRST_SCREEN, ...(await screenOfPicture(picture)), since };
  const code = await encodeShare({
    ...sharedRunOf(moment),
    selected: screen.select,
    isExperiment: true,
    file,
    files,
  });
  if (useVisit.getState().resume) await automation.keep().catch(() => undefined);
  window.location.assign(addressOf(siblingUrl(linkParameters(screen)), code));
}
