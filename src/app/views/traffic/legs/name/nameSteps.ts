import type { NameLookup, NameQuery } from '../../../../../protocol/wholeRequest.ts';
import type { Beat } from '../../../../base/stores/Scene.ts';
import { ipOf } from '../../path/steps.ts';
import { faultParams, legBeat } from '../legBeat.ts';
import { nameRows } from './nameRows.ts';

/** A beat, and the row whose query or response it shows. */
export interface NameStep {
  readonly beat: Beat;
  readonly row: number;
  readonly isResponse: boolean;
}

function askBeat(
  { isParallel }: NameLookup,
  { suffix }: NameQuery,
  row: number,
  params: Beat['params'],
) {
  if (isParallel) return legBeat('ask', 'ask.parallel', params);
  if (suffix === '') return legBeat('ask', 'ask.typed', params);
  return legBeat('ask', row === 0 ? 'ask' : 'ask.again', params);
}

function responseBeat(lookup: NameLookup, query: NameQuery, params: Beat['params']): Beat {
  const { result, fault } = query;
  if (result === 'found') return legBeat('answer', `found.${lookup.found}`, params, 'good');
  if (result === 'unanswered' && lookup.hasNoEndpoints)
    return legBeat('fail', 'unanswered.noEndpoints', params, 'failed');
  if (fault)
    return legBeat('fail', 'unanswered.fault', { ...params, ...faultParams(fault) }, 'failed');
  if (result === 'pending') return legBeat('wait', 'pending', params, 'waiting');
  if (result === 'unanswered') return legBeat('fail', 'unanswered', params, 'failed');
  const isError = result === 'SERVFAIL' || result === 'REFUSED';
  if (query === lookup.queries[lookup.last])
    return legBeat('fail', isError ? 'dnsError' : 'notFound', params, 'failed');
  if (isError) return legBeat('miss', 'dnsError', params);
  return legBeat('miss', result === 'NXDOMAIN' ? 'miss' : 'miss.empty', params);
}

export function nameSteps(lookup: NameLookup): readonly NameStep[] {
  return nameRows(lookup).flatMap(({ form, query, count }, row) => {
    const params = {
      name: lookup.name,
      server: lookup.isClusterDns ? 'CoreDNS' : ipOf(lookup.server),
      service: lookup.service?.name ?? '',
      suffix: query.suffix,
      code: query.result,
      record: query.records[0] ?? '',
      names: count,
    };
    if (form === 'later') return [];
    if (form === 'folded')
      return { beat: legBeat('miss', 'folded', params), row, isResponse: true };
    return [
      { beat: askBeat(lookup, query, row, params), row, isResponse: false },
      { beat: responseBeat(lookup, query, params), row, isResponse: true },
    ];
  });
}
