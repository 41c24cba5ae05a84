import { computedKey } from '../../../base/kit/translate.ts';
import type { RequestPath } from '../../../../protocol/requestPath.ts';
import { formatNumber } from '../../../base/kit/formatNumber.ts';
import type { Beat } from '../../../base/stores/Scene.ts';
import { timeText } from '../timeText.ts';
import type { ServiceCount } from './assumed.ts';
import { assumed } from './assumed.ts';
import { requestTime } from './requestTime.ts';
import { beatsOf, mechanismOf } from './steps.ts';

/** Returns a request's beats in the view. After a plain answer, one more says what the mode costs. */
export function viewBeats(sent: RequestPath, later: boolean, count: ServiceCount): readonly Beat[] {
  const request = { ...sent, setting: assumed(sent.setting, count) };
  const { mode, own, service, leftover } = request.setting;
  const beats = beatsOf(request, later);
  if (!request.ok || later || service.by === 'Headless' || request.dials.length > 1) return beats;
  const { proxy, rules } = requestTime(request, count.services, later);
  const isMany = count.services > count.own && (Math.round(rules) > 0 || mode === 'ebpf');
  const params = {
    mode,
    added: timeText(proxy + rules).join(' '),
    rules: formatNumber(own + 1),
    all: formatNumber(count.services),
  };
  const about = leftover ? 'leftover' : isMany ? `${mode}.many` : mechanismOf(request.setting);
  const caption = computedKey(`path:rest.${about}`);
  return [...beats, { name: 'path:step.rest', caption, params, ms: 0, result: 'good' }];
}
