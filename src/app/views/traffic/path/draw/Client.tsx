import { Globe, SquareTerminal } from 'lucide-react';
import { useTranslation } from 'react-i18next';
import { isLowerBound } from '../../../../../engine/network/latency/responseTime.ts';
import { computedKey } from '../../../../base/kit/translate.ts';
import type { PathSetting, RequestPath } from '../../../../../protocol/requestPath.ts';
import type { Rect } from '../../../../base/kit/geometry.ts';
import { rectAt } from '../../../../base/kit/geometry.ts';
import { Box, Note, Text } from '../../../../base/draw/shapes.tsx';
import { PodShape, PodTitle, ServiceShape } from '../../../../base/draw/thingShapes.tsx';
import { When } from './marks.tsx';
import { textWidth } from '../../../../base/kit/textWidth.ts';
import { timeText } from '../../timeText.ts';
import { memoByValue } from '../memoByValue.ts';
import type { PathProps } from '../PathProps.ts';
import { plateBox, policyBox } from '../places.ts';
import { isRemote, requestTime } from '../requestTime.ts';
import { ipOf } from '../steps.ts';
import type { Drawn } from './marks.tsx';
import { Chevron } from './marks.tsx';

type Props = Drawn & Pick<PathProps, 'menus'>;

/** A good answer in the large picture: its status, its time, and what that leaves out. */
function Timed({ d, request }: Drawn & { request: RequestPath }) {
  const { t } = useTranslation('path');
  const { x, y, w, h } = d.plan.client;
  const { type } = d.plan;
  const right = x + w - 12;
  const [us, unit] = timeText(requestTime(request, d.count.services, d.later).total);
  const time = isLowerBound(d.setting.mode) && !d.later ? `≥ ${us}` : us;
  return (
    <>
      <Text at={[right, y + 22]} align="end" tone="ok" max={4 * type.name} size={type.name} whole>
        {request.answer}
      </Text>
      <Text at={[x + 12, y + 57]} size={28}>
        {time}
      </Text>
      <Text at={[x + 18 + textWidth(time, 28), y + 60]} font="sans" size={18}>
        {unit}
      </Text>
      {isRemote(d.setting, request.answeredBy) && (
        <g data-part="hop">
          <Note at={[right, y + h / 2 + 6]} align="end" size={type.note}>
            {t('hop.first')}
          </Note>
          <Note at={[right, y + h - 14]} align="end" size={type.note}>
            {t('hop.second')}
          </Note>
        </g>
      )}
    </>
  );
}

function ClientCard({ d, menus, ended }: Props & { ended: boolean }) {
  const { t } = useTranslation('path');
  const { client } = d.setting;
  const { client: box, large, type } = d.plan;
  const { x, w } = box;
  const [top, bottom] = large ? [box.y + 22, box.y + 57] : [box.y + 17, box.y + 39];
  const request = ended ? d.request : undefined;
  const tone = request?.ok ? 'ok' : request?.outcome === 'pending' ? 'wait' : 'fail';
  const Icon = client.at === 'outside' ? Globe : SquareTerminal;
  // The status of a good answer stands at the end of the title.
  const width = w - (large && request?.ok ? 6 * type.name : menus ? 44 : 16);
  return (
    <g data-part="client">
      {client.at === 'pod' ? (
        <PodShape pod={client} rect={box} size={type.name} />
      ) : (
        <Box rect={box} round={8} fill="raised" tone="line-3" />
      )}
      {request && tone === 'fail' && <Box className="failed" rect={box} round={8} />}
      {client.at === 'pod' ? (
        <PodTitle pod={client} at={[x + 10, top]} width={width} size={type.name} />
      ) : (
        <>
          <Icon x={x + 10} y={top - 11} size={22} strokeWidth={1.75} />
          <Text at={[x + 39, top]} size={type.name} max={width - 29}>
            {t(client.at === 'node' ? 'process' : 'browser')}
          </Text>
        </>
      )}
      {menus && <Chevron at={[x + width + 20, top + 1]} />}
      {large && request?.ok ? (
        <Timed d={d} request={request} />
      ) : (
        <Text
          at={[x + 11, bottom]}
          {...(request ? { tone } : { tone: 'ink-2', font: 'mono' })}
          size={large ? type.name : type.text}
          max={w - 20}
          whole
        >
          {request
            ? request.answer || t(computedKey(`path:outcome.${request.outcome}`))
            : client.ip}
        </Text>
      )}
    </g>
  );
}

/** Returns the address that was called, without a port that the Service does not have. */
function ownAddress({ address, hasPort, ports }: PathSetting['service']): string {
  if (hasPort) return address;
  return ports.length === 1 ? `${ipOf(address)}:${ports[0]}` : ipOf(address);
}

/** The Service and the address that the client calls. */
const Called = memoByValue(
  function Called({ d, menus }: Props) {
    const { t } = useTranslation('path');
    const { name, by } = d.setting.service;
    const address = ownAddress(d.setting.service);
    const { large, type } = d.plan;
    const box = plateBox(d);
    const [kind, called] = by === 'Headless' ? [t('dnsAnswer'), ipOf(address)] : [by, address];
    const detail = called === '' ? t('noAddress') : large ? `${kind} ${called}` : called;
    return (
      <g data-part="plate">
        <ServiceShape service={{ name, detail }} rect={box} size={large ? type.name : type.text} />
        {menus && <Chevron at={[box.x + box.w - 11, box.y + box.h / 2]} />}
      </g>
    );
  },
  ({ d, menus }) => [d.setting.service, d.plan.plate, menus !== undefined],
);

function PolicySwitch({ d, box }: Drawn & { box: Rect }) {
  const { local } = d.setting.service;
  const { x, y, h } = box;
  const middle = y + h / 2;
  return (
    <g data-part="policy">
      {d.cards[0]?.local && (
        <Text at={[x - 6, middle]} align="end" font="mono" tone="ink-2" size={14}>
          externalTrafficPolicy
        </Text>
      )}
      <Box rect={box} round={6} fill="sunken" tone="line-2" width={1} />
      <Box
        rect={rectAt(x + (local ? 78 : 2), y + 2, local ? 64 : 76, h - 4)}
        round={4}
        fill="ink-1"
      />
      <Text at={[x + 40, middle]} align="middle" tone={local ? 'ink-2' : 'panel'} size={16}>
        Cluster
      </Text>
      <Text at={[x + 110, middle]} align="middle" tone={local ? 'panel' : 'ink-2'} size={16}>
        Local
      </Text>
    </g>
  );
}

/** The client with its result, and the address that it calls. */
export function Client({ d, menus }: Props) {
  const policy = policyBox(d);
  return (
    <>
      <When when={d.moment(d.steps.length - 1, d.isAt('wait') ? 0.3 : 1)}>
        {(ended) => <ClientCard d={d} menus={menus} ended={ended} />}
      </When>
      <Called d={d} menus={menus} />
      {policy && <PolicySwitch d={d} box={policy} />}
    </>
  );
}
