import { use } from 'react';
import { useTranslation } from 'react-i18next';
import type { CallerId, ServiceAccess } from '../../../../protocol/serviceAccess.ts';
import { Button } from '../../../base/kit/Button.tsx';
import { can } from '../../../base/stores/permissions.ts';
import { reportFailure } from '../../../base/stores/failureStore.ts';
import { sendAndShowPackets } from '../request/sending.ts';
import { Actions, SERVICE_TYPES } from './AccessActions.ts';
import { failedCallers } from './causeOf.ts';
import { Choice } from '../../../base/draw/Choice.tsx';
import '../../../base/kit/fields.css';

interface Props {
  readonly access: ServiceAccess;
  /** The caller that was pressed last. */
  readonly pressed: CallerId | undefined;
  readonly onPort: (name: string) => void;
}

/** The menus of the type and of the port, and the way to the Traffic view. */
export function Tools({ access, pressed, onPort }: Props) {
  const { t } = useTranslation('serviceAccess');
  const actions = use(Actions);
  const { ports, portIndex, type, callers } = access;
  const request = [pressed, ...failedCallers(access), 'client', 'you', 'visitor', 'entrance']
    .map((id) => callers[id as CallerId]?.request)
    .find((each) => each?.do === 'traffic');
  const portText = (index: number): string => `${ports[index]!.name} ${ports[index]!.port}`.trim();
  return (
    <div className="expose-tools fields">
      {ports.length > 1 ? (
        <Choice
          label={t('ports')}
          data-id="service/ports"
          values={[...ports.keys()]}
          value={portIndex}
          textOf={portText}
          onChoose={(index) => onPort(ports[index]!.name)}
        />
      ) : (
        ports[0]?.name && (
          <span className="cut" title={portText(0)}>
            port {portText(0)}
          </span>
        )
      )}
      {can('change') && type !== 'Headless' && (
        <label>
          {t('type')}
          <Choice
            label={t('type')}
            data-id="service/type"
            values={SERVICE_TYPES}
            value={type}
            onChoose={(chosen) => actions?.setType(chosen)}
          />
        </label>
      )}
      {actions && request && can('switchViews') && (
        <Button
          look="link"
          data-id="service/packets"
          title={t('packets.title')}
          onClick={() => void sendAndShowPackets(request).catch(reportFailure)}
        >
          {t('packets')}
        </Button>
      )}
    </div>
  );
}
