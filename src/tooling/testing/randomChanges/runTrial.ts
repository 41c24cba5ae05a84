import { plainText } from '../../../protocol/markup.ts';
import { compareEdit } from '../experiments/compareEdit.ts';
import { ChangeLab, fileOf } from './ChangeLab.ts';
import type { Change } from './changes.ts';
import { changedObjects, changeText, manifestKey } from './changes.ts';
import { namesChange } from './namesChange.ts';

/** Yields a result for each change that breaks its application. */
export async function* runTrial(changes: readonly Change[]) {
  const lab = new ChangeLab();

  for (const change of changes) {
    const { application } = change;
    const objects = changedObjects(change);
    if ((await lab.start(application, objects)) !== 'fails') continue;
    const [first] = lab.findings();
    const repair = { text: fileOf(application.objects), appliedKeys: objects.map(manifestKey) };
    const compared = await compareEdit(lab.asWorker(), repair);
    yield {
      change: changeText(change),
      names: namesChange(first, change),
      problem:
        first &&
        `${first.id} at ${first.object} ${first.field.join('.')}: ${plainText(first.says.en)}`,
      verdict: compared.verdict,
    };
  }
}
