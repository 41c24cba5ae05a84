import { namedTable } from '../../meta/TablePrinter.ts';
import type { APIService } from './fields.ts';

/** Models: pkg/printers/internalversion printAPIService */
export const API_SERVICE_TABLE = namedTable<APIService>({
  Service: ({ spec }) =>
    spec?.service ? `${spec.service.namespace}/${spec.service.name}` : 'Local',
  Available(o) {
    const { status = 'Unknown', reason } =
      o.status?.conditions?.find((c) => c.type === 'Available') ?? {};
    return status === 'True' || !reason ? status : `${status} (${reason})`;
  },
});
