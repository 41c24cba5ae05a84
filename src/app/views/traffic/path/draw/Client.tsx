import { Globe, SquareTerminal } from 'lucide-react';
import { useTranslation } from 'react-i18next';
import type { RequestPath } from '../../../../../protocol/requestPath.ts';
import { formatNumber } from '../../../../base/kit/formatNumber.ts';
import { timeText } from '../../timeText.ts';
import type { Box } from '../geometry.ts';
import { boxAround } from '../geometry.ts';
import { memoByValue } from '../memoByValue.ts';
import type { PathProps } from '../PathProps.ts';
import { plateBox, policyBox } from '../places.ts';
import { hopUs, isRemote, requestTime } from '../requestTime.ts';
import { ipOf } from '../steps.ts';
import { fitName, textWidth } from '../textWidth.ts';
import type { Drawn } from './marks.tsx';
import { At, Chevron, Chip, Label } from './marks.tsx';

type Props = Drawn & Pick<PathProps, 'menus'>;

/** A good answer in the large picture: its status, its time, and the hop if that was paid. */
function Timed({ d, request }: Drawn & { request: RequestPath }) {
  const { t } = useTranslation('path');
  const { x, y, width } = d.plan.client;
  const right = x + width - 12;
  const [time, unit] = timeText(requestTime(request, d.count.services, d.later).total);
  return (
    <>
      <Label at={[right, y + 22]} look="end heavy good" max={72}>
        {request.answer}
      </Label>
      <Label at={[x + 12, y + 57]} look="heavy" size={28}>
        {time}
      </Label>
      <Label at={[x + 17 + 18 * time.length, y + 60]}>{unit}</Label>
      {isRemote(d.setting, request.answeredBy) && (
        <g data-part="hop">
          <Label at={[right, y + 48]} look="end bold soft" size={16}>
            {`+${formatNumber(hopUs(d.later))} µs`}
          </Label>
          <Label at={[right, y + 66]} look="end soft" size={14}>
            {t('hop')}
          </Label>
        </g>
      )}
    </>
  );
}

function ClientCard({ d, menus, ended }: Props & { ended: boolean }) {
  const { t } = useTranslation('path');
  const { client } = d.setting;
  const { client: box, large, type } = d.plan;
  const { x, width } = box;
  const [top, bottom] = large ? [box.y + 22, box.y + 57] : [box.y + 17, box.y + 39];
  const request = ended ? d.request : undefined;
  const tone = request?.ok ? 'good' : request?.outcome === 'pending' ? 'waiting' : 'bad';
  const Icon = client.at === 'outside' ? Globe : SquareTerminal;
  const whole = { pod: client.name, node: t('process'), outside: t('browser') }[client.at];
  const taken = large ? (request?.ok ? 146 : 70) : 46;
  const name = fitName(whole, width - taken, type.name);
  const note = request ? request.answer || t(`outcome.${request.outcome}`) : client.ip;
  return (
    <g data-part="client">
      <rect className={`card ${request && tone === 'bad' ? 'failed' : ''}`} {...box} rx={8} />
      {client.at === 'pod' ? (
        <Chip
          at={[x + 21, top]}
          namespace={client.namespace}
          name={client.workload || client.name}
        />
      ) : (
        <Icon {...boxAround([x + 21, top], 22)} strokeWidth={1.75} />
      )}
      <Label at={[x + 39, top]} look="bold" size={type.name}>
        {name}
      </Label>
      {menus && <Chevron at={[x + 51 + textWidth(name), top + 1]} />}
      {large && request?.ok ? (
        <Timed d={d} request={request} />
      ) : (
        <Label
          at={[x + 11, bottom]}
          look={request ? `heavy ${tone}` : 'code soft'}
          size={large ? 18 : 14}
          max={width - 20}
        >
          {note}
        </Label>
      )}
    </g>
  );
}

function PlateTitle({ d, menus, box }: Props & { box: Box }) {
  const { service } = d.setting;
  const y = box.y + 16;
  return (
    <>
      <Chip at={[box.x + 22, y]} namespace={service.namespace} name={service.name} />
      <Label at={[box.x + 40, y - 1]} look="bold" max={box.width - 70}>
        {`Service ${fitName(service.name, box.width - 122, 14)}`}
      </Label>
      {menus && <Chevron at={[box.x + box.width - 15, y - 1]} />}
    </>
  );
}

/** The Service and the address that the client calls. It is dashed when no interface has that. */
const Plate = memoByValue(
  function Plate({ d, menus }: Props) {
    const { t } = useTranslation('path');
    const { service } = d.setting;
    const { large, type } = d.plan;
    const box = plateBox(d);
    const isHeadless = service.by === 'Headless';
    const isBound = d.traits.hasVirtualServers || service.by === 'NodePort' || isHeadless;
    const kind = !large ? 'Service' : isHeadless ? t('dnsAnswer') : service.by;
    const address = isHeadless ? ipOf(service.address) : service.address;
    const y = box.y + box.height - (large ? 13 : 15);
    return (
      <g data-part="plate">
        <rect className={`address ${isBound ? '' : 'dashed'}`} {...box} rx={11} />
        {large && <PlateTitle {...{ d, menus, box }} />}
        <Label at={[box.x + 11, y]} look={large ? 'soft' : 'bold'} size={14}>
          {kind}
        </Label>
        <Label
          at={[box.x + box.width - 10, y]}
          look={`end soft ${address ? 'code' : ''}`}
          size={type.text}
          max={box.width - 26 - textWidth(kind, 14)}
        >
          {address || t('noAddress')}
        </Label>
      </g>
    );
  },
  ({ d, menus }) => [d.setting.service, d.setting.mode, d.plan.plate, menus !== undefined],
);

function PolicySwitch({ d, box }: Drawn & { box: Box }) {
  const { local } = d.setting.service;
  const { x, y, height } = box;
  const middle = y + height / 2;
  return (
    <g data-part="policy">
      {d.cards[0]?.local && (
        <Label at={[x - 6, middle]} look="code end soft" size={14}>
          externalTrafficPolicy
        </Label>
      )}
      <rect className="policy" {...box} rx={6} />
      <rect
        className="solid"
        x={x + (local ? 78 : 2)}
        y={y + 2}
        width={local ? 64 : 76}
        height={height - 4}
        rx={4}
      />
      <Label at={[x + 40, middle]} look={`centre bold ${local ? 'soft' : 'inverse'}`} size={16}>
        Cluster
      </Label>
      <Label at={[x + 110, middle]} look={`centre bold ${local ? 'inverse' : 'soft'}`} size={16}>
        Local
      </Label>
    </g>
  );
}

/** The client with its result, and the address that it calls. */
export function Client({ d, menus }: Props) {
  const policy = policyBox(d);
  return (
    <>
      <At when={d.moment(d.steps.length - 1, d.isAt('wait') ? 0.3 : 1)}>
        {(ended) => <ClientCard d={d} menus={menus} ended={ended} />}
      </At>
      <Plate d={d} menus={menus} />
      {policy && <PolicySwitch d={d} box={policy} />}
    </>
  );
}
