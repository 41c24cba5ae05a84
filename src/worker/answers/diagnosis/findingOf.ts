import { josa } from '../../../protocol/josa.ts';
import type { Finding, ProblemId, Worded } from '../../../protocol/problems.ts';
import { objectKey } from '../../read/StoredObjects.ts';
import { GO_TO_LINE } from './actions.ts';
import type { Fault } from './Rule.ts';

const withParticles = ({ en, ko }: Worded): Worded => ({ en, ko: josa(ko) });

/** Returns a fault as the page shows it. */
export function findingOf(
  id: ProblemId,
  fault: Fault & Pick<Finding, 'object' | 'at'>,
  tone: Finding['tone'] = 'red',
): Finding {
  const { object, at, other = '', field, action = GO_TO_LINE } = fault;
  return {
    id,
    object,
    field,
    at,
    other,
    pods: (fault.pods ?? []).map(objectKey),
    ...(fault.failedProbes && { failedProbes: fault.failedProbes }),
    ...(fault.selector && { selector: fault.selector }),
    ...(fault.storage && { storage: fault.storage }),
    ...(fault.value && !object.startsWith('Secret/') && { value: fault.value }),
    ...(fault.counterparts?.length && { counterparts: fault.counterparts }),
    ...(fault.symptom !== undefined && { symptom: fault.symptom }),
    tone,
    says: withParticles(fault.says),
    button: withParticles(action.button),
    remedy: action.remedy,
    ...(action.caveat && { caveat: withParticles(action.caveat) }),
  };
}
