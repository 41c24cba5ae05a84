import { namedTable } from '../../meta/TablePrinter.ts';
import type { MutatingAdmissionPolicy } from './fields.ts';

/** Models: pkg/printers/internalversion printMutatingAdmissionPolicy */
export const MUTATING_ADMISSION_POLICY_TABLE = namedTable<MutatingAdmissionPolicy>({
  Mutations: (o) => o.spec?.mutations?.length ?? 0,
  ParamKind: (o) => o.spec?.paramKind?.kind ?? '<unset>',
});
