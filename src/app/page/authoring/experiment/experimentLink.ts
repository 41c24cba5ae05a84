import type { ExperimentEntry } from '../../../base/experimentFiles/ExperimentEntry.ts';
import { experimentUrl } from '../../../base/link/experimentUrl.ts';
import { encodeText } from '../../../base/link/shareCode.ts';
import { hasPrivateFiles } from '../../recorder/sharing/sharedMaterial.ts';

/** Returns the relative URL of one of the user's experiments. It contains the file, unless Share would leave a part out. */
export async function experimentLink({
  name,
  source,
}: Omit<ExperimentEntry, 'experiment'>): Promise<string> {
  const url = experimentUrl(name);
  return hasPrivateFiles(source) ? url : `${url}#experiment=${await encodeText(source)}`;
}
