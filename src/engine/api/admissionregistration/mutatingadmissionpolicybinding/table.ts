import { namedTable } from '../../meta/TablePrinter.ts';
import type { MutatingAdmissionPolicyBinding } from './fields.ts';

/** Models: pkg/printers/internalversion printMutatingAdmissionPolicyBinding */
export const MUTATING_ADMISSION_POLICY_BINDING_TABLE = namedTable<MutatingAdmissionPolicyBinding>({
  PolicyName: (o) => o.spec?.policyName ?? '',
  ParamRef: (o) => o.spec?.paramRef?.name ?? '<unset>',
});
