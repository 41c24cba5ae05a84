import { Globe, SquareTerminal } from 'lucide-react';
import { useTranslation } from 'react-i18next';
import type { Box } from '../geometry.ts';
import { boxAround, LANE } from '../geometry.ts';
import type { PathProps } from '../PathProps.ts';
import { CLIENT_BOX, plateBox, policyBox } from '../places.ts';
import { ipOf } from '../steps.ts';
import { fitName, textWidth } from '../textWidth.ts';
import type { Drawn } from './marks.tsx';
import { At, Chevron, Chip, Label } from './marks.tsx';

type Props = Drawn & Pick<PathProps, 'menus'>;

function ClientCard({ d, menus, ended }: Props & { ended: boolean }) {
  const { t } = useTranslation('path');
  const { client } = d.setting;
  const { x, width } = CLIENT_BOX;
  const request = ended ? d.request : undefined;
  const tone = request?.ok ? 'good' : request?.outcome === 'pending' ? 'waiting' : 'bad';
  const Icon = client.at === 'outside' ? Globe : SquareTerminal;
  const name = { pod: client.name, node: t('process'), outside: t('browser') }[client.at];
  return (
    <g data-part="client">
      <rect
        className={`card ${request && tone === 'bad' ? 'failed' : ''}`}
        {...CLIENT_BOX}
        rx={8}
      />
      {client.at === 'pod' ? (
        <Chip
          at={[x + 25, 77]}
          namespace={client.namespace}
          name={client.workload || client.name}
        />
      ) : (
        <Icon {...boxAround([x + 25, 77], 22)} strokeWidth={1.75} />
      )}
      <Label at={[x + 45, 77]} look="bold" size={20}>
        {fitName(name, width - 76, 20)}
      </Label>
      {menus?.client && <Chevron at={[x + width - 18, 77]} />}
      {request ? (
        <Label at={[x + 13, 107]} look={`heavy ${tone}`} max={width - 24}>
          {request.answer || t(`outcome.${request.outcome}`)}
        </Label>
      ) : (
        <Label at={[x + 13, 107]} look="code soft">
          {client.ip}
        </Label>
      )}
    </g>
  );
}

/** The Service and the address that the client calls. It is dashed when no interface has that. */
function Plate({ d, menus }: Props) {
  const { t } = useTranslation('path');
  const { service, mode } = d.setting;
  const box = plateBox(d.setting);
  const isHeadless = service.by === 'Headless';
  const isBound = mode === 'ipvs' || service.by === 'NodePort' || isHeadless;
  const kind = isHeadless ? t('dnsAnswer') : service.by;
  const indent = 20 + textWidth(kind, 14);
  return (
    <g data-part="plate">
      <rect className={`address ${isBound ? '' : 'dashed'}`} {...box} rx={12} />
      <Chip at={[box.x + 23, LANE - 11]} namespace={service.namespace} name={service.name} />
      <Label at={[box.x + 41, LANE - 12]} look="bold" max={box.width - 70}>
        {`Service ${fitName(service.name, box.width - 122, 14)}`}
      </Label>
      {menus?.service && <Chevron at={[box.x + box.width - 15, LANE - 12]} />}
      {service.address ? (
        <>
          <Label at={[box.x + 12, LANE + 13]} look="soft" size={14}>
            {kind}
          </Label>
          <Label at={[box.x + indent, LANE + 13]} look="code soft" max={box.width - indent - 10}>
            {isHeadless ? ipOf(service.address) : service.address}
          </Label>
        </>
      ) : (
        <Label at={[box.x + 12, LANE + 13]} look="soft">
          {t('noAddress')}
        </Label>
      )}
    </g>
  );
}

function PolicySwitch({ box, local }: { box: Box; local: boolean }) {
  const { x, y } = box;
  return (
    <g data-part="policy">
      <Label at={[x - 6, y + 15]} look="code end soft" size={14}>
        externalTrafficPolicy
      </Label>
      <rect className="policy" {...box} rx={6} />
      <rect
        className="solid"
        x={x + (local ? 86 : 2)}
        y={y + 2}
        width={local ? 72 : 84}
        height={26}
        rx={4}
      />
      <Label at={[x + 44, y + 15]} look={`centre bold ${local ? 'soft' : 'inverse'}`}>
        Cluster
      </Label>
      <Label at={[x + 122, y + 15]} look={`centre bold ${local ? 'inverse' : 'soft'}`}>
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
      {policy && <PolicySwitch box={policy} local={d.setting.service.local} />}
    </>
  );
}
