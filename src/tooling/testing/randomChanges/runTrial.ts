import { plainText } from '../../../protocol/markup.ts';
import { compareEdit } from '../experiments/compareEdit.ts';
import { ChangeLab } from './ChangeLab.ts';
import type { Change } from './changes.ts';
import { changedObjects, changeText, manifestKey } from './changes.ts';
import { namesChange } from './namesChange.ts';

/** Yields a result for each change that breaks its application. Compare neither drains nor waits for metrics, so it is optional. */
export async function* runTrial(changes: readonly Change[], compares = true) {
  const lab = new ChangeLab();

  for (const change of changes) {
    const { application } = change;
    const objects = changedObjects(change);
    if ((await lab.start(application, objects)) !== 'fails') continue;
    const [first] = lab.findings();
    const repair = { text: lab.fileOf(application.objects), appliedKeys: objects.map(manifestKey) };
    const compared = compares ? await compareEdit(lab.asWorker(), repair) : undefined;
    yield {
      change: changeText(change),
      names: namesChange(first, change),
      problem:
        first &&
        `${first.id} at ${first.object} ${first.field.join('.')}: ${plainText(first.says.en)}`,
      verdict: compared?.verdict,
    };
  }
}
