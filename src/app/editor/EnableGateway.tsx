import { useTranslation } from 'react-i18next';
import { ENABLE_GATEWAY } from '../../engine/api/gateway/unmodelled.ts';
import { Addons } from '../../kubectl/addons/addons.ts';
import { reveal } from '../kit/reveal.ts';
import { transport } from '../session/transport.ts';
import { applyActive } from './applying.ts';

/** Offers to enable the add-on gateway and to apply the file again. */
export function EnableGateway() {
  const { t } = useTranslation('editor');
  return (
    <button
      type="button"
      className="primary fix"
      data-id="button/enable-gateway"
      title={ENABLE_GATEWAY}
      ref={reveal}
      onClick={() => void applyActive((signal) => new Addons(transport, signal).enable('gateway'))}
    >
      {t('enableGateway')}
    </button>
  );
}
